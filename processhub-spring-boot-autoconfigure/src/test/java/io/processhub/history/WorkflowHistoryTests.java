/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.StringUtils;

import io.processhub.history.Violation.Kind;
import io.processhub.history.WorkflowHistory.Effect;
import io.processhub.history.WorkflowHistory.Outcome;
import io.processhub.history.WorkflowHistory.State;
import io.processhub.history.WorkflowHistory.Step;
import io.processhub.history.WorkflowHistory.Type;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link WorkflowHistory} finds each kind of violation, and accepts every
 * legal outcome.
 */
class WorkflowHistoryTests {

	private static final long AMOUNT = 7;

	private static final long RESULT = 3 * AMOUNT;

	private final List<Outcome> outcomes = new ArrayList<>();

	private final List<Effect> effects = new ArrayList<>();

	@BeforeEach
	void completeWorkflow() {
		set(Step.APPROVAL, "REPLY", 0);
		set(Step.RESERVATION, "REPLY", 1);
		set(Step.CHARGE, "REPLY", 1);
		set(Step.RETRIED_CHARGE, "REPLY", 1);
		set(Step.DECLINED_CHARGE, "DECLINED", 0);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			APPROVAL,        REPLY,                 0,
			APPROVAL,        TIMEOUT REPLY,         0,
			APPROVAL,        TIMEOUT,               0, OVERDUE
			APPROVAL,        REPLY TIMEOUT,         0, DUPLICATED
			APPROVAL,        TIMEOUT TIMEOUT REPLY, 0, DUPLICATED
			APPROVAL,        OTHER_FAILURE,         0, WRONG_OUTCOME
			RESERVATION,     REPLY,                 0, LOST
			RESERVATION,     REPLY,                 2, DUPLICATED
			CHARGE,          '',                    0, OVERDUE
			CHARGE,          '',                    1, OVERDUE
			CHARGE,          REPLY REPLY,           1, DUPLICATED
			CHARGE,          TIMEOUT REPLY,         1, DUPLICATED
			CHARGE,          REPLY,                 0, LOST
			CHARGE,          OTHER_FAILURE,         1, WRONG_OUTCOME
			RETRIED_CHARGE,  REPLY,                 2, DUPLICATED
			DECLINED_CHARGE, DECLINED,              1, UNEXPECTED
			DECLINED_CHARGE, DECLINED DECLINED,     0, DUPLICATED
			DECLINED_CHARGE, REPLY,                 0, WRONG_OUTCOME
			""")
	void requestMustHaveOneOutcomeAndTheMatchingEffect(Step step, String types, int effects, @Nullable Kind expected) {
		set(step, types, effects);
		assertThat(check(true, new State(1, this.outcomes, RESULT))).isEqualTo(Stream.ofNullable(expected).toList());
	}

	@Test
	void resultThatDiffersFromTheCommittedEffectsIsWrong() {
		assertThat(check(true, new State(1, this.outcomes, RESULT + 1))).containsExactly(Kind.WRONG_OUTCOME);
	}

	@Test
	void secondStartIsADuplicate() {
		assertThat(check(false, new State(2, this.outcomes, RESULT))).containsExactly(Kind.DUPLICATED);
	}

	@Test
	void onlyAnUnacknowledgedWorkflowMayBeMissing() {
		this.effects.clear();
		assertThat(check(false, State.INITIAL)).isEmpty();
		assertThat(check(true, State.INITIAL)).containsExactly(Kind.LOST);
	}

	@Test
	void unacknowledgedWorkflowThatHasEffectsOrHasStartedMustEnd() {
		assertThat(check(false, State.INITIAL)).containsOnly(Kind.OVERDUE);
		this.effects.clear();
		assertThat(check(false, new State(1, List.of(), 0))).containsOnly(Kind.OVERDUE);
	}

	private void set(Step step, String types, int effects) {
		this.outcomes.removeIf((outcome) -> outcome.step() == step);
		for (String type : StringUtils.tokenizeToStringArray(types, " ")) {
			this.outcomes.add(new Outcome(step, Type.valueOf(type), ""));
		}
		this.effects.removeIf((effect) -> effect.step() == step);
		this.effects.addAll(Collections.nCopies(effects, new Effect("workflow", step, AMOUNT)));
	}

	private List<Kind> check(boolean acknowledged, State state) {
		Operation begin = new Operation("begin", 0, 1, acknowledged ? "1" : null);
		return new WorkflowHistory(begin, state, this.effects).check().stream().map(Violation::kind).toList();
	}

}
