/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageStore.Slice;
import io.processhub.store.OpenRequest;
import io.processhub.store.RequestChange;
import io.processhub.store.RequestResolution;
import io.processhub.store.StoredRequest;
import io.processhub.store.StoredRequest.Cancellation;
import io.processhub.store.StoredRequest.Status;
import io.processhub.store.TakenRequests;

/**
 * The requests of an {@link InMemoryMessageStore}. Guarded by the monitor of that store.
 */
final class InMemoryRequests {

	private final Map<String, Map<String, Entry>> hubs = new HashMap<>();

	void clear(String hub) {
		this.hubs.remove(hub);
	}

	/**
	 * Return an action that restores the current requests of a hub.
	 */
	Runnable backUp(String hub) {
		List<StoredRequest> saved = entries(hub).values().stream().map((entry) -> entry.toStored(true)).toList();
		return () -> {
			clear(hub);
			saved.forEach((request) -> entries(hub).put(request.id(), new Entry(request)));
		};
	}

	boolean isEmpty(String hub) {
		return entries(hub).isEmpty();
	}

	void apply(String hub, RequestChange change) {
		Optional<Entry> existing = Optional.ofNullable(entries(hub).get(change.requestId()));
		switch (change) {
			case RequestChange.Open open -> entries(hub).put(open.requestId(),
					new Entry(new StoredRequest(open.requestId(), open.requester(), open.name(), open.type(),
							open.recipient(), Status.SENT, null, false, open.sentAt(), open.deadline(), open.deadline(),
							null)));
			case RequestChange.Cancel _ -> existing.ifPresent((entry) -> entry.cancel(Cancellation.REQUESTED));
			case RequestChange.ReportFailure _ -> existing.ifPresent((entry) -> entry.failureReported = true);
			case RequestChange.Close _ -> entries(hub).remove(change.requestId());
			case RequestChange.Accept accept -> existing.ifPresent((entry) -> {
				entry.body = accept.body();
				entry.become(accept.status(), accept.overdueAt());
			});
		}
	}

	TakenRequests take(String hub, String processId) {
		Map<String, byte[]> awaiting = new LinkedHashMap<>();
		awaiting(hub, processId).forEach((entry) -> awaiting.put(entry.made.id(), Objects.requireNonNull(entry.body)));
		return new TakenRequests(madeBy(hub, processId)
			.map((entry) -> new OpenRequest(entry.made.id(), entry.made.name(), null, entry.failureReported))
			.toList(), awaiting);
	}

	void onProcessRemoved(String hub, String processId) {
		awaiting(hub, processId).forEach((entry) -> entry.become(Status.RECIPIENT_DELETED, StoredRequest.IMMEDIATELY));
		for (Entry entry : madeBy(hub, processId).toList()) {
			if (entry.made.name() != null) {
				entry.cancel(Cancellation.REQUESTER_DELETED);
			}
			else {
				entries(hub).remove(entry.made.id());
			}
		}
	}

	/**
	 * Admit an attempt of a request whose message is waiting.
	 */
	boolean begin(String hub, String requestId) {
		Entry entry = entries(hub).get(requestId);
		if (entry != null && entry.cancellation == null) {
			entry.status = Status.BEGUN;
		}
		return entry == null || entry.cancellation == null;
	}

	boolean hasDue(String hub, Instant now) {
		return due(hub, now).findAny().isPresent();
	}

	/**
	 * Change the requests that are due, and leave their messages to the caller.
	 */
	Slice<RequestResolution> resolve(String hub, Instant now, int limit,
			Function<StoredRequest, RequestResolution> resolver) {
		List<Entry> due = due(hub, now).sorted(Comparator.comparing((entry) -> Objects.requireNonNull(entry.dueAt)))
			.limit(limit)
			.toList();
		List<RequestResolution> resolutions = due.stream()
			.map((entry) -> resolver.apply(entry.toStored(true)))
			.toList();
		for (int i = 0; i < due.size(); i++) {
			Entry entry = due.get(i);
			Status status = resolutions.get(i).status();
			if (status == null) {
				entries(hub).remove(entry.made.id());
				continue;
			}
			entry.status = status;
			entry.cancellation = null;
			entry.deadline = resolutions.get(i).deadline();
			entry.dueAt = entry.deadline;
			entry.body = (status != Status.ENDED) ? entry.body : null;
		}
		return new Slice<>(resolutions, due.size() == limit);
	}

	void markHandlerLost(String hub, String requestId) {
		Entry entry = entries(hub).get(requestId);
		if (entry != null && entry.status == Status.CHECKPOINTED) {
			entry.become(Status.HANDLER_LOST, StoredRequest.IMMEDIATELY);
		}
	}

	Stream<StoredRequest> list(String hub, String requester) {
		return madeBy(hub, requester).map((entry) -> entry.toStored(false))
			.sorted(Comparator.comparing(StoredRequest::sentAt));
	}

	private Stream<Entry> madeBy(String hub, String requester) {
		return find(hub, (entry) -> entry.made.requester().equals(requester)
				&& entry.cancellation != Cancellation.REQUESTER_DELETED);
	}

	private Stream<Entry> awaiting(String hub, String recipient) {
		return find(hub, (entry) -> entry.status == Status.AWAITING_RESULT && entry.made.recipient().equals(recipient));
	}

	private Stream<Entry> due(String hub, Instant now) {
		return find(hub, (entry) -> entry.dueAt != null && !entry.dueAt.isAfter(now));
	}

	private Stream<Entry> find(String hub, Predicate<Entry> condition) {
		return entries(hub).values().stream().filter(condition);
	}

	private Map<String, Entry> entries(String hub) {
		return this.hubs.computeIfAbsent(hub, (key) -> new LinkedHashMap<>());
	}

	private static final class Entry {

		/**
		 * The source of the values that never change.
		 */
		private final StoredRequest made;

		private Status status;

		private @Nullable Cancellation cancellation;

		private boolean failureReported;

		private @Nullable Instant deadline;

		private @Nullable Instant dueAt;

		private byte @Nullable [] body;

		Entry(StoredRequest request) {
			this.made = request;
			this.status = request.status();
			this.cancellation = request.cancellation();
			this.failureReported = request.failureReported();
			this.deadline = request.deadline();
			this.dueAt = request.dueAt();
			this.body = request.body();
		}

		void cancel(Cancellation reason) {
			this.cancellation = reason;
			this.dueAt = StoredRequest.IMMEDIATELY;
		}

		void become(Status next, @Nullable Instant dueBy) {
			this.status = next;
			if (dueBy != null && (this.dueAt == null || dueBy.isBefore(this.dueAt))) {
				this.dueAt = dueBy;
			}
		}

		StoredRequest toStored(boolean withBody) {
			return new StoredRequest(this.made.id(), this.made.requester(), this.made.name(), this.made.type(),
					this.made.recipient(), this.status, this.cancellation, this.failureReported, this.made.sentAt(),
					this.deadline, this.dueAt, withBody ? this.body : null);
		}

	}

}
