/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.processhub.history.Violation.Kind;

/**
 * The history of one {@link WorkflowProcess}, and the check that each of its requests has
 * exactly one outcome, that each successful step has taken effect exactly once, and that
 * the result agrees with these effects.
 *
 * @param begin the call that began the workflow
 * @param state the stored state of the workflow
 * @param effects the committed effects of its steps, not read earlier than the state
 */
record WorkflowHistory(Operation begin, State state, List<Effect> effects) {

	List<Violation> check() {
		if (this.state.starts() > 1) {
			return List.of(violation(Kind.DUPLICATED, "start"));
		}
		if (this.state.starts() == 0 && this.begin.isDurable()) {
			return List.of(violation(Kind.LOST, "start"));
		}
		if (this.state.starts() == 0 && this.effects.isEmpty()) {
			return List.of();
		}
		List<Violation> violations = new ArrayList<>();
		for (Step step : Step.values()) {
			checkOutcomes(step).ifPresent((kind) -> violations.add(violation(kind, "outcome of " + step)));
			checkEffects(step).ifPresent((kind) -> violations.add(violation(kind, "effect of " + step)));
		}
		if (violations.isEmpty() && this.state.result() != this.effects.stream().mapToLong(Effect::amount).sum()) {
			violations.add(violation(Kind.WRONG_OUTCOME, "result"));
		}
		return violations;
	}

	private Optional<Kind> checkOutcomes(Step step) {
		List<Type> types = this.state.outcomesOf(step);
		// A timeout does not cancel its request, so the reply must follow
		if (step == Step.APPROVAL && types.indexOf(Type.TIMEOUT) == 0) {
			types = types.subList(1, types.size());
		}
		if (types.size() != 1) {
			return Optional.of(types.isEmpty() ? Kind.OVERDUE : Kind.DUPLICATED);
		}
		Type expected = (step == Step.DECLINED_CHARGE) ? Type.DECLINED : Type.REPLY;
		return (types.get(0) == expected) ? Optional.empty() : Optional.of(Kind.WRONG_OUTCOME);
	}

	private Optional<Kind> checkEffects(Step step) {
		long count = this.effects.stream().filter((effect) -> effect.step() == step).count();
		if (step == Step.APPROVAL || step == Step.DECLINED_CHARGE) {
			return (count > 0) ? Optional.of(Kind.UNEXPECTED) : Optional.empty();
		}
		if (count > 1) {
			return Optional.of(Kind.DUPLICATED);
		}
		return (count == 0 && this.state.outcomesOf(step).contains(Type.REPLY)) ? Optional.of(Kind.LOST)
				: Optional.empty();
	}

	private Violation violation(Kind kind, String subject) {
		return new Violation(kind, "%s after %s: %s, %s".formatted(subject, this.begin, this.state, this.effects));
	}

	enum Step {

		APPROVAL, RESERVATION, CHARGE, RETRIED_CHARGE, DECLINED_CHARGE

	}

	enum Type {

		REPLY, TIMEOUT, DECLINED, OTHER_FAILURE

	}

	record Outcome(Step step, Type type, String detail) {

	}

	/**
	 * A change that the recipient of a request has committed. The amount is also the
	 * reply, and differs in each run, so that the result reveals the reply of a run that
	 * was rolled back.
	 */
	record Effect(String workflow, Step step, long amount) {

	}

	record State(int starts, List<Outcome> outcomes, long result) {

		static final State INITIAL = new State(0, List.of(), 0);

		List<Type> outcomesOf(Step step) {
			return this.outcomes.stream().filter((outcome) -> outcome.step() == step).map(Outcome::type).toList();
		}

	}

}
