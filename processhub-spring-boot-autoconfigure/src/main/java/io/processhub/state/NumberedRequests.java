/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The open requests that a snapshot records only by number. The number is the last 62
 * bits of the id, and a process counts it up. The first number is random, so that a
 * process does not accept the outcomes of an earlier process with the same id. The other
 * bits of an id never derive from a snapshot, so that no idempotency key is reused after
 * the database has been restored.
 *
 * @param since when the first of the requests was made, which may be closed already
 * @param next the number of the next request, or 0 if it is not known
 * @param open the numbers of the open requests
 * @param failureReported the open requests whose unknown outcome has been reported
 */
record NumberedRequests(Instant since, long next, NumberSet open, NumberSet failureReported) {

	static final String REMINDER_NAME = "processhub.requests";

	private static final NumberedRequests NONE = new NumberedRequests(Instant.EPOCH, 0, NumberSet.EMPTY,
			NumberSet.EMPTY);

	private static final long NUMBER_BITS = -1L >>> 2;

	static NumberedRequests of(Reminders reminders) {
		Reminder reminder = reminders.get(REMINDER_NAME);
		if (reminder == null) {
			return NONE;
		}
		WireReader reader = new WireReader(reminder.message());
		return new NumberedRequests(Instant.ofEpochMilli(reminder.planned()), reader.readLong(),
				NumberSet.readFrom(reader), NumberSet.readFrom(reader));
	}

	UUID nextId(UUID random, @Nullable String previousId) {
		long low = random.getLeastSignificantBits();
		long number = (this.next != 0) ? this.next : (previousId != null) ? numberOf(previousId) + 1 : low;
		return new UUID(random.getMostSignificantBits(), (low & ~NUMBER_BITS) | (number & NUMBER_BITS));
	}

	@Nullable OpenRequest find(String id) {
		long number = numberOf(id);
		return this.open.contains(number)
				? new OpenRequest(id, "", "", this.since, this.failureReported.contains(number)) : null;
	}

	/**
	 * Return a copy whose next number follows that of the given request.
	 */
	NumberedRequests after(OpenRequest request) {
		return new NumberedRequests(this.since, (numberOf(request.id()) + 1) & NUMBER_BITS, this.open,
				this.failureReported);
	}

	NumberedRequests with(OpenRequest request, boolean isOpen) {
		long number = numberOf(request.id());
		return new NumberedRequests(this.since, this.next, this.open.with(number, isOpen),
				this.failureReported.with(number, isOpen && request.failureReported()));
	}

	/**
	 * Return a copy with further open requests.
	 * @param requests at least one request, oldest first
	 */
	NumberedRequests withAll(List<OpenRequest> requests) {
		return new NumberedRequests(this.open.runs().isEmpty() ? requests.get(0).sentAt() : this.since, this.next,
				this.open.withAll(requests.stream().mapToLong((request) -> numberOf(request.id()))),
				this.failureReported.withAll(requests.stream()
					.filter(OpenRequest::failureReported)
					.mapToLong((request) -> numberOf(request.id()))));
	}

	private static long numberOf(String id) {
		return UUID.fromString(id).getLeastSignificantBits() & NUMBER_BITS;
	}

	/**
	 * Return a copy of the given reminders that records these requests.
	 */
	Reminders saveTo(Reminders reminders) {
		if (this.open.runs().isEmpty()) {
			return reminders.with(REMINDER_NAME, null);
		}
		WireWriter writer = new WireWriter(64).writeLong(this.next);
		this.open.writeTo(writer);
		this.failureReported.writeTo(writer);
		return reminders.with(REMINDER_NAME, new Reminder(OpenRequest.NEVER.toEpochMilli(), 0, null, null, -1,
				byte[].class.getName(), writer.toByteArray(), -1, this.since.toEpochMilli(), 0, Map.of()));
	}

}
