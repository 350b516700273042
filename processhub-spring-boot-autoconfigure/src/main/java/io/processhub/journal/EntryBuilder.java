/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.journal;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.logging.ErrorText;
import io.processhub.state.JournalSettings;
import io.processhub.store.NewMessage;

/**
 * Builds an entry of a {@link Journal}, and omits contents that the process type has not
 * asked for. Not thread-safe.
 */
public final class EntryBuilder {

	private static final int MAX_CONTENT_LENGTH = 4000;

	private static final int MAX_TEXT_LENGTH = 500;

	private final Journal journal;

	private final Kind kind;

	private final String name;

	private Instant time;

	private Duration duration = Duration.ZERO;

	private String node;

	private int attempt;

	private @Nullable String sender;

	private @Nullable String recipient;

	private @Nullable String requestId;

	private @Nullable String requestName;

	private @Nullable String traceId;

	private @Nullable String errorType;

	private @Nullable String errorMessage;

	private @Nullable String content;

	EntryBuilder(Journal journal, Kind kind, String name) {
		this.journal = journal;
		this.kind = kind;
		this.name = name;
		this.node = journal.node();
		this.time = Instant.ofEpochMilli(journal.scheduler().sharedTimeMillis());
	}

	public EntryBuilder time(Instant time) {
		this.time = time;
		return this;
	}

	public EntryBuilder duration(Duration duration) {
		this.duration = duration;
		return this;
	}

	public EntryBuilder node(String node) {
		this.node = node;
		return this;
	}

	public EntryBuilder attempt(int attempt) {
		this.attempt = attempt;
		return this;
	}

	public EntryBuilder sender(@Nullable String sender) {
		this.sender = sender;
		return this;
	}

	public EntryBuilder recipient(@Nullable String recipient) {
		this.recipient = recipient;
		return this;
	}

	public EntryBuilder requestId(@Nullable String requestId) {
		this.requestId = requestId;
		return this;
	}

	public EntryBuilder requestName(@Nullable String requestName) {
		this.requestName = requestName;
		return this;
	}

	public EntryBuilder traceId(@Nullable String traceId) {
		this.traceId = traceId;
		return this;
	}

	public EntryBuilder error(@Nullable String type, String message) {
		this.errorType = type;
		this.errorMessage = this.journal.settings().contents() ? message : null;
		return this;
	}

	public EntryBuilder content(Supplier<@Nullable String> json) {
		this.content = this.journal.settings().contents() ? truncate(json.get(), MAX_CONTENT_LENGTH) : null;
		return this;
	}

	public NewMessage build() {
		return build(Outcome.SUCCEEDED, null);
	}

	/**
	 * Encode the entry for the store.
	 * @param thrown an exception that takes the place of the {@link #error}
	 */
	public NewMessage build(Outcome outcome, @Nullable Throwable thrown) {
		JournalSettings settings = this.journal.settings();
		String type = (thrown != null) ? thrown.getClass().getName() : this.errorType;
		String message = (thrown != null && settings.contents()) ? ErrorText.message(thrown) : this.errorMessage;
		JournalRecord entry = new JournalRecord(0, this.time, this.kind, outcome, this.duration, this.attempt,
				Objects.requireNonNull(truncate(this.name, MAX_TEXT_LENGTH)), this.node,
				truncate(this.sender, MAX_TEXT_LENGTH), this.recipient, this.requestId,
				truncate(this.requestName, MAX_TEXT_LENGTH), this.traceId, type, truncate(message, MAX_TEXT_LENGTH),
				this.content);
		return NewMessage.journalEntry(this.journal.processId(), entry.toBody(), this.time,
				this.time.plus(this.duration).plus(settings.retention()));
	}

	private static @Nullable String truncate(@Nullable String text, int length) {
		if (text == null || text.length() <= length) {
			return text;
		}
		return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "...";
	}

}
