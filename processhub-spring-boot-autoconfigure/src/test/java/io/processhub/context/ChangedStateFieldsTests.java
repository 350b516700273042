/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.FormerNames;
import io.processhub.annotation.ProcessState;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.engine.rows.StateTranscoder;
import io.processhub.process.HandoverAware;
import io.processhub.state.EncodedState;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.StateSerializer;
import io.processhub.state.UnreadableStateException;
import io.processhub.store.StoreCodec;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for state that is saved in turn by process classes with different fields.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChangedStateFieldsTests {

	private StoreCodec codec = new JacksonStoreCodec(List.of(getClass().getPackageName()), null, List::of);

	@Test
	void unknownFieldsKeepTheirClassesAndDigits(CapturedOutput output) {
		Extended written = new Extended();
		written.any = new TreeMap<>(
				Map.of("a/\"},:\\😀", List.of(1L, new BigDecimal("1.10"), new Line("tea", Size.BIG))));
		written.side = Side.LEFT;
		String saved = resave(write(written), new Original());
		assertThat(resave(saved, new Original())).isEqualTo(saved);
		Extended read = new Extended();
		resave(saved, read);
		assertThat(read.any).isInstanceOf(TreeMap.class).isEqualTo(written.any);
		assertThat(read.side).isEqualTo(Side.LEFT);
		assertThat(output).contains("has the field 'side'", "droppedFields = \"any\"").doesNotContain("@types");
	}

	@Test
	void mapperOfTheApplicationKeepsUnknownFields() {
		this.codec = new JacksonStoreCodec(new JsonMapper());
		assertThat(resave("{ \"x\" : [1.0E2,{}],\n \"name\": \"a\" } ", new Renamed()))
			.isEqualTo("{\"name\":\"a\",\"x\":[1.0E2,{}]} ");
	}

	@Test
	void equalInstancesKeepTheirOwnUnknownFieldsAndAreReportedOnce(CapturedOutput output) {
		StateFields fields = fields(AllEqual.class);
		List<AllEqual> instances = List.of(new AllEqual(), new AllEqual(), new AllEqual());
		restore(fields, instances.get(0), read(fields, "{\"x\":1} \n"));
		restore(fields, instances.get(1), read(fields, "{\"x\":2} \n"));
		assertThat(instances).map((instance) -> write(fields, instance).strip())
			.containsExactly("{\"name\":\"\",\"x\":1}", "{\"name\":\"\",\"x\":2}", "{\"name\":\"\"}");
		assertThat(output).containsOnlyOnce("has the field 'x'");
	}

	@Test
	void copyForNodesWithoutAStoreHasTheUnknownFields() {
		StateFields fields = fields(Original.class);
		StateSerializer serializer = new StateSerializer(
				new PersistenceSettings(Durability.STORE, 1,
						new JsonStateSerializer(this.codec, fields.type(), Object.class), fields),
				HazelcastClusterCodec.create("hub", List.of(), null));
		String json = "{\"name\":\"a\",\"x\":1} \n";
		Original process = new Original();
		restore(fields, process, serializer.decode(serializer
			.toUnstored(new EncodedState(EncodedState.Encoding.JSON, 1, json.getBytes(StandardCharsets.UTF_8)))));
		assertThat(write(fields, process)).isEqualTo(json);
	}

	@Test
	void firstListedNameIsWrittenAndAllAreRead() {
		String switched = resave("{\"name\":\"a\"} \n", new Switched());
		assertThat(switched).isEqualTo("{\"title\":\"a\"} \n");
		assertThat(resave(switched, new Renamed())).isEqualTo("{\"name\":\"a\"} \n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"title\":\"b\",\"name\":\"a\"} \n", "{\"name\":\"a\",\"title\":\"b\"} \n" })
	void firstListedNameWinsAndTheOtherValueIsKept(String json) {
		assertThat(resave(json, new Renamed())).isEqualTo("{\"name\":\"a\",\"title.superseded\":\"b\"} \n");
		assertThat(resave(json, new Switched())).isEqualTo("{\"title\":\"b\",\"name.superseded\":\"a\"} \n");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void decimalThatIsReadAsAnIntegerIsReportedOnce(boolean ownMapper, CapturedOutput output) {
		this.codec = ownMapper ? new JacksonStoreCodec(new JsonMapper()) : this.codec;
		resave("{\"sum\":{\"net\":1}} \n", new WithSum());
		assertThat(output).doesNotContain("stored as a decimal");
		assertThat(resave("{\"sum\":{\"net\":1.5}} \n", new WithSum())).contains("\"net\":1,");
		resave("{\"sum\":{\"net\":2.5}} \n", new WithSum());
		resave("{\"stock\":{\"LARGE\":0.5},\"@types\":{\"java.util.TreeMap\":[\"/stock\"]}}\r \n", new WithSum());
		assertThat(output).containsOnlyOnce("$WithSum.sum.net is an integer")
			.contains("$WithSum.stock[*] is an integer");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nestedFieldsAndConstantsAreWrittenUnderTheirFormerNames(boolean ownMapper, CapturedOutput output) {
		this.codec = ownMapper ? new JacksonStoreCodec(new JsonMapper()) : this.codec;
		String former = "{\"line\":{\"item\":\"tea\",\"size\":\"LARGE\"},\"box\":{\"count\":2},\"crate\":{\"count\":3},\"stock\":{\"LARGE\":1}}";
		assertThat(resave(former + " \n", new Nested()).strip()).isEqualTo(former);
		String current = former.replace("item", "product").replace("LARGE", "BIG").replace("count", "amount");
		assertThat(resave(current + " \n", new Nested()).strip()).isEqualTo(former);
		assertThat(output).doesNotContain("which the class lacks");
	}

	@Test
	void unknownNestedPropertyIsReportedOnceUnlessItIsIgnoredOrComputed(CapturedOutput output) {
		String json = "{\"line\":{\"color\":1,\"item\":\"tea\",\"size\":null,\"weight\":2,\"retired\":3},\"box\":{\"depth\":2},\"sum\":{\"net\":1,\"gross\":2}} \n";
		resave(json, new WithSum());
		resave(json, new WithSum());
		assertThat(output).containsOnlyOnce("$Line has the property 'color'")
			.contains("'weight'", "$Box has the property 'depth'")
			.doesNotContain("retired", "gross");
	}

	@Test
	void fieldsOfAnEarlierVersionAreUpgradedWhenTheirTypeBecomesStored() {
		StateFields fields = fields(Original.class);
		Original upgraded = new Original();
		upgraded.name = "upgraded";
		ProcessType type = new ProcessType("type", RestartPolicy.PERMANENT, null, null, Original::new,
				MessageHandlers.forAll((instance, message, context) -> null))
			.withPersistence(new PersistenceSettings(Durability.STORE, 2,
					new JsonStateSerializer(this.codec, fields.type(), Object.class, (stored) -> upgraded), fields));
		PayloadCodec wire = HazelcastClusterCodec.create("hub", List.of(), null);
		EncodedState earlier = new EncodedState(EncodedState.Encoding.UNSTORED_JSON, 1,
				"{\"x\":1} \n".getBytes(StandardCharsets.UTF_8));
		Snapshot stored = Objects.requireNonNull(
				new StateTranscoder(wire).unstored(type, SnapshotFormat.write(Snapshot.of(earlier, Reminders.NONE))));
		Original process = new Original();
		restore(fields, process, type.serializer(wire).decode(Objects.requireNonNull(stored.state())));
		assertThat(process.name).isEqualTo("upgraded");
		byte[] handedOver = SnapshotFormat.write(Snapshot
			.of(new EncodedState(EncodedState.Encoding.BINARY, 1, wire.encode(new Sum(1))), Reminders.NONE));
		assertThatExceptionOfType(UnreadableStateException.class)
			.isThrownBy(() -> new StateTranscoder(wire).unstored(type, handedOver))
			.withMessageContaining("separate deployments");
	}

	@Test
	void conflictingNamesAreRefusedAtStartup() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> fields(Reused.class))
			.withMessageContaining("shares the name 'name'");
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> fields(Renamed.class, "name"))
			.withMessageContaining("which 'droppedFields' lists");
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> fields(HandoverAware.class, "name"))
			.withMessageContaining("has no @ProcessState fields");
	}

	private String resave(String json, Object process) {
		StateFields fields = fields(process.getClass());
		restore(fields, process, read(fields, json));
		return write(fields, process);
	}

	private @Nullable Object read(StateFields fields, String json) {
		return this.codec.read(json.getBytes(StandardCharsets.UTF_8), fields.type());
	}

	private String write(Object process) {
		return write(fields(process.getClass()), process);
	}

	private String write(StateFields fields, Object process) {
		return new String(this.codec.write(Objects.requireNonNull(fields.of(process).handoverState()), fields.type()),
				StandardCharsets.UTF_8);
	}

	@SuppressWarnings("unchecked")
	private static void restore(StateFields fields, Object process, @Nullable Object state) {
		((HandoverAware<Object>) fields.of(process)).restoreState(Objects.requireNonNull(state));
	}

	private static StateFields fields(Class<?> type, String... dropped) {
		return Objects.requireNonNull(StateFields.of(type, "process", "hub", dropped));
	}

	static class Original {

		@ProcessState
		String name = "";

	}

	static class Extended extends Original {

		@ProcessState
		Object any = "";

		@ProcessState
		Side side = Side.RIGHT;

	}

	static class AllEqual extends Original {

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof AllEqual;
		}

		@Override
		public int hashCode() {
			return 0;
		}

	}

	static class Renamed {

		@ProcessState
		@FormerNames("name")
		String title = "";

	}

	static class Switched {

		@ProcessState
		@FormerNames({ "title", "name" })
		String title = "";

	}

	static class Reused extends Renamed {

		@ProcessState
		String name = "";

	}

	static class Nested {

		@ProcessState
		Line line = new Line("", Size.BIG);

		@ProcessState
		Box box = new Box();

		@ProcessState
		Crate crate = new Crate(0);

		@ProcessState
		Map<Size, Integer> stock = Map.of();

	}

	static class WithSum extends Nested {

		@ProcessState
		Sum sum = new Sum(0);

	}

	@JsonIgnoreProperties("retired")
	record Line(@FormerNames("item") String product, Size size) {
	}

	record Sum(int net) {
		@JsonProperty
		int gross() {
			return 2 * this.net;
		}
	}

	static class Box {

		@FormerNames("count")
		int amount;

	}

	static class Crate {

		@FormerNames("count")
		private final int amount;

		@JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
		Crate(int amount) {
			this.amount = amount;
		}

	}

	enum Size {

		@FormerNames("LARGE")
		BIG

	}

	/**
	 * The label of each constant is the name of the other.
	 */
	enum Side {

		LEFT, RIGHT;

		@Override
		public String toString() {
			return (this == LEFT) ? "RIGHT" : "LEFT";
		}

	}

}
