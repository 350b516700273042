/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The open requests of a process. They are persisted as reminders that never fire, and
 * are therefore committed and rolled back with the state, and end with their process.
 * Immutable.
 * <p>
 * A request is either <em>listed</em>, with a reminder that has its details, or
 * {@linkplain NumberedRequests numbered}. Release {@code 841127b0} discards the outcome
 * of a request that is not listed, and may read any snapshot after a crash and a
 * rollback. Requests are therefore numbered only if they exceed the capacity of that
 * release.
 */
public final class OpenRequests {

	/**
	 * The maximum number of open requests of a process.
	 */
	public static final int CAPACITY = 100_000;

	/**
	 * The number of reminders from which each request is made to resemble the previous
	 * one. Every save contains the whole list, which PostgreSQL then compresses to a few
	 * bytes for each request.
	 */
	private static final int LONG_LIST = 32;

	private final Reminders reminders;

	private final NumberedRequests numbered;

	public OpenRequests(Reminders reminders) {
		this(reminders, NumberedRequests.of(reminders));
	}

	private OpenRequests(Reminders reminders, NumberedRequests numbered) {
		this.reminders = reminders;
		this.numbered = numbered;
	}

	/**
	 * Return all reminders of the process.
	 */
	public Reminders reminders() {
		return this.reminders;
	}

	public int count() {
		return (int) this.reminders.byName().keySet().stream().filter(OpenRequest::isReminderName).count()
				+ this.numbered.open().size();
	}

	/**
	 * Count the requests for which no failure has been reported. The others may be closed
	 * without invoking a handler, so a fan-in must not wait for them.
	 */
	public int countAwaited() {
		return (int) OpenRequest.listed(this.reminders).stream().filter((request) -> !request.failureReported()).count()
				+ this.numbered.open().size() - this.numbered.failureReported().size();
	}

	public boolean isFull() {
		// The first condition avoids a scan of the reminders
		return this.reminders.byName().size() + this.numbered.open().size() >= CAPACITY && count() >= CAPACITY;
	}

	public @Nullable OpenRequest find(String id) {
		OpenRequest listed = OpenRequest.find(this.reminders, id);
		return (listed != null || !this.reminders.hasNumberedRequests()) ? listed : this.numbered.find(id);
	}

	/**
	 * Return the listed requests, oldest first, followed by one entry for all numbered
	 * requests.
	 */
	public List<OpenRequest> summary() {
		List<OpenRequest> all = new ArrayList<>(OpenRequest.listed(this.reminders));
		all.sort(Comparator.comparing(OpenRequest::sentAt));
		if (this.reminders.hasNumberedRequests()) {
			all.add(new OpenRequest("", this.numbered.open().size() + " in a fan-out", "", this.numbered.since(),
					this.numbered.failureReported().size() > 0));
		}
		return all;
	}

	/**
	 * Return the id for the next request.
	 * @param previousId the id of the latest request of the process, if it is known
	 */
	public String nextId(UUID random, @Nullable String previousId) {
		UUID id = this.numbered.nextId(random, previousId);
		OpenRequest previous = findInLongList(previousId);
		if (previous == null) {
			return id.toString();
		}
		return new UUID(UUID.fromString(previous.id()).getMostSignificantBits(), id.getLeastSignificantBits())
			.toString();
	}

	private @Nullable OpenRequest findInLongList(@Nullable String id) {
		return (id != null && this.reminders.byName().size() >= LONG_LIST) ? OpenRequest.find(this.reminders, id)
				: null;
	}

	/**
	 * Return a copy with a new request. In a long list, the requests of one second share
	 * their time.
	 * @param previousId the id of the latest request of the process, if it is known
	 */
	public OpenRequests add(OpenRequest request, @Nullable String previousId) {
		if (this.numbered.open().size() >= Reminders.CAPACITY) {
			return with(this.numbered.after(request).with(request, true));
		}
		OpenRequest previous = findInLongList(previousId);
		OpenRequest listed = (previous != null
				&& previous.sentAt().getEpochSecond() == request.sentAt().getEpochSecond())
						? request.withSentAt(previous.sentAt()) : request;
		OpenRequests counted = this.reminders.hasNumberedRequests() ? with(this.numbered.after(request)) : this;
		return counted.update(listed, true);
	}

	/**
	 * Return a copy in which a request is changed, closed or reopened.
	 */
	public OpenRequests update(OpenRequest request, boolean open) {
		return (this.numbered.find(request.id()) != null) ? with(this.numbered.with(request, open))
				: withReminders(this.reminders.with(request.reminderName(), open ? request.toReminder() : null));
	}

	private OpenRequests with(NumberedRequests changed) {
		Reminders saved = changed.saveTo(this.reminders);
		return saved.hasNumberedRequests() ? new OpenRequests(saved, changed) : new OpenRequests(saved);
	}

	/**
	 * Return the requests in the given reminders. The numbered requests are decoded only
	 * if they have changed.
	 */
	public OpenRequests withReminders(Reminders changed) {
		return (changed.get(NumberedRequests.REMINDER_NAME) == this.reminders.get(NumberedRequests.REMINDER_NAME))
				? new OpenRequests(changed, this.numbered) : new OpenRequests(changed);
	}

	Reminders numberAll() {
		List<OpenRequest> listed = OpenRequest.listed(this.reminders);
		Map<String, Reminder> others = new LinkedHashMap<>(this.reminders.byName());
		others.keySet().removeIf(OpenRequest::isReminderName);
		return this.numbered.withAll(listed).saveTo(new Reminders(others));
	}

}
