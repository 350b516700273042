/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.engine.routing.JournaledTypes;
import io.processhub.engine.support.HubContext;
import io.processhub.journal.Journal;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.state.JournalSettings;
import io.processhub.store.JournalStore;
import io.processhub.store.NewMessage;
import io.processhub.store.StoreCodec;

/**
 * Provides the journals of processes, and writes the entries that belong to no save.
 */
public final class Journals {

	private static final Log logger = EscapingLog.of(Journals.class);

	private final HubContext context;

	private final JournaledTypes types;

	private final JournalStore store;

	private final StoreCodec codec;

	private final RateLimitedLog warnings;

	public Journals(HubContext context, JournaledTypes types, JournalStore store, MessageTable table) {
		this.context = context;
		this.types = types;
		this.store = store;
		this.codec = table.serializer().codec();
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Return the journal of a process, or {@code null} if no entries are recorded.
	 */
	public @Nullable Journal of(String id, @Nullable JournalSettings settings) {
		if (settings == null) {
			return null;
		}
		return new Journal(id, settings, this.context.node().name(), this.context.scheduler(), this.codec);
	}

	@Nullable Journal of(String id) {
		return of(id, this.types.settingsOf(id));
	}

	@Nullable Journal ofRequester(MessageDocument message) {
		JournalSettings settings = MessageEntries.settingsOfRequester(message);
		return (settings != null) ? of(Objects.requireNonNull(message.header().requester()), settings) : null;
	}

	boolean isUsed() {
		return !this.types.isEmpty();
	}

	/**
	 * Describe an attempt that ends now.
	 * @param began the start, or {@code null} if no method was invoked
	 */
	MessageEntries.Attempt endAttempt(int number, @Nullable Instant began) {
		long now = this.context.scheduler().sharedTimeMillis();
		long start = (began != null) ? Math.min(now, began.toEpochMilli()) : now;
		return new MessageEntries.Attempt(number, start, now - start, this.context.node().name());
	}

	/**
	 * Return the entry of a failed attempt for the journal of the recipient, if any.
	 */
	List<NewMessage> failureForRecipient(ReceivedMessage message, Throwable error) {
		Journal journal = of(message.processId());
		return (journal == null || message.tryParse() == null) ? List.of() : List
			.of(message.endAttempt().applyTo(message.journalEntry(journal)).build(Outcome.ROLLED_BACK, error));
	}

	/**
	 * Return the entry of a failed attempt for the journal of the requester, if any.
	 */
	List<NewMessage> failureForRequester(ReceivedMessage message, Throwable error) {
		MessageDocument document = message.tryParse();
		Journal journal = (document != null) ? ofRequester(document) : null;
		if (document == null || journal == null) {
			return List.of();
		}
		boolean unknown = error instanceof AttemptTimeoutException || error instanceof UnrecordedResultException
				|| error instanceof LostRunsException;
		return List.of(message.endAttempt()
			.applyTo(MessageEntries.forRequester(journal, Kind.ATTEMPT, document))
			.build(unknown ? Outcome.UNKNOWN : Outcome.FAILED, error));
	}

	JournalStore store() {
		return this.store;
	}

	/**
	 * Append the entries of a change that has been committed. A failure is only logged,
	 * because the change must not be reported as failed. Blocks.
	 */
	void append(List<NewMessage> entries) {
		try {
			if (!entries.isEmpty()) {
				store().append(this.context.hubId(), entries);
			}
		}
		catch (RuntimeException ex) {
			this.warnings.warn(() -> "Hub '%s' could not write %d journal entries, the first for process '%s'"
				.formatted(this.context.hubId(), entries.size(), entries.get(0).processId()), ex);
		}
	}

}
