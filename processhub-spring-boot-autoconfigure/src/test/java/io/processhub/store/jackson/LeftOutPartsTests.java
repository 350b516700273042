/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractQueue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import org.hibernate.collection.spi.PersistentBag;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

import io.processhub.store.StoreCodec;
import io.processhub.store.jackson.StoredValuesTests.Labelled;
import io.processhub.value.ValueComparison;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the parts that Jackson would leave out: each is kept, refused or reported.
 */
@ExtendWith(OutputCaptureExtension.class)
class LeftOutPartsTests {

	private final StoreCodec codec = new JacksonStoreCodec(List.of("io.processhub.store"), null, List::of);

	static Stream<Object> ignoredValues() {
		Holder holder = new Holder();
		holder.any = 5L;
		holder.viaGetter = Map.of("a", new Cat("tom", null));
		holder.viaClass = new TreeSet<>(List.of("b", "a"));
		holder.dice = new Random(1);
		Cat chain = new Cat("0", null);
		for (int i = 1; i < 40; i++) {
			chain = new Cat("" + i, chain);
		}
		return Stream.of(holder, new Holder(), chain, List.of(holder));
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("ignoredValues")
	void ignoredValueIsKeptWhateverItsDeclaredType(Object value, CapturedOutput output) {
		for (int i = 0; i < 2; i++) {
			Class<?> declared = (i == 0 || value instanceof List) ? Object.class : value.getClass();
			assertThat(ValueComparison.difference(value, copy(value, declared))).isNull();
		}
		assertThat(output).doesNotContain("is left out");
	}

	@Test
	void ignoredReferenceBackIsTransientWithOneWarning(CapturedOutput output) {
		Parent parent = new Parent();
		parent.children.add(new Child());
		parent.children.get(0).parent = parent;
		copy(parent, Parent.class);
		assertThat(copy(parent, Parent.class).children).singleElement().hasFieldOrPropertyWithValue("parent", null);
		assertThat(output.getAll()).containsOnlyOnce("'children[].parent' of").contains("refers back");
	}

	@Test
	void collectionThatTheEnclosingPropertyIgnoresIsReported(CapturedOutput output) {
		Purchase purchase = new Purchase();
		purchase.buyer.purchases.add(purchase);
		assertThat(copy(purchase, Purchase.class).buyer.purchases).isEmpty();
		assertThat(output).contains("'buyer.purchases' of", "the enclosing property ignores it");
	}

	@Test
	void ignoredValueThatLeadsBackIsTransient(CapturedOutput output) {
		Parent parent = new Parent();
		Child child = new Child();
		child.parent = parent;
		parent.children.add(child);
		assertThat(copy(child, Child.class).parent).isNull();
		assertThat(output).contains("'parent' of", "of its part 'children[0]'");
	}

	@Test
	void ignoredValueThatIsNotDataIsTransient(CapturedOutput output) {
		Holder holder = new Holder();
		holder.any = (Runnable) holder::toString;
		holder.viaGetter = Map.of("kept", 1L);
		holder.viaClass = new PersistentBag<>();
		holder.failure = new IllegalStateException();
		Holder copy = copy(holder, Holder.class);
		assertThat(Arrays.asList(copy.any, copy.viaClass, copy.failure)).containsOnlyNulls();
		assertThat(copy.viaGetter).isEqualTo(holder.viaGetter);
		assertThat(output).contains("'any' of", "'failure' of", "has not been loaded");
	}

	@Test
	void ignoredValueIsLeftOutIfADeserializerNeedsTheReleasedForm(CapturedOutput output) {
		Labelled label = new Labelled(Samples.Status.CLOSED, StoredValuesTests.Size.SMALL);
		assertThat(copy(new LabelledCat(label, new Cat("tom", new Cat("ann", null))), LabelledCat.class))
			.isEqualTo(new LabelledCat(label, new Cat("tom", null)));
		assertThat(output).contains("'cat.parent' of", "earlier release");
	}

	@Test
	void backReferenceIsReportedOnlyIfItCannotBeRestored(CapturedOutput output) {
		Order order = new Order();
		order.lines.add(new Line());
		order.lines.get(0).order = order;
		copy(order, Order.class);
		assertThat(output).doesNotContain("is left out");
		copy(order.lines.get(0), Line.class);
		assertThat(output).contains("'order' of", "does not contain it here");
	}

	@Test
	void backReferenceIsReportedIfTheParentDoesNotManageTheChild(CapturedOutput output) {
		Team team = new Team();
		for (List<Member> members : List.of(team.players, team.guests)) {
			members.add(new Member());
			members.add(new Member());
			members.forEach((member) -> member.team = team);
		}
		Team copy = copy(team, Team.class);
		assertThat(copy.players).extracting("team").containsExactly(copy, copy);
		assertThat(copy.guests).extracting("team").containsExactly(null, null);
		assertThat(output).contains("'guests[].team' of", "@JsonManagedReference").doesNotContain("'players[].team'");
	}

	@Test
	void contentBehindWriteObjectIsRefused() {
		assertThatExceptionOfType(ValueRefusedException.class).isThrownBy(() -> copy(List.of(new Bag()), Object.class))
			.withMessageContainingAll("'[0]'", "transient fields");
	}

	@Test
	void cacheBesideWriteObjectIsTransient() {
		assertThat(copy(new Cached(), Cached.class).name).isEqualTo("a");
	}

	@Test
	void queueOfALibraryIsRefused() {
		assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> copy(new Containers(new OwnQueue(), null), Containers.class))
			.withMessageContaining("'queue'");
	}

	@Test
	void mapOfALibraryIsReported(CapturedOutput output) {
		assertThat(copy(new Containers(null, new OwnMap()), Containers.class).map()).containsEntry("a", "b");
		assertThat(output).contains("'map' of", "without any rules of that class");
	}

	@ParameterizedTest
	@ValueSource(classes = { AnyResults.class, PageOfResults.class })
	void furtherFieldOfACustomListIsReported(Class<?> type, CapturedOutput output) {
		ResultPage page = new ResultPage();
		page.add("a");
		page.total = 3;
		Object value = (type == AnyResults.class) ? new AnyResults(page) : new PageOfResults(page);
		assertThat(copy(value, type)).isEqualTo(value);
		assertThat(output).contains("'results' of " + type.getName(), "only its elements are stored");
	}

	@Test
	void customListWithNothingButElementsIsNotReported(CapturedOutput output) {
		ResultPage page = new ResultPage();
		page.add("a");
		assertThat(copy(new AnyResults(page), AnyResults.class).results()).containsExactly("a");
		assertThat(output).doesNotContain("only its elements are stored");
	}

	@Test
	void refusalHasTheExceptionOfTheApplication() {
		Positive value = new Positive(1);
		value.count = -1;
		assertThatExceptionOfType(ValueRefusedException.class).isThrownBy(() -> copy(value, Positive.class))
			.withMessageContaining("The count must be positive");
	}

	@Test
	void hintFindsARenamedConstantByItsAlias() {
		String json = "{\"any\":\"OLD\",\"@types\":{\"%s OLD\":[\"/any\"]}}\r\n".formatted(Renamed.class.getName());
		assertThat(((Holder) this.codec.read(json.getBytes(StandardCharsets.UTF_8), Holder.class)).any)
			.isSameAs(Renamed.NEW);
	}

	private <T> T copy(Object value, Class<T> type) {
		return type.cast(this.codec.read(this.codec.write(value, type), type));
	}

	enum Renamed {

		@JsonAlias("OLD")
		NEW

	}

	record Cat(String name, @JsonIgnore @Nullable Cat parent) {

	}

	record Containers(@Nullable Queue<String> queue, @Nullable Map<String, String> map) {

	}

	@JsonIgnoreProperties("viaClass")
	static class Holder {

		@JsonIgnore
		@Nullable Object any;

		@Nullable Map<String, Object> viaGetter;

		@Nullable Collection<Object> viaClass;

		@JsonIgnore
		@Nullable Random dice;

		@JsonIgnore
		@Nullable Exception failure;

		@JsonIgnore
		public @Nullable Map<String, Object> getViaGetter() {
			return this.viaGetter;
		}

	}

	static class Parent {

		final List<Child> children = new ArrayList<>();

	}

	static class Child {

		@JsonIgnore
		@Nullable Parent parent;

	}

	static class Order {

		@JsonManagedReference
		List<Line> lines = new ArrayList<>();

	}

	static class Line {

		int count;

		@JsonBackReference
		@Nullable Order order;

	}

	static class Team {

		List<Member> players = new ArrayList<>();

		List<Member> guests = new ArrayList<>();

		@JsonManagedReference("team")
		public List<Member> getPlayers() {
			return this.players;
		}

	}

	static class Member {

		int number;

		@JsonBackReference("team")
		@Nullable Team team;

	}

	static class Bag implements Serializable {

		private static final long serialVersionUID = 1L;

		final transient List<String> items = new ArrayList<>(List.of("a"));

		private void writeObject(ObjectOutputStream stream) throws IOException {
			stream.writeObject(this.items);
		}

	}

	static class Cached implements Serializable {

		private static final long serialVersionUID = 1L;

		final transient List<String> cache = new ArrayList<>();

		String name = "a";

		private void writeObject(ObjectOutputStream stream) throws IOException {
			this.cache.clear();
			stream.defaultWriteObject();
		}

	}

	static class Positive {

		int count;

		public Positive(int count) {
			Assert.isTrue(count > 0, "The count must be positive");
			this.count = count;
		}

	}

	static class OwnMap extends AbstractMap<String, String> {

		@Override
		public Set<Map.Entry<String, String>> entrySet() {
			return Set.of(Map.entry("a", "b"));
		}

	}

	record AnyResults(List<String> results) {
	}

	record PageOfResults(ResultPage results) {
	}

	static class ResultPage extends AbstractList<String> {

		private final List<String> elements = new ArrayList<>();

		int total;

		@Override
		public void add(int index, String element) {
			this.elements.add(index, element);
		}

		@Override
		public String get(int index) {
			return this.elements.get(index);
		}

		@Override
		public int size() {
			return this.elements.size();
		}

	}

	static class OwnQueue extends AbstractQueue<String> {

		@Override
		public boolean offer(String element) {
			return false;
		}

		@Override
		public @Nullable String poll() {
			return null;
		}

		@Override
		public @Nullable String peek() {
			return null;
		}

		@Override
		public Iterator<String> iterator() {
			return Collections.emptyIterator();
		}

		@Override
		public int size() {
			return 0;
		}

	}

	record LabelledCat(Labelled label, Cat cat) {

	}

	static final class Purchase {

		@JsonIgnoreProperties("purchases")
		private Buyer buyer = new Buyer();

	}

	static final class Buyer {

		private List<Purchase> purchases = new ArrayList<>();

	}

}
