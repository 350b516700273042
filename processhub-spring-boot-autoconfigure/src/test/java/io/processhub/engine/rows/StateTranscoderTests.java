/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.directory.StoredSpec;
import io.processhub.process.When;
import io.processhub.state.EncodedState;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.Reminder;
import io.processhub.state.ReminderMessage;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.StateSerializer;
import io.processhub.state.UnreadableStateException;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.TestCodec;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link StateTranscoder}.
 */
class StateTranscoderTests {

	private static final Score STATE = new Score(List.of("ann", "bob"), 7);

	private final TestCodec codec = new TestCodec();

	private final StateTranscoder states = new StateTranscoder(this.codec);

	private final ProcessType plain = new ProcessType("score", RestartPolicy.PERMANENT, null, null, Object::new,
			MessageHandlers.forAll((instance, message, context) -> null));

	private final ProcessType released = this.plain.withDurability(Durability.PERIODIC);

	private final ProcessType stored = this.plain.withDurability(Durability.STORE)
		.withJsonSerializer(new JsonStateSerializer(new JacksonStoreCodec(), Score.class, Object.class));

	private final ProcessType unstored = this.stored.withDurability(Durability.PERIODIC);

	@Test
	void stateOfTheStoreIsReadWithoutOne() {
		byte[] shared = this.states.share(this.stored, left(this.stored, STATE));
		assertThat(read(this.released, shared)).isEqualTo(STATE);
		assertThat(SnapshotFormat.read(shared).reminders().byName()).hasSize(1)
			.allSatisfy(
					(name, reminder) -> assertThat(this.released.readMessage(reminder, this.codec)).isEqualTo("wake"));
		assertThat(this.states.unstored(this.stored, shared)).as("newer than the store").isNull();
	}

	@Test
	void stateWithoutCallsIsReadWithoutAStore() {
		byte[] json = new JacksonStoreCodec().write(STATE, Score.class);
		byte[] shared = this.states.share(this.stored, json);
		assertThat(read(this.released, shared)).isEqualTo(STATE);
		assertThat(SnapshotFormat.read(shared).isStateOnly()).isTrue();
		assertThat(read(this.unstored, json)).as("as the release leaves it").isEqualTo(STATE);
	}

	@Test
	void stateOfANodeWithoutAStoreIsStored() {
		Snapshot saved = this.states.unstored(this.stored, left(this.released, STATE));
		assertThat(saved).isNotNull();
		assertThat(new JacksonStoreCodec().read(saved.state().bytes(), Score.class)).isEqualTo(STATE);
		assertThat(saved.reminders().byName()).hasSize(1)
			.allSatisfy((name, reminder) -> assertThat(new String(reminder.message(), StandardCharsets.UTF_8))
				.isEqualToIgnoringWhitespace("\"wake\""));
	}

	@Test
	void stateThatCannotBeStoredIsLeftToOthers() {
		assertThatExceptionOfType(UnreadableStateException.class)
			.isThrownBy(() -> this.states.unstored(this.stored, left(this.released, TestCodec.UNDECODABLE)));
	}

	@Test
	void failedReminderThatIsUnreadableIsKeptAsItIs() {
		ManualTime time = new ManualTime();
		Reminder failed = Reminder
			.of(When.in(Duration.ZERO), time, new ReminderMessage(null, this.codec.encode(TestCodec.UNDECODABLE)))
			.afterFailure(time, "Renamed");
		Snapshot saved = this.states.unstored(this.stored,
				SnapshotFormat.write(Snapshot.of(null, Reminders.NONE.with("alarm", failed))));
		assertThat(saved.reminders().get("alarm").message()).isEqualTo(failed.message());
	}

	@Test
	void argumentIsStoredAsJson() {
		StoredSpec spec = new StoredSpec("a", "score", this.codec.encode("first"), RestartPolicy.PERMANENT, 0, null,
				Map.of());
		assertThat(this.states.stored(this.stored, spec).argument()).asString(StandardCharsets.UTF_8)
			.isEqualToIgnoringWhitespace("\"first\"");
	}

	/**
	 * Return what a process hands over that has a reminder.
	 */
	private byte @Nullable [] left(ProcessType type, Object state) {
		StateSerializer serializer = type.serializer(this.codec);
		Reminder reminder = Reminder.of(When.in(Duration.ofMinutes(1)), new ManualTime(),
				serializer.encodeReminderMessage("wake"));
		return SnapshotFormat.write(Snapshot.of(serializer.encode(state), Reminders.NONE.with("alarm", reminder)));
	}

	private @Nullable Object read(ProcessType type, byte @Nullable [] handover) {
		EncodedState state = SnapshotFormat.read(handover).state();
		return (state != null) ? type.serializer(this.codec).decode(state) : null;
	}

	record Score(List<String> players, int points) {
	}

}
