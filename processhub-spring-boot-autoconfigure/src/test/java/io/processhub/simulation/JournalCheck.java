/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.processhub.JournalEntry;
import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.journal.JournalRecord;
import io.processhub.state.JournalSettings;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Checks D14 by comparing the journals of {@link Workflows} with the committed state.
 */
final class JournalCheck {

	private static final String HUB = "sim";

	private final SimulatedStore store;

	JournalCheck(SimulatedStore store) {
		this.store = store;
	}

	static ProcessType withJournal(ProcessType type) {
		PersistenceSettings settings = type.states();
		return !settings.isStored() ? type
				: type.withPersistence(new PersistenceSettings(settings.durability(), settings.version(),
						settings.json(), settings.access(), settings.projection(), settings.atomic(),
						new JournalSettings(Duration.ofDays(1), true)));
	}

	void check() {
		for (int i = 0; i < Workflows.REQUESTERS; i++) {
			checkRequester(Requester.TYPE + "-" + i);
		}
		for (int i = 0; i < Workflows.RESPONDERS; i++) {
			String id = Responder.TYPE + "-" + i;
			require(id, "applied steps", states(id, int[].class).flatMapToInt(Arrays::stream).count(),
					applied(id, Kind.MESSAGE, "Step").count());
		}
		for (int i = 0; i < KeyedCalls.TILLS; i++) {
			String id = KeyedCalls.TYPE + "-" + i;
			require(id, "calls",
					states(id, KeyedCalls.Receipt[].class).flatMap(Stream::of)
						.map((each) -> String.valueOf(each.number()))
						.toList(),
					applied(id, Kind.CALL, "Integer").map(JournalCheck::contentOf).toList());
		}
	}

	private void checkRequester(String id) {
		List<Requester.Journal> states = states(id, Requester.Journal.class).toList();
		require(id, "requests", states.stream().flatMap((state) -> state.steps().stream()).toList(),
				applied(id, Kind.REQUEST, "Step")
					.map((entry) -> read(contentOf(entry).getBytes(StandardCharsets.UTF_8), Step.class))
					.toList());
		List<JournalEntry> replies = applied(id, Kind.REPLY, "Step").toList();
		require(id, "replies",
				states.stream()
					.flatMap((state) -> state.deliveries().stream())
					.map(Requester.Delivery::outcome)
					.filter((outcome) -> outcome.startsWith("reply"))
					.toList(),
				replies.stream().map((entry) -> "reply " + contentOf(entry)).toList());
		for (JournalEntry reply : replies) {
			List<JournalEntry> attempts = entries(id)
				.filter((entry) -> entry.kind() == Kind.ATTEMPT && Objects.equals(entry.requestId(), reply.requestId()))
				.toList();
			List<Integer> successes = attempts.stream()
				.filter((each) -> each.outcome() == Outcome.SUCCEEDED)
				.map(JournalEntry::attempt)
				.toList();
			require(id, "successful attempts", 1, successes.size());
			// In a partition, another attempt with the number of the success may have
			// failed
			require(id, "earlier attempts", IntStream.range(1, successes.get(0)).boxed().toList(),
					attempts.stream()
						.map(JournalEntry::attempt)
						.filter((number) -> number < successes.get(0))
						.toList());
		}
	}

	/**
	 * Return one entry for each invocation whose changes were committed.
	 */
	private Stream<JournalEntry> applied(String id, Kind kind, String name) {
		List<JournalEntry> applied = new ArrayList<>();
		Set<List<Object>> checkpointed = new HashSet<>();
		entries(id).filter((entry) -> entry.kind() == kind && entry.name().equals(name)).forEach((entry) -> {
			List<Object> invocation = List.of(entry.time(), contentOf(entry));
			if (!checkpointed.remove(invocation) && entry.outcome() != Outcome.ROLLED_BACK) {
				applied.add(entry);
			}
			if (entry.outcome() == Outcome.CHECKPOINTED) {
				checkpointed.add(invocation);
			}
		});
		return applied.stream();
	}

	private Stream<JournalEntry> entries(String id) {
		return this.store.reliableJournal()
			.read(HUB, id, 0, false, 100_000, Instant.EPOCH)
			.stream()
			.map(JournalRecord::read);
	}

	private <T> Stream<T> states(String id, Class<T> type) {
		return Stream.concat(this.store.removedStates(id).stream(), Stream.of(this.store.state(HUB, id)))
			.flatMap((stored) -> Stream.ofNullable(stored.state()))
			.map((json) -> read(json, type));
	}

	private static <T> T read(byte[] json, Class<T> type) {
		return type.cast(Accounts.POLICY.codec().read(json, type));
	}

	private static String contentOf(JournalEntry entry) {
		return Objects.requireNonNull(entry.content());
	}

	private static void require(String id, String subject, Object expected, Object recorded) {
		if (!expected.equals(recorded)) {
			throw new Violation("D14",
					"the journal of %s has the %s %s instead of %s".formatted(id, subject, recorded, expected));
		}
	}

	/**
	 * Gives a journal to all stored processes of the workflows.
	 */
	static class Plan extends KeyedCalls.Plan {

	}

}
