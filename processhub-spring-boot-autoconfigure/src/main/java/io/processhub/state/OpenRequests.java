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
 * <p>
 * A request is either <em>listed</em>, with a reminder that has its details, or
 * {@linkplain NumberedRequests numbered}. Release {@code 841127b0} understands only
 * listed requests, so a process keeps them listed in memory as long as they fit, and
 * writes {@linkplain #compact() compact} copies while it is running.
 *
 * @param reminders all reminders of the process
 */
public record OpenRequests(Reminders reminders) {

	/**
	 * The maximum number of open requests of a process.
	 */
	public static final int CAPACITY = 100_000;

	/**
	 * The maximum number of listed requests in a compact snapshot.
	 */
	public static final int MAX_LISTED = 32;

	public int count() {
		return listedCount() + numbered().open().size();
	}

	private int listedCount() {
		return (int) this.reminders.byName().keySet().stream().filter(OpenRequest::isReminderName).count();
	}

	public @Nullable OpenRequest find(String id) {
		OpenRequest listed = OpenRequest.find(this.reminders, id);
		return (listed != null || !this.reminders.hasNumberedRequests()) ? listed : numbered().find(id);
	}

	/**
	 * Return the listed requests, oldest first, followed by one entry for all numbered
	 * requests.
	 */
	public List<OpenRequest> summary() {
		List<OpenRequest> all = new ArrayList<>(OpenRequest.listed(this.reminders));
		all.sort(Comparator.comparing(OpenRequest::sentAt));
		if (this.reminders.hasNumberedRequests()) {
			NumberedRequests numbered = numbered();
			all.add(new OpenRequest("", numbered.open().size() + " in a fan-out", "", numbered.since(),
					numbered.failureReported().size() > 0));
		}
		return all;
	}

	/**
	 * Return the id for the next request.
	 * @param previousId the id of the latest request of the process, if it is known
	 */
	public String nextId(UUID random, @Nullable String previousId) {
		return numbered().nextId(random, previousId);
	}

	/**
	 * Return the reminders with a new request.
	 */
	public Reminders add(OpenRequest request) {
		if (!this.reminders.hasNumberedRequests()) {
			return update(request, true);
		}
		NumberedRequests numbered = numbered().after(request);
		return (numbered.open().size() >= Reminders.CAPACITY) ? numbered.with(request, true).saveTo(this.reminders)
				: numbered.saveTo(this.reminders).with(request.reminderName(), request.toReminder());
	}

	/**
	 * Return the reminders in which a request is changed, closed or reopened.
	 */
	public Reminders update(OpenRequest request, boolean open) {
		NumberedRequests numbered = numbered();
		return (numbered.find(request.id()) != null) ? numbered.with(request, open).saveTo(this.reminders)
				: this.reminders.with(request.reminderName(), open ? request.toReminder() : null);
	}

	/**
	 * Return the reminders with all requests numbered, or the same object if they list
	 * only a few.
	 */
	public Reminders compact() {
		return (this.reminders.byName().size() > MAX_LISTED && listedCount() > MAX_LISTED) ? numberAll()
				: this.reminders;
	}

	Reminders numberAll() {
		List<OpenRequest> listed = OpenRequest.listed(this.reminders);
		Map<String, Reminder> others = new LinkedHashMap<>(this.reminders.byName());
		others.keySet().removeIf(OpenRequest::isReminderName);
		return numbered().withAll(listed).saveTo(new Reminders(others));
	}

	private NumberedRequests numbered() {
		return NumberedRequests.of(this.reminders);
	}

}
