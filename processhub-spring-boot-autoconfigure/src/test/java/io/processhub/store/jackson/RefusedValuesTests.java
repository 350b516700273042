/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.hibernate.collection.spi.PersistentBag;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.Page;
import org.springframework.util.Assert;

import io.processhub.store.jackson.Samples.Box;
import io.processhub.store.jackson.Samples.Circle;
import io.processhub.store.jackson.Samples.Seat;
import io.processhub.store.jackson.Samples.Shape;
import io.processhub.store.jackson.Samples.Square;
import io.processhub.store.jackson.Samples.Tags;
import io.processhub.store.jackson.Samples.Ticket;
import io.processhub.value.ValueRefusedException;

import static io.processhub.store.jackson.Samples.field;
import static io.processhub.store.jackson.Samples.holding;
import static io.processhub.store.jackson.Samples.put;
import static io.processhub.store.jackson.Samples.type;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * A value that cannot be kept is refused at every write, with its path and a remedy.
 */
@ExtendWith(OutputCaptureExtension.class)
class RefusedValuesTests {

	private static final JacksonStoreCodec CODEC = new JacksonStoreCodec(List.of("io.processhub.store"), null,
			List::of);

	@ParameterizedTest
	@MethodSource
	void valueIsRefused(Type type, @Nullable Object good, Object bad, String path, String remedy) {
		for (int i = 0; i < 3; i++) {
			CODEC.write(holding(good), field(type));
		}
		for (int i = 0; i < 3; i++) {
			assertThatExceptionOfType(ValueRefusedException.class)
				.isThrownBy(() -> CODEC.write(holding(bad), field(type)))
				.satisfies((refusal) -> assertThat(refusal.getPath()).isEqualTo(path))
				.withMessageContaining(remedy);
		}
	}

	@Test
	void refusalNamesTheCulpritAmongEntriesWhoseKeysAreNotEqualToTheirCopies() {
		for (int round = 0; round < 10; round++) {
			// The order of the entries differs between the map and its copy
			Map<Object, Object> value = new ConcurrentHashMap<>();
			IntStream.range(0, 8).forEach((key) -> value.put(new int[] { key }, "a"));
			value.put(new int[] { 8 }, new TreeSet<>(Comparator.comparing(String::length)));
			assertThatExceptionOfType(ValueRefusedException.class)
				.isThrownBy(() -> CODEC.write(holding(value), field(type(Map.class, Object.class, Object.class))))
				.withMessageContaining("its comparator cannot be stored");
		}
	}

	static Stream<Arguments> valueIsRefused() {
		Tags tags = new Tags();
		tags.version = 2;
		Shadowing shadowing = new Shadowing();
		((Ticket) shadowing).cents = 5;
		Owner owner = new Owner();
		owner.pets.add(new Pet(owner));
		Checked negative = new Checked(1);
		negative.balance = -1;
		Object deep = "";
		for (int i = 0; i < 5000; i++) {
			deep = new Box<>(deep);
		}
		Ticket anonymous = new Ticket() {
		};
		Identified withoutFields = new Identified() {
		};
		Identified withField = new Identified() {

			int discount = 5;

		};
		return Stream.of(arguments(Identified.class, withoutFields, withField, "part", "named class"),
				arguments(type(List.class, Ticket.class), List.of(new Ticket()), List.of(new Ticket(), anonymous),
						"part[1]", "named class"),
				arguments(type(List.class, String.class), new Tags(), tags, "part.version", "record"),
				arguments(Shadowing.class, new Shadowing(), shadowing, "part.cents", "Rename"),
				arguments(Owner.class, new Owner(), owner, "part.pets[0].owner.pets", "return a record"),
				arguments(type(List.class, String.class), List.of(), new PersistentBag<>(), "part", "return a record"),
				arguments(Object.class, "",
						Proxy.newProxyInstance(Shape.class.getClassLoader(), new Class<?>[] { Runnable.class },
								(proxy, method, values) -> "proxy"),
						"part", "return a record"),
				arguments(Seat.class, new Seat(1, ""), new Seat(1, (Runnable) () -> {
				}), "part.label", "transient"),
				arguments(type(Map.class, String.class, Object.class), Map.of(), Map.of("dice", new SecureRandom()),
						"part[dice]", "transient"),
				arguments(Exception.class, null, new IllegalStateException(), "part", "record"),
				arguments(Random.class, new Random(), new SecureRandom(), "part", "transient"),
				arguments(type(Map.class, Seat.class, String.class), Map.of(new Seat(1, ""), ""),
						Map.of(new Seat(1, anonymous), ""), "part[*].label", "named class"),
				arguments(Shape.class, new Circle(1), new Square(1), "part", "@JsonSubTypes"),
				arguments(type(Set.class, String.class), new TreeSet<>(),
						new TreeSet<>(Comparator.comparing(String::length)), "part", "comparator"),
				arguments(type(Map.class, String.class, String.class), Map.of(),
						put(put(new IdentityHashMap<>(), "a", "b"), new String("a"), "c"), "part", "HashMap"),
				arguments(type(SortedSet.class, String.class), new TreeSet<>(),
						new TreeMap<>(Comparator.comparing(String::length)).keySet(), "part", "comparator"),
				arguments(Doubled.class, new Doubled(0), new Doubled(1), "part.cents", "only assigns"),
				arguments(Checked.class, new Checked(1), negative, "part", "only assigns"),
				arguments(Guarded.class, null, new Guarded("a", "b"), "part.lock", "constructor without parameters"),
				arguments(Object.class, "", deep, "part" + ".content".repeat(600), "flat list"));
	}

	@Test
	void constructorNeverSeesTheLiveParts() {
		Parent parent = new Parent(List.of(new Child()));
		CODEC.write(parent, Parent.class);
		CODEC.write(parent, Parent.class);
		assertThat(parent.children().get(0).parent).isSameAs(parent);
	}

	@Test
	void valueIsReadBackOnlyWhenItsClassIsFirstWritten() {
		CODEC.write(new Counted(), Counted.class);
		Counted value = new Counted();
		int before = Counted.instances.get();
		CODEC.write(value, Counted.class);
		assertThat(Counted.instances).hasValue(before);
	}

	@Test
	void sharedMutableObjectIsReportedOnce(CapturedOutput output) {
		Ticket ticket = new Ticket();
		Seat seat = new Seat(1, "");
		Twins twins = new Twins(List.of(ticket), ticket, seat, seat);
		CODEC.write(twins, Twins.class);
		Twins read = (Twins) Objects.requireNonNull(CODEC.read(CODEC.write(twins, Twins.class), Twins.class));
		assertThat(read.current()).isNotSameAs(read.all().get(0));
		assertThat(output.getAll()).containsOnlyOnce("two objects").contains("'all[]' and 'current'");
	}

	@Test
	void declaredTypesAreReportedAtTheStart(CapturedOutput output) {
		assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> CODEC.check(field(type(Box.class, Lock.class))))
			.withMessageContaining("'part.content'");
		CODEC.check(field(type(Map.class, Seat.class, Samples.Payment.class)));
		CODEC.check(field(type(Page.class, Samples.Line.class)));
		assertThat(output.getAll()).doesNotContain("cannot be stored");
		CODEC.check(type(Box.class, Thread.class));
		assertThat(output.getAll()).contains("'content' (java.lang.Thread)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "java.lang.ProcessBuilder", "[Ljava.net.Socket;", "org.springframework.util.StopWatch",
			"org.springframework.util.StopWatch module", "java.util.TreeSet org.springframework.core.OrderComparator" })
	void storedNameOfAnotherClassIsNotFollowed(String hint) {
		byte[] json = "{\"part\":[],\"@types\":{\"%s\":[\"/part\"]}}\r \n".formatted(hint)
			.getBytes(StandardCharsets.UTF_8);
		assertThatThrownBy(() -> CODEC.read(json, field(Object.class))).hasMessageContaining("allowed-packages");
	}

	@ParameterizedTest
	@ValueSource(ints = { 550, 5000 })
	void deepNestingIsRefusedWithAShortMessageThatNamesTheDepth(int levels) {
		Link chain = Stream.iterate(new Link(null), Link::new).skip(levels).findFirst().orElseThrow();
		assertThatExceptionOfType(ValueRefusedException.class).isThrownBy(() -> CODEC.write(chain, Link.class))
			.withMessageContainingAll("nested too deeply", "flat list")
			.withNoCause()
			.satisfies((ex) -> assertThat(ex.getMessage()).hasSizeLessThan(400));
	}

	record Twins(List<Ticket> all, Ticket current, Seat one, Seat other) {
	}

	record Doubled(long cents) {

		Doubled {
			cents *= 2;
		}

	}

	record Parent(List<Child> children) {

		Parent {
			for (Child child : children) {
				child.parent = this;
			}
		}

	}

	static final class Child {

		transient @Nullable Parent parent;

	}

	static final class Counted {

		static final AtomicInteger instances = new AtomicInteger();

		Object number = 1L;

		Counted() {
			instances.incrementAndGet();
		}

	}

	static final class Checked {

		int balance;

		public Checked(int balance) {
			Assert.isTrue(balance >= 0, "'balance' must not be negative");
			this.balance = balance;
		}

	}

	static final class Guarded {

		final String name;

		final transient Lock lock = new ReentrantLock();

		Guarded(String first, String last) {
			this.name = first + last;
		}

	}

	static final class Shadowing extends Ticket {

		int cents;

	}

	static class Identified {

		int id = 1;

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Identified identified && identified.id == this.id;
		}

		@Override
		public int hashCode() {
			return this.id;
		}

	}

	static final class Owner {

		final List<Pet> pets = new ArrayList<>();

	}

	record Link(@Nullable Link next) {
	}

	record Pet(Owner owner) {
	}

}
