/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

import io.processhub.ProcessError;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.support.HubContext;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoredProcess;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;

/**
 * Keeps the rows of <em>unlisted</em> processes, which {@code ensure} has stopped because
 * they were missing from its list. Such a row is passivated, and has a marker in place of
 * the name of its node. The next start of the id continues with the state and overwrites
 * the marker. Otherwise the row becomes due at the end of the retention, and is then
 * removed instead of activated.
 */
final class UnlistedRows implements RowForwarder.Write {

	/**
	 * The marker, which is a persistence format. Like the other internal values in the
	 * store, it begins with a space.
	 */
	private static final String NODE = " unlisted";

	private final HubContext context;

	private final StoreRequests store;

	private final StoreTaker taker;

	private final Duration retention;

	UnlistedRows(HubContext context, StoreRequests store, StoreTaker taker, Duration retention) {
		this.context = context;
		this.store = store;
		this.taker = taker;
		this.retention = retention;
	}

	static boolean isUnlisted(StoredProcess row) {
		return NODE.equals(row.node());
	}

	/**
	 * Take each row under the revision of the removal, and passivate it. That epoch
	 * fences the stopped instance, and is below the epoch of any later start.
	 * @param records the records of the processes, with the revisions of their removal
	 */
	@Override
	public CompletionStage<List<ProcessError>> apply(List<ProcessRecord> records) {
		String hub = this.context.hubId();
		Instant end = Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis()).plus(this.retention);
		return this.store.retryUntilDone(records, (store, some) -> {
			store.take(hub, some.stream().map(this::takeRequest).toList());
			return store.sleep(hub,
					some.stream().map((record) -> new SleepRequest(record.id(), record.revision(), end)).toList());
		}).thenApply((passivated) -> List.of());
	}

	private TakeRequest takeRequest(ProcessRecord record) {
		// Unlike the other causes, WOKEN never creates a row
		return new TakeRequest(record.id(), Slots.of(record.id()), record.incarnation(), record.revision(), NODE,
				this.taker.spec(this.context.types().get(record.spec().type()), record.spec()), TakeCause.WOKEN,
				SnapshotFormat.readOutageCopy(record.id(), record.handover()));
	}

	@Override
	public List<ProcessError> errors(List<ProcessRecord> records, String reason) {
		String text = "The process is stopped, but the store may not have recorded that yet: " + reason;
		return records.stream()
			.map((record) -> new ProcessError(record.id(), null, ProcessError.Reason.UNAVAILABLE, text))
			.toList();
	}

}
