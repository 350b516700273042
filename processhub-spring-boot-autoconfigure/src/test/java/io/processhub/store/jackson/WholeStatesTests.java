/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * States are stored whole, whatever annotations of Jackson say about web pages.
 */
class WholeStatesTests {

	private static final Instant NOON = Instant.parse("2026-12-24T12:34:56.789Z");

	private final JacksonStoreCodec codec = new JacksonStoreCodec();

	@ParameterizedTest
	@MethodSource
	void partsForTheWebAreKept(Object state) {
		assertThat(again(state)).usingRecursiveComparison().isEqualTo(state);
	}

	static Stream<Object> partsForTheWebAreKept() {
		return Stream.of(new Hidden("a", "b", 3, List.of(), "e", Map.of("f", new Secret("g"))),
				new Formatted(NOON, Date.from(NOON), LocalDateTime.of(2026, 12, 24, 12, 34, 56), Level.HIGH, 1.25),
				new Masked("4111", "{", List.of("4112")), new Shown("4111", 3), new HiddenByName("a", "b"),
				new ShownByName("a", "b"), new Page("a", "b"), new Bean("a", 5), new Payment("4111", "a"));
	}

	@Test
	void whatCannotBeStoredStaysHidden() {
		Order order = new Order();
		order.note = "urgent";
		order.items.add(new Item(order, "tea"));
		Order read = (Order) again(order);
		assertThat(read.note).isEqualTo("urgent");
		assertThat(read.items).extracting((item) -> item.name).containsExactly("tea");
		assertThat(read.items.get(0).order).isNull();
		assertThat(read.lock).isNotNull();
		assertThat(read.clock).isNotNull();
		assertThat(read.printer.address()).isEqualTo("ab");
	}

	@Test
	void referenceBackMayBeHiddenByTheFieldThatLeadsToIt() {
		Team team = new Team();
		team.members.add(new Member("ann", team));
		assertThat(((Team) again(team)).members).containsExactly(new Member("ann", null));
	}

	@Test
	void namesAndFormsOfValuesCount() {
		assertThat(new String(this.codec.write(new Named("a", new Price(3)), Named.class), StandardCharsets.UTF_8))
			.isEqualTo("{\"label\":\"a\",\"price\":3}\n");
		assertThat(read("{\"title\":\"a\",\"price\":3}", Named.class)).isEqualTo(new Named("a", new Price(3)));
	}

	/**
	 * The JSON is what the first version with a store has written.
	 */
	@Test
	void whatWasStoredWithTheAnnotationsOpens() {
		Object visit = Objects.requireNonNull(read("""
				{"day":"20261224","at":"2026-12-24T21:34:56Z","due":"24.12.2026","level":1,"place":[1,2]}""",
				Visit.class));
		assertThat(visit).isEqualTo(new Visit(Date.from(Instant.parse("2026-12-23T15:00:00Z")),
				Date.from(Instant.parse("2026-12-24T12:34:56Z")), LocalDate.of(2026, 12, 24), Level.HIGH,
				new Place(1, 2), null));
		assertThat(again(visit)).isEqualTo(visit);
	}

	private Object again(Object state) {
		byte[] json = this.codec.write(state, state.getClass());
		Object read = new JacksonStoreCodec().read(json, state.getClass());
		return Objects.requireNonNull(read);
	}

	private @Nullable Object read(String json, Class<?> type) {
		return this.codec.read(json.getBytes(StandardCharsets.UTF_8), type);
	}

	record Hidden(@JsonIgnore String ignored, @JsonProperty(access = Access.WRITE_ONLY) String password,
			@JsonProperty(access = Access.READ_ONLY) long id, @JsonInclude(Include.NON_EMPTY) List<String> tags,
			@JsonView(String.class) String view, @JsonIgnore Map<String, Secret> secrets) {
	}

	@JsonIgnoreType
	record Secret(String text) {
	}

	record Formatted(@JsonFormat(pattern = "yyyy-MM-dd", timezone = "Asia/Tokyo") Instant seen,
			@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm", timezone = "Asia/Tokyo") Date changed,
			@JsonFormat(pattern = "dd.MM.yyyy HH:mm") LocalDateTime due, Level level,
			@JsonFormat(shape = Shape.NUMBER_INT) double ratio) {
	}

	@JsonFormat(shape = Shape.OBJECT)
	enum Level {

		LOW, HIGH

	}

	record Visit(@JsonFormat(pattern = "yyyyMMdd", timezone = "Asia/Tokyo") Date day,
			@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ss'Z'", timezone = "Asia/Tokyo") Date at,
			@JsonFormat(pattern = "dd.MM.yyyy") LocalDate due, @JsonFormat(shape = Shape.NUMBER_INT) Level level,
			Place place, @JsonIgnore @Nullable String note) {
	}

	@JsonFormat(shape = Shape.ARRAY)
	record Place(int row, int seat) {
	}

	record Masked(@JsonSerialize(using = Asterisks.class) String card, @JsonRawValue String html,
			@JsonSerialize(contentUsing = Asterisks.class) List<String> cards) {
	}

	record Shown(@JsonIgnore String card, @JsonProperty(access = Access.WRITE_ONLY) int pin) {

		@JsonProperty("card")
		String masked() {
			return "****" + this.card.substring(3);
		}

		@JsonProperty
		int getPin() {
			return 0;
		}

	}

	/**
	 * Masks one property, and converts another in both directions.
	 */
	static final class Payment {

		private String card = "";

		private String note = "";

		Payment() {
		}

		Payment(String card, String note) {
			this.card = card;
			this.note = note;
		}

		@JsonProperty
		String getCard() {
			return "****";
		}

		@JsonProperty("note")
		String prefixedNote() {
			return "#" + this.note;
		}

		@JsonProperty
		void setNote(String note) {
			this.note = note.substring(1);
		}

	}

	static final class Asterisks extends ValueSerializer<String> {

		@Override
		public void serialize(String value, JsonGenerator generator, SerializationContext context) {
			generator.writeString("****");
		}

	}

	@JsonIgnoreProperties("secret")
	record HiddenByName(String name, String secret) {
	}

	@JsonIncludeProperties("name")
	record ShownByName(String name, String secret) {
	}

	@JsonAutoDetect(fieldVisibility = Visibility.NONE, getterVisibility = Visibility.ANY)
	static final class Page {

		private @Nullable String title;

		private @Nullable String draft;

		Page() {
		}

		Page(String title, String draft) {
			this.title = title;
			this.draft = draft;
		}

		public String getTitle() {
			return "The " + this.title + this.draft;
		}

	}

	static final class Bean {

		private @Nullable String name;

		private int size;

		Bean() {
		}

		Bean(String name, int size) {
			this.name = name;
			this.size = size;
		}

		@JsonIgnore
		public @Nullable String getName() {
			return this.name;
		}

		@JsonIgnore
		public void setSize(int size) {
			this.size = size;
		}

	}

	static final class Order {

		private final List<Item> items = new ArrayList<>();

		@JsonIgnore
		private final Lock lock = new ReentrantLock();

		@JsonIgnore
		private final Clock clock = Clock.systemUTC();

		@JsonIgnore
		private final Printer printer = new Printer("a", "b");

		@JsonIgnore
		private @Nullable String note;

	}

	static final class Team {

		@JsonIgnoreProperties("team")
		private final List<Member> members = new ArrayList<>();

	}

	record Member(String name, @Nullable Team team) {
	}

	static final class Printer {

		private final String address;

		Printer(String host, String path) {
			this.address = host + path;
		}

		Printer(String address) {
			this.address = address;
		}

		String address() {
			return this.address;
		}

	}

	static final class Item {

		@JsonIgnore
		private @Nullable Order order;

		private @Nullable String name;

		Item() {
		}

		Item(Order order, String name) {
			this.order = order;
			this.name = name;
		}

	}

	record Named(@JsonProperty("label") @JsonAlias("title") String name, Price price) {
	}

	record Price(@JsonValue int cents) {

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		Price {
		}

	}

}
