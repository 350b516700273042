/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.StoredRequest;
import io.processhub.store.StoredState;

/**
 * Checks D11 by comparing the committed state of requesters and responders with the runs
 * of handlers and tasks.
 */
final class OutcomeCheck {

	private static final String HUB = "sim";

	private static final long CLOCK_DIFFERENCE_MILLIS = 1000;

	private static final long MISSING_REPLY_MILLIS = 60_000;

	private final Map<Step, List<StepExecution>> executions = new LinkedHashMap<>();

	private final Map<Object, String> keys = new HashMap<>();

	private final Map<String, Object> keyOwners = new HashMap<>();

	private final List<Object> submitted = new ArrayList<>();

	private final Set<Step> deadLetters = new HashSet<>();

	private final Set<Step> retriedTimeouts = new HashSet<>();

	private final SimulatedCluster cluster;

	OutcomeCheck(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	void submitted(Object task) {
		this.submitted.add(task);
	}

	void started(Object work, String key) {
		String first = this.keys.computeIfAbsent(work, (ignored) -> key);
		Object owner = this.keyOwners.computeIfAbsent(key, (ignored) -> work);
		if (!first.equals(key) || !owner.equals(work)) {
			this.cluster.ledger()
				.violated("D11",
						"%s first had the key %s, and now has the key %s of %s".formatted(work, first, key, owner));
		}
	}

	void timeoutHandlerFailed(Step step) {
		this.retriedTimeouts.add(step);
	}

	void executing(Step step, StepExecution execution) {
		this.executions.computeIfAbsent(step, (key) -> new ArrayList<>()).add(execution);
		if (this.cluster.plan() instanceof CancellationsPlan) {
			Requester.Journal journal = read(this.cluster.store().state(HUB, step.requester()), Requester.Journal.class,
					Requester.Journal.EMPTY);
			if (!journal.steps().contains(step) || journal.cancelled().contains(step.number())) {
				this.cluster.ledger()
					.violated("D11", step + " began after its cancellation, or the deletion of its requester");
			}
		}
	}

	/**
	 * Return a violation as long as the store has messages to deliver, or requests to
	 * resolve.
	 */
	@Nullable Violation problem() {
		if (!this.cluster.plan().hasWorkflows()) {
			return null;
		}
		List<MessageInfo> left = this.cluster.store()
			.someMessages()
			.stream()
			.filter((each) -> each.status() != MessageStatus.FAILED)
			.toList();
		List<StoredRequest> pending = this.cluster.store().somePendingRequests();
		return (left.isEmpty() && pending.isEmpty()) ? null
				: new Violation("D11", "messages or requests are left: " + left + " " + pending);
	}

	/**
	 * Check all requests and tasks, when only dead letters are left.
	 */
	void check() {
		SimulatedStore store = this.cluster.store();
		store.reliableMessages()
			.listAfter(HUB, MessageStatus.FAILED, "", Integer.MAX_VALUE)
			.forEach(this::addDeadLetter);
		Set<Integer> applied = new HashSet<>();
		for (int i = 0; i < Workflows.RESPONDERS; i++) {
			Arrays.stream(read(store.state(HUB, Responder.TYPE + "-" + i), int[].class, new int[0]))
				.forEach(applied::add);
		}
		Set<Step> uncommitted = new LinkedHashSet<>(this.executions.keySet());
		for (int i = 0; i < Workflows.REQUESTERS; i++) {
			String id = Requester.TYPE + "-" + i;
			checkRequester(id, store.state(HUB, id), true, applied).forEach(uncommitted::remove);
			store.removedStates(id)
				.forEach((state) -> checkRequester(id, state, false, applied).forEach(uncommitted::remove));
		}
		uncommitted.forEach(
				(step) -> require(isExempt(step), () -> step + " was handled, but is in no state of its requester"));
		this.submitted.forEach((task) -> require(this.keys.containsKey(task), () -> task + " has never run"));
	}

	private void addDeadLetter(MessageInfo message) {
		String body = new String(this.cluster.store().reliableMessages().find(HUB, message.id()).orElseThrow().body(),
				StandardCharsets.UTF_8);
		Step step = this.executions.keySet()
			.stream()
			.filter((each) -> body.contains(this.keys.get(each)) && message.processId().endsWith(each.recipient()))
			.findFirst()
			.orElseThrow(() -> new Violation("D11", "a dead letter that is no handled request: " + message));
		require(this.deadLetters.add(step), () -> "two dead letters for " + step);
	}

	private List<Step> checkRequester(String id, StoredState state, boolean living, Set<Integer> applied) {
		Requester.Journal journal = read(state, Requester.Journal.class, Requester.Journal.EMPTY);
		int mayBeOpen = 0;
		for (Step step : journal.steps()) {
			List<StepExecution> runs = this.executions.getOrDefault(step, List.of());
			History history = new History(step, runs,
					runs.stream().filter((run) -> applied.contains(run.number())).toList(),
					journal.deliveries().stream().filter((each) -> each.step() == step.number()).toList(),
					this.retriedTimeouts.contains(step));
			this.cluster.ledger().coverage().count(Coverage.Check.OUTCOMES, !isExempt(step));
			boolean cancelled = journal.cancelled().contains(step.number());
			if (this.cluster.plan() instanceof CancellationsPlan && history.endsWithCancellation(cancelled, living)) {
				history.checkCancellation(cancelled || !living);
				history.checkTimelyReply(this.cluster.store().repliedAt(this.keys.get(step)));
			}
			else if (!isExempt(step) && this.cluster.store().hasFailedAfterLostRuns(this.keys.get(step))) {
				history.checkLostRuns(living);
			}
			else if (!isExempt(step)) {
				history.check(living);
				history.checkTimelyReply(this.cluster.store().repliedAt(this.keys.get(step)));
				history.checkDeadLetter(living, this.deadLetters.contains(step));
			}
			if (isExempt(step)) {
				mayBeOpen++;
			}
		}
		List<StoredRequest> open = living
				? this.cluster.store().reliableMessages().listRequests(HUB, id, Integer.MAX_VALUE) : List.of();
		require(open.size() <= mayBeOpen, () -> "requests are still open: " + open);
		return journal.steps();
	}

	private boolean isExempt(Step step) {
		return this.cluster.store().hasLostCommits(step.requester())
				|| this.cluster.store().hasLostCommits(step.recipient());
	}

	private static <T> T read(StoredState stored, Class<T> type, T empty) {
		byte[] state = stored.state();
		return (state != null) ? type.cast(Accounts.POLICY.codec().read(state, type)) : empty;
	}

	private static void require(boolean condition, Supplier<String> problem) {
		if (!condition) {
			throw new Violation("D11", problem.get());
		}
	}

	/**
	 * The history of a committed request.
	 *
	 * @param applied the runs that are in the state of a responder
	 * @param deliveries the outcomes that are in the state of the requester
	 * @param timeoutRetried whether the handler of the timeout has failed, so that the
	 * outcome can overtake the retry
	 */
	private record History(Step step, List<StepExecution> runs, List<StepExecution> applied,
			List<Requester.Delivery> deliveries, boolean timeoutRetried) {

		/**
		 * Check the outcomes. A stopped requester may have only the first of them, or
		 * none.
		 */
		void check(boolean living) {
			require(this.applied.size() <= 1, () -> "applied twice: " + this);
			List<String> actual = outcomes();
			List<List<String>> allowed = allowedOutcomes();
			require(allowed.stream()
				.anyMatch((each) -> living ? each.equals(actual) : Collections.indexOfSubList(each, actual) == 0),
					() -> "expected one of %s: %s".formatted(allowed, this));
			long due = this.step.madeAt() + ((this.step.timeout() > 0) ? this.step.timeout() : MISSING_REPLY_MILLIS);
			this.deliveries.stream()
				.filter((each) -> each.outcome().equals(Requester.Delivery.UNKNOWN))
				.forEach((each) -> require(each.millis() >= due - CLOCK_DIFFERENCE_MILLIS,
						() -> "timed out early: " + this));
		}

		/**
		 * Return whether a cancellation has been reported, or may have ended the request
		 * after its timeout or its requester.
		 */
		boolean endsWithCancellation(boolean cancelled, boolean living) {
			List<String> outcomes = outcomes();
			return outcomes.contains(Requester.Delivery.ABORTED) || outcomes.contains(Requester.Delivery.PREVENTED)
					|| (!living && outcomes.isEmpty())
					|| ((cancelled || !living) && this.step.timeout() > 0 && !this.step.options().isCancelOnTimeout()
							&& outcomes.equals(List.of(Requester.Delivery.UNKNOWN)));
		}

		void checkCancellation(boolean requested) {
			require(this.applied.size() <= 1 && this.deliveries.size() <= 1,
					() -> "applied or reported twice: " + this);
			require(this.runs.isEmpty() || !outcomes().contains(Requester.Delivery.PREVENTED),
					() -> "ran, but was reported as not run: " + this);
			require(requested || (this.step.options().isCancelOnTimeout() && this.deliveries.get(0)
				.millis() >= this.step.madeAt() + this.step.timeout() - CLOCK_DIFFERENCE_MILLIS),
					() -> "cancelled without a reason: " + this);
		}

		void checkLostRuns(boolean living) {
			require(this.runs.stream().filter(StepExecution::mayBeLost).count() >= 2,
					() -> "failed without lost runs: " + this);
			require(outcomes().equals(List.of(Requester.Delivery.UNKNOWN)) || (!living && outcomes().isEmpty()),
					() -> "expected one unknown outcome: " + this);
		}

		void checkTimelyReply(long repliedAt) {
			require(repliedAt >= this.step.madeAt() + this.step.timeout() - CLOCK_DIFFERENCE_MILLIS
					|| !outcomes().contains(Requester.Delivery.UNKNOWN),
					() -> "a timeout overtook a timely reply: " + this);
		}

		/**
		 * Check that a request is a dead letter if and only if its failure has found no
		 * requester.
		 */
		void checkDeadLetter(boolean living, boolean deadLetter) {
			boolean possible = !living && this.applied.isEmpty()
					&& outcomes().stream().allMatch(Requester.Delivery.UNKNOWN::equals)
					&& this.runs.stream().anyMatch((run) -> run.outcome() != null && !run.hasReplied());
			boolean required = possible && this.deliveries.isEmpty()
					&& !(this.step.targetsTask() && this.runs.stream().anyMatch(StepExecution::hasReplied));
			require(deadLetter ? possible : !required,
					() -> (deadLetter ? "unexpected" : "missing") + " dead letter: " + this);
		}

		private List<List<String>> allowedOutcomes() {
			List<List<String>> allowed = new ArrayList<>();
			String unknown = Requester.Delivery.UNKNOWN;
			if (hasCheckpoint()) {
				allowed.add(List.of(unknown));
			}
			for (StepExecution run : this.applied.isEmpty() ? this.runs : this.applied) {
				String outcome = run.outcome();
				if (outcome != null && (this.step.targetsTask() || run.hasReplied() == this.applied.contains(run))) {
					if (!run.isOverdue() || this.timeoutRetried) {
						allowed.add(List.of(outcome));
					}
					if (this.step.timeout() > 0) {
						allowed.add(run.hasReplied() ? List.of(unknown, outcome) : List.of(unknown));
					}
				}
			}
			return allowed;
		}

		private boolean hasCheckpoint() {
			return this.applied.stream().anyMatch(StepExecution::isCheckpointed);
		}

		private List<String> outcomes() {
			return this.deliveries.stream().map(Requester.Delivery::outcome).toList();
		}

	}

}
