/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.stereotype.Service;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.HandoverAware;
import io.processhub.store.NamedValues;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for processes whose state is in {@link ProcessState} fields.
 */
@ProcessHubTest(properties = "processhub.store.type=jdbc")
@ContextConfiguration(classes = StateFieldsTests.Application.class)
class StateFieldsTests {

	private static final UUID ID = UUID.fromString("00000000-0000-0000-0000-000000000007");

	private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@ParameterizedTest
	@ValueSource(strings = { "auto-cart", "cluster-cart", "store-cart", "proxied-cart" })
	void nextInstanceHasTheFields(String type) {
		Cart cart = this.hub.client(Cart.class, ProcessSpec.of("c", type));
		cart.add(ID, new Item("book", new BigDecimal("1.10"), TIME));
		cart.note("first");
		this.tester.startNode("second");
		this.hub.move("c", "second").join();
		assertThat(cart.items()).containsExactly(Map.entry(ID, new Item("book", new BigDecimal("1.10"), TIME)));
		assertThat(cart.notes()).isEqualTo("[first] at 2 for nobody");
		cart.note(null);
		assertThatIllegalStateException().isThrownBy(cart::crash);
		this.hub.send("c", "crash");
		assertThat(cart.notes()).isEqualTo("[first, null] at 3 for nobody");
	}

	@Test
	void stateIsAnObjectOfTheFieldsByName() {
		StateFields fields = StateFields.of(AutoCart.class, "cart", "hub");
		assertThat(fields).isNotNull();
		NamedValues type = fields.type();
		JacksonStoreCodec codec = new JacksonStoreCodec();
		AutoCart cart = new AutoCart();
		cart.note("a");
		byte[] json = codec.write(Map.copyOf(Map.of("notes", List.of("a"), "count", 1)), type);
		assertThat(new String(json, StandardCharsets.UTF_8)).contains("\"notes\":[\"a\"]", "\"count\":1");
		AutoCart next = new AutoCart();
		restore(fields.of(next),
				codec.read("{\"count\":5,\"notes\":null,\"gone\":{\"a\":[1]}}".getBytes(StandardCharsets.UTF_8), type));
		assertThat(next.notes()).isEqualTo("[] at 5 for nobody");
		restore(fields.of(next), new Earlier(7, "anna"));
		assertThat(next.notes()).isEqualTo("[] at 7 for anna");
		assertThatIllegalStateException().isThrownBy(() -> codec.read("5".getBytes(StandardCharsets.UTF_8), type))
			.withMessageContaining("named values");
	}

	@Test
	void finalFieldOfABoundedClassKeepsMoreElementsThanItsDefaultCapacity() {
		StateFields fields = StateFields.of(Feed.class, "feed", "hub");
		assertThat(fields).isNotNull();
		JacksonStoreCodec codec = new JacksonStoreCodec(List.of("io.processhub.context"), getClass().getClassLoader(),
				List::of);
		Feed feed = new Feed();
		for (int i = 0; i < 10; i++) {
			feed.posts.add("post " + i);
			feed.thread.replies.add("reply " + i);
			Feed next = new Feed();
			byte[] json = codec.write(Objects.requireNonNull(fields.of(feed).handoverState()), fields.type());
			restore(fields.of(next), codec.read(json, fields.type()));
			assertThat(next.posts).containsExactlyElementsOf(feed.posts);
			assertThat(next.thread.replies).containsExactlyElementsOf(feed.thread.replies);
		}
	}

	@Test
	void finalFieldOfABoundedClassNeedsNoHintWithinItsDefaultCapacity() {
		StateFields fields = StateFields.of(Feed.class, "feed", "hub");
		assertThat(fields).isNotNull();
		Feed feed = new Feed();
		feed.posts.add("post");
		byte[] json = new JacksonStoreCodec(List.of("io.processhub.context"), getClass().getClassLoader(), List::of)
			.write(Objects.requireNonNull(fields.of(feed).handoverState()), fields.type());
		assertThat(new String(json, StandardCharsets.UTF_8)).contains("post").doesNotContain("fill");
	}

	@Test
	void fieldTakesTheValueOfItsEarlierName() {
		StateFields fields = StateFields.of(Renamed.class, "renamed", "hub");
		assertThat(fields).isNotNull();
		Renamed renamed = new Renamed();
		restore(fields.of(renamed),
				new JacksonStoreCodec().read("{\"name\":\"a\"}".getBytes(StandardCharsets.UTF_8), fields.type()));
		assertThat(renamed.title).isEqualTo("a");
		restore(fields.of(renamed), new Named("b"));
		assertThat(renamed.title).isEqualTo("b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"old\":{\"name\":\"a\",\"price\":1}}",
			"{\"items\":{\"old\":{\"name\":\"a\",\"price\":1}}}" })
	void onlyFieldTakesTheStateFromBeforeThereWasOne(String json) {
		StateFields fields = StateFields.of(OnlyField.class, "only", "hub");
		assertThat(fields).isNotNull();
		JacksonStoreCodec codec = new JacksonStoreCodec();
		OnlyField only = new OnlyField();
		restore(fields.of(only), codec.read(json.getBytes(StandardCharsets.UTF_8), fields.type()));
		assertThat(only.items).hasToString("{old=Item[name=a, price=1, since=null]}");
		restore(fields.of(only), Map.of("other", new Item("b", BigDecimal.ONE, TIME)));
		assertThat(only.items).containsOnlyKeys("other");
		byte[] written = codec.write(Map.of("items", Map.of()), fields.type());
		restore(fields.of(only), codec.read(written, fields.type()));
		assertThat(only.items).isEmpty();
	}

	@Test
	void fieldThatTheStateLacksKeepsItsValueEvenIfItIsTheOnlyOne() {
		StateFields fields = StateFields.of(OnlyField.class, "only", "hub");
		StateFields renamed = StateFields.of(Renamed.class, "renamed", "hub");
		assertThat(fields).isNotNull();
		assertThat(renamed).isNotNull();
		JacksonStoreCodec codec = new JacksonStoreCodec();
		byte[] other = codec.write(Map.of("title", "a"), renamed.type());
		OnlyField only = new OnlyField();
		only.items.put("mine", new Item("b", BigDecimal.ONE, TIME));
		restore(fields.of(only), codec.read(other, fields.type()));
		assertThat(only.items).containsOnlyKeys("mine");
	}

	@Test
	void upgradeGivesTheFieldsOfAnObject() {
		StateFields fields = StateFields.of(Renamed.class, "renamed", "hub");
		assertThat(fields).isNotNull();
		Renamed upgraded = new Renamed();
		upgraded.title = "c";
		Renamed renamed = new Renamed();
		restore(fields.of(renamed), upgraded);
		assertThat(renamed.title).isEqualTo("c");
	}

	@ParameterizedTest
	@CsvSource({ "UnreadableField, value, java.lang.Runnable", "UnreadableElements, value, java.lang.Runnable",
			"UnreadablePart, value.figure, java.util.function.Supplier",
			"UnreadableKey, value.figure, java.util.function.Supplier" })
	void fieldThatCannotBeReadBackIsNamed(String name, String path, String what) throws ClassNotFoundException {
		Class<?> type = Class.forName(StateFieldsTests.class.getName() + "$" + name);
		StateFields fields = StateFields.of(type, "broken", "hub");
		assertThat(fields).isNotNull();
		assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> new JacksonStoreCodec().check(fields.type()))
			.withMessageStartingWith("'%s' (%s) is refused".formatted(path, what));
	}

	@Test
	void sortedContainersKeepTheirOrder() {
		StateFields fields = Objects.requireNonNull(StateFields.of(SortedFields.class, "sorted", "hub"));
		SortedFields before = new SortedFields();
		fields.check(before);
		before.add(3);
		before.add(1);
		JacksonStoreCodec codec = new JacksonStoreCodec();
		byte[] json = codec.write(Objects.requireNonNull(fields.of(before).handoverState()), fields.type());
		SortedFields after = new SortedFields();
		restore(fields.of(after), codec.read(json, fields.type()));
		after.add(2);
		assertThat(after.scores.keySet()).containsExactly(1, 2, 3);
		assertThat(after.bids.keySet()).containsExactly(3, 2, 1);
		assertThat(after.names).extracting(Named::name).containsExactly("1", "2", "3");
		assertThat(Stream.generate(after.jobs::poll).limit(3)).extracting(Named::name).containsExactly("1", "2", "3");
		assertThat(after.recent.keySet()).containsExactly(1, 2);
		before.names = new TreeSet<>((one, other) -> 0);
		assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> codec.write(Objects.requireNonNull(fields.of(before).handoverState()), fields.type()))
			.withMessageContaining("'names'");
	}

	@Test
	void replacedSetIsRefusedIfTheInitialComparatorWouldDropElements() {
		StateFields fields = Objects.requireNonNull(StateFields.of(SortedFields.class, "sorted", "hub"));
		SortedFields instance = new SortedFields();
		instance.names = new TreeSet<>(Comparator.comparing((named) -> named.name().length()));
		fields.check(instance);
		Runnable save = () -> new JacksonStoreCodec().write(Objects.requireNonNull(fields.of(instance).handoverState()),
				fields.type());
		instance.names = new TreeSet<>(Comparator.comparing(Named::name));
		instance.add(1);
		instance.add(10);
		save.run();
		instance.add(2);
		assertThatExceptionOfType(ValueRefusedException.class).isThrownBy(save::run).withMessageContaining("'names'");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void restoreIntoASmallerCacheWarnsOnce(CapturedOutput output) {
		StateFields fields = Objects.requireNonNull(StateFields.of(SortedFields.class, "sorted", "hub"));
		SortedFields before = new SortedFields();
		fields.check(before);
		before.recent = SortedFields.cache(10);
		JacksonStoreCodec codec = new JacksonStoreCodec();
		for (int size = 1; size <= 4; size++) {
			before.add(size);
			byte[] json = codec.write(Objects.requireNonNull(fields.of(before).handoverState()), fields.type());
			restore(fields.of(new SortedFields()), codec.read(json, fields.type()));
		}
		assertThat(output).containsOnlyOnce("has kept only").contains("field 'recent'", "only 2 of 3 saved elements");
	}

	@Test
	void collectionThatCannotBeFilledIsNamed() {
		StateFields fields = StateFields.of(ImmutableField.class, "immutable", "hub");
		assertThat(fields).isNotNull();
		assertThatIllegalStateException().isThrownBy(() -> fields.check(new ImmutableField()))
			.withMessageContaining("'names'")
			.withMessageContaining("new ArrayList");
		fields.check(new ImmutableField(new ArrayList<>()));
	}

	@Test
	void fieldThatCanBeReadBackIsNotRefused() {
		StateFields fields = StateFields.of(ReadableFields.class, "readable", "hub");
		assertThat(fields).isNotNull();
		new JacksonStoreCodec().check(fields.type());
	}

	@SuppressWarnings("unchecked")
	private static void restore(HandoverAware<?> target, @Nullable Object state) {
		((HandoverAware<@Nullable Object>) target).restoreState(state);
	}

	@ParameterizedTest
	@ValueSource(classes = { StaticField.class, TransientField.class, FinalField.class, InjectedField.class,
			SameName.class, HandsOver.class })
	void fieldThatCannotBeStateIsAnErrorAtTheStart(Class<?> type) {
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> StateFields.of(type, "broken", "hub"))
			.withMessageContaining("'value'")
			.withMessageContaining("'broken'")
			.withMessageContaining(StateFieldsTests.class.getName());
	}

	@Test
	void beanFromTheConstructorIsNotState() {
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> StateFields.of(BeanField.class, "broken", "hub"))
			.withMessageContaining("is injected")
			.withMessageContaining("Remove @ProcessState");
	}

	record Item(String name, BigDecimal price, Instant since) {

	}

	record Earlier(int count, String owner) {

	}

	interface Cart {

		void add(UUID id, Item item);

		void note(@Nullable String text);

		Map<UUID, Item> items();

		String notes();

		void crash();

	}

	abstract static class Base implements Cart {

		@ProcessState
		private int count;

		@Override
		public void add(UUID id, Item item) {
			this.count++;
		}

		@Override
		public void note(@Nullable String text) {
			this.count++;
		}

		@Override
		public void crash() {
			throw new IllegalStateException("Told to");
		}

		@OnMessage
		void crash(String how) {
			throw new IllegalStateException(how);
		}

		final int count() {
			return this.count;
		}

	}

	@HubProcess("auto-cart")
	static class AutoCart extends Base {

		@ProcessState
		private final Map<UUID, Item> items = new LinkedHashMap<>();

		@ProcessState
		private final List<@Nullable String> notes = new ArrayList<>();

		@ProcessState
		private String owner = "nobody";

		@Override
		public void add(UUID id, Item item) {
			super.add(id, item);
			this.items.put(id, item);
		}

		@Override
		public void note(@Nullable String text) {
			super.note(text);
			this.notes.add(text);
		}

		@Override
		public Map<UUID, Item> items() {
			return new LinkedHashMap<>(this.items);
		}

		@Override
		public String notes() {
			return this.notes + " at " + count() + " for " + this.owner;
		}

	}

	@HubProcess(value = "cluster-cart", durable = Durability.CLUSTER)
	static class ClusterCart extends AutoCart {

	}

	@HubProcess(value = "store-cart", durable = Durability.STORE)
	static class StoreCart extends AutoCart {

	}

	@HubProcess("proxied-cart")
	static class ProxiedCart extends AutoCart {

	}

	record Named(String name) {

	}

	static class Renamed {

		@ProcessState
		@JsonAlias({ "name", "label" })
		private @Nullable String title;

	}

	static class OnlyField {

		@ProcessState
		private final Map<String, Item> items = new HashMap<>();

	}

	static class ImmutableField {

		@ProcessState
		private final List<String> names;

		ImmutableField() {
			this(List.of());
		}

		ImmutableField(List<String> names) {
			this.names = names;
		}

	}

	static class UnreadableField {

		@ProcessState
		private @Nullable Runnable value;

	}

	static class SortedFields {

		@ProcessState
		private Map<Integer, String> scores = new TreeMap<>();

		@ProcessState
		private final TreeMap<Integer, String> bids = new TreeMap<>(Comparator.reverseOrder());

		@ProcessState
		private SortedSet<Named> names = new TreeSet<>(Comparator.comparing(Named::name));

		@ProcessState
		private final PriorityQueue<Named> jobs = new PriorityQueue<>(Comparator.comparing(Named::name));

		@ProcessState
		private Map<Integer, String> recent = cache(2);

		static Map<Integer, String> cache(int capacity) {
			return new LinkedHashMap<>() {

				@Override
				protected boolean removeEldestEntry(Map.Entry<Integer, String> eldest) {
					return size() > capacity;
				}

			};
		}

		void add(int number) {
			Stream.of(this.scores, this.bids, this.recent).forEach((map) -> map.put(number, ""));
			this.names.add(new Named(String.valueOf(number)));
			this.jobs.add(new Named(String.valueOf(number)));
		}

	}

	record Square(int x, @Nullable Supplier<String> figure) {

	}

	static class UnreadablePart {

		@ProcessState
		private @Nullable Square value;

	}

	static class UnreadableKey {

		@ProcessState
		private final Map<Square, String> value = new HashMap<>();

	}

	static class UnreadableElements {

		@ProcessState
		private final Map<String, List<Runnable>> value = new HashMap<>();

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
	interface Shape {

	}

	static class ReadableFields {

		@ProcessState
		private @Nullable Shape shape;

		@ProcessState
		private final Map<DayOfWeek, Set<Number>> numbers = new HashMap<>();

		@ProcessState
		private @Nullable Object any;

		@ProcessState
		private Optional<CharSequence> text = Optional.empty();

		@ProcessState
		private @Nullable Duration duration;

		@ProcessState
		private int @Nullable [] counts;

		@ProcessState
		private @Nullable ZoneId zone;

		@ProcessState
		private @Nullable Calendar calendar;

	}

	static class StaticField {

		@ProcessState
		private static int value;

	}

	static class TransientField {

		@ProcessState
		private transient int value;

	}

	static class FinalField {

		@ProcessState
		private final int value = 1;

	}

	static class InjectedField {

		@Autowired
		@ProcessState
		private @Nullable Object value;

	}

	@Service
	interface Warehouse {

	}

	static class BeanField {

		@ProcessState
		private final Warehouse value;

		BeanField(Warehouse value) {
			this.value = value;
		}

	}

	static class OtherValue {

		@ProcessState
		private int value;

	}

	static class SameName extends OtherValue {

		@ProcessState
		private int value;

	}

	static class HandsOver implements HandoverAware<Integer> {

		@ProcessState
		private int value;

		@Override
		public Integer handoverState() {
			return this.value;
		}

		@Override
		public void restoreState(Integer state) {
			this.value = state;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import({ AutoCart.class, ClusterCart.class, StoreCart.class, ProxiedCart.class })
	static class Application {

		@Bean
		static BeanNameAutoProxyCreator proxies() {
			BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
			proxies.setBeanNames("*ProxiedCart");
			proxies.setProxyTargetClass(true);
			proxies.setInterceptorNames("calls");
			return proxies;
		}

		@Bean
		static MethodInterceptor calls() {
			return MethodInvocation::proceed;
		}

	}

	static class Feed {

		@ProcessState
		private final LatestEntries posts = new LatestEntries(5);

		@ProcessState
		private Discussion thread = new Discussion();

	}

	static class Discussion {

		private final LatestEntries replies = new LatestEntries(5);

	}

	/**
	 * A collection that evicts its oldest entry when it is full.
	 */
	static class LatestEntries extends AbstractCollection<String> {

		private final transient Deque<String> entries = new ArrayDeque<>();

		private final int capacity;

		LatestEntries() {
			this(2);
		}

		LatestEntries(int capacity) {
			this.capacity = capacity;
		}

		@Override
		public boolean add(String entry) {
			if (size() == this.capacity) {
				this.entries.remove();
			}
			return this.entries.add(entry);
		}

		@Override
		public Iterator<String> iterator() {
			return this.entries.iterator();
		}

		@Override
		public int size() {
			return this.entries.size();
		}

	}

}
