/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.journal.EntryBuilder;
import io.processhub.journal.Journal;
import io.processhub.journal.JournalHeaders;
import io.processhub.state.JournalSettings;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.HandlerJournal;
import io.processhub.supervisor.handler.MessageNames;

/**
 * Describes durable messages, requests and outcomes as journal entries.
 */
final class MessageEntries {

	private MessageEntries() {
	}

	/**
	 * Add the headers with which any node can record the attempts of a request.
	 */
	static MessageDocument withHeaders(MessageDocument request, HandlerJournal handler, @Nullable String name) {
		JournalSettings settings = handler.journal().settings();
		return request.withJournalHeader(JournalHeaders.RETENTION, settings.retention().toString())
			.withJournalHeader(JournalHeaders.CONTENTS, settings.contents() ? "true" : null)
			.withJournalHeader(JournalHeaders.REQUEST_NAME, name)
			.withJournalHeader(JournalHeaders.TRACE_ID, handler.traceId());
	}

	static @Nullable JournalSettings settingsOfRequester(MessageDocument message) {
		String retention = message.request() ? message.trace().get(JournalHeaders.RETENTION) : null;
		return (retention != null)
				? new JournalSettings(Duration.parse(retention), message.trace().containsKey(JournalHeaders.CONTENTS))
				: null;
	}

	static String nameOf(MessageDocument message) {
		if (message.workflow() != null) {
			return ClassUtils.getShortName(message.header().type());
		}
		String method = message.method();
		return (method != null) ? MessageNames.of(message.type(), method) : ClassUtils.getShortName(message.type());
	}

	static NewMessage ofRequest(Journal journal, MessageDocument request) {
		return forRequester(journal, Kind.REQUEST, request).content(() -> contentOf(request)).build();
	}

	static EntryBuilder forRequester(Journal journal, Kind kind, MessageDocument message) {
		return linkToRequest(journal.entry(kind, nameOf(message)), message)
			.traceId(message.trace().get(JournalHeaders.TRACE_ID));
	}

	static EntryBuilder linkToRequest(EntryBuilder entry, MessageDocument message) {
		return entry.requestId(message.header().requestId())
			.recipient(message.header().recipient())
			.requestName(message.trace().get(JournalHeaders.REQUEST_NAME));
	}

	/**
	 * Describe a message for the process that handles it.
	 */
	static EntryBuilder ofDelivery(Journal journal, MessageDocument message) {
		if (!message.outcome()) {
			return journal.entry(Kind.MESSAGE, nameOf(message))
				.sender(message.request() ? message.header().requester() : message.trace().get(JournalHeaders.SENDER))
				.content(() -> contentOf(message));
		}
		WorkflowHeader header = message.header();
		WorkflowHeader.Result result = header.result();
		boolean reply = header.kind() == WorkflowHeader.Kind.REPLY;
		EntryBuilder entry = forRequester(journal, reply ? Kind.REPLY : Kind.FAILURE, message)
			.sender(header.recipient());
		return reply ? entry.content(() -> (result != null) ? result.text().strip() : null) : withCause(entry, message);
	}

	/**
	 * Describe the attempt that has produced an outcome, if there was one.
	 */
	static @Nullable NewMessage ofLastAttempt(Journal journal, MessageDocument message) {
		String header = message.trace().get(JournalHeaders.ATTEMPT);
		OutcomeType type = OutcomeType.of(message);
		if (header == null || type == null) {
			return null;
		}
		EntryBuilder entry = Attempt.parse(header).applyTo(forRequester(journal, Kind.ATTEMPT, message));
		return switch (type) {
			case REPLY, END_OF_STREAM, UNSTORABLE_REPLY -> entry.build();
			case FAILED, COMMITTED_EXCEPTION -> withCause(entry, message)
				.build(message.toFailure().isOutcomeUnknown() ? Outcome.UNKNOWN : Outcome.FAILED, null);
			// A dead letter still has the header of an attempt that is already recorded
			default -> null;
		};
	}

	private static EntryBuilder withCause(EntryBuilder entry, MessageDocument failure) {
		WorkflowHeader.Result result = failure.header().result();
		if (result == null) {
			return entry.error("unknown", "The request or its outcome was deleted");
		}
		if (!result.types().isEmpty()) {
			return entry.error(result.types().get(0), result.text());
		}
		if (failure.header().kind() == WorkflowHeader.Kind.TIMEOUT) {
			return entry.error("timeout", result.text());
		}
		return entry.error(failure.toFailure().isCancelled() ? "cancelled" : "unknown", result.text());
	}

	private static String contentOf(MessageDocument message) {
		return (message.workflow() == null && message.method() != null)
				? message.values().stream().map(String::strip).collect(Collectors.joining(",", "[", "]"))
				: message.values().get(0).strip();
	}

	/**
	 * An attempt that has ended. Times are in milliseconds.
	 */
	record Attempt(int number, long began, long duration, String node) {

		static Attempt parse(String header) {
			String[] parts = header.split(" ", 4);
			return new Attempt(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]),
					parts[3]);
		}

		String toHeader() {
			return this.number + " " + this.began + " " + this.duration + " " + this.node;
		}

		EntryBuilder applyTo(EntryBuilder entry) {
			return entry.attempt(this.number)
				.time(Instant.ofEpochMilli(this.began))
				.duration(Duration.ofMillis(this.duration))
				.node(this.node);
		}

	}

}
