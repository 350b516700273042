/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.Assert;

import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessStart;
import io.processhub.process.When;
import io.processhub.supervisor.definition.ProcessType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the reminders that {@code started} sets, when a release changes that method.
 */
@ParameterizedClass
@EnumSource(names = { "STORE", "CLUSTER" })
class DeclaredRemindersTests {

	private static final When HOURLY = When.every(Duration.ofHours(1));

	private static final Consumer<ProcessContext> NIGHTLY = (context) -> context.remind("nightly", HOURLY, "add");

	private static final Consumer<ProcessContext> RENAMED = (context) -> context.remind("invoices", HOURLY, "add");

	private static final Consumer<ProcessContext> NOTHING = (context) -> {
	};

	private final TestCluster cluster = new TestCluster();

	private @Nullable Member member;

	private int releases;

	DeclaredRemindersTests(Durability durability) {
		this.cluster.durability = durability;
	}

	@Test
	void renamedReminderEndsAfterTheFirstStartAndAfterARollback() {
		assertThat(deploy(NIGHTLY)).containsExactly("nightly");
		assertThat(deploy(RENAMED)).containsExactly("invoices");
		assertThat(deploy(NIGHTLY)).containsExactly("nightly");
	}

	@Test
	void renewedReminderEndsWhenAStartLeavesItOut() {
		deploy(NIGHTLY);
		deploy(NIGHTLY);
		assertThat(deploy(NOTHING)).isEmpty();
	}

	@Test
	void endedReminderDoesNotReturnAfterAFailover() {
		deploy(NIGHTLY);
		deploy(NIGHTLY);
		deploy(NOTHING);
		Member lost = Objects.requireNonNull(this.member);
		this.cluster.instances = (member) -> () -> new Job((context) -> assertThat(context.reminders()).isEmpty());
		this.member = this.cluster.begin("survivor");
		this.cluster.await(this.member.engine.start());
		this.cluster.kill(lost);
		assertThat(call("names")).isEqualTo(List.of());
	}

	@Test
	void reminderOfARolledBackReleaseEndsIfItsHandlerIsGone() {
		deploy(NOTHING);
		assertThat(deploy(NIGHTLY)).containsExactly("nightly");
		removeHandler();
		assertThat(deploy(NOTHING)).isEmpty();
	}

	@Test
	void reminderOfTheFirstStartSurvives() {
		Consumer<ProcessContext> atFirstStart = (context) -> {
			if (context.startCause() == ProcessStart.CREATED) {
				NIGHTLY.accept(context);
			}
		};
		deploy(atFirstStart);
		deploy(atFirstStart);
		assertThat(deploy((context) -> context.remind("report", HOURLY, "get"))).containsExactly("nightly", "report");
		removeHandler();
		assertThat(deploy(NOTHING)).contains("nightly");
	}

	@Test
	void reminderThatIsSetOnlyIfItIsMissingSurvives() {
		Consumer<ProcessContext> ifMissing = (context) -> {
			if (!context.reminders().containsKey("nightly")) {
				NIGHTLY.accept(context);
			}
		};
		deploy(NOTHING);
		deploy(ifMissing);
		assertThat(deploy(ifMissing)).containsExactly("nightly");
	}

	@Test
	void reminderThatAHandlerHasSetLastSurvives() {
		deploy(NIGHTLY);
		deploy(NIGHTLY);
		call(Map.of("nightly", HOURLY));
		assertThat(deploy(RENAMED)).containsExactly("invoices", "nightly");
	}

	@Test
	void oneTimeReminderSurvives() {
		Consumer<ProcessContext> deadline = (context) -> context.remind("deadline", Duration.ofDays(1), "add");
		deploy(deadline);
		deploy(deadline);
		assertThat(deploy(RENAMED)).containsExactly("deadline", "invoices");
	}

	@ParameterizedTest
	@ValueSource(strings = { "often", "renamed" })
	void renewedOrRenamedReminderKeepsFiringOnTime(String name) {
		Consumer<ProcessContext> often = (context) -> context.remind("often", When.every(Duration.ofSeconds(30)),
				"add");
		deploy(often);
		this.cluster.advance(Duration.ofSeconds(20));
		deploy((context) -> context.remind(name, When.every(Duration.ofSeconds(30)), "add"));
		this.cluster.advance(Duration.ofSeconds(45));
		assertThat(call("get")).isEqualTo(2L);
	}

	private void removeHandler() {
		this.cluster.typeChange = (type) -> new ProcessType(type.name(), RestartPolicy.PERMANENT, null, null,
				type.factory(), (id, message) -> {
					Assert.isTrue(!"add".equals(message), "There is no handler");
					return type.handlers().find(id, message);
				})
			.withPersistence(type.states());
	}

	/**
	 * Replace the node with one whose job has the given {@code started} method.
	 * @return the names of the reminders on the new node
	 */
	private List<String> deploy(Consumer<ProcessContext> started) {
		this.cluster.instances = (member) -> () -> new Job(started);
		Member previous = this.member;
		this.member = this.cluster.join("m" + ++this.releases);
		if (previous == null) {
			this.cluster.await(this.member.hub.start(ProcessSpec.of("job", TestCluster.TYPE))).orThrow();
		}
		else {
			this.cluster.leave(previous);
		}
		return ((List<?>) call("names")).stream().map(String::valueOf).toList();
	}

	private Object call(Object message) {
		return this.cluster.<Object>await(Objects.requireNonNull(this.member).hub.call("job", message));
	}

	private final class Job extends Counter {

		private final Consumer<ProcessContext> started;

		private @Nullable ProcessContext context;

		Job(Consumer<ProcessContext> started) {
			super(DeclaredRemindersTests.this.cluster);
			this.started = started;
		}

		@Override
		public void started(ProcessContext context) {
			super.started(context);
			this.context = context;
			this.started.accept(context);
		}

		@Override
		Object handle(Object message) {
			return "names".equals(message) ? List.copyOf(Objects.requireNonNull(this.context).reminders().keySet())
					: super.handle(message);
		}

	}

}
