/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import com.hazelcast.map.IMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.benchmark.cluster.ExportedAgent;
import io.processhub.benchmark.cluster.HubWatch;
import io.processhub.benchmark.cluster.Span;
import io.processhub.benchmark.trace.Mark;
import io.processhub.benchmark.trace.Trace;

/**
 * Does on this node what the driver asks for.
 */
@Component
class BenchmarkAgent extends ExportedAgent implements BenchmarkNode {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final int TARGETS = 1000;

	private static final int BATCH = 10_000;

	private static final int COLLECTIONS = 3;

	private final ProcessHubOperations hub;

	private final HazelcastBaseline hazelcast;

	private final TcpEcho echo;

	private @Nullable Load load;

	/**
	 * Something that must not be optimized away.
	 */
	private volatile long sink;

	BenchmarkAgent(ProcessHubOperations hub, HubWatch watch, HazelcastBaseline hazelcast, TcpEcho echo,
			@Value("${benchmark.registry-port}") int registryPort, @Value("${benchmark.agent}") String name) {
		super(watch, registryPort, name);
		this.hub = hub;
		this.hazelcast = hazelcast;
		this.echo = echo;
	}

	@Override
	public Span start(String prefix, int from, int count) {
		List<ProcessSpec> specs = IntStream.range(from, from + count)
			.mapToObj((number) -> ProcessSpec.of(prefix + number, Counter.TYPE))
			.toList();
		StartOptions options = StartOptions.defaults().withTimeout(TIMEOUT);
		long before = System.nanoTime();
		StartResult result = this.hub.start(specs, options).join();
		long after = System.nanoTime();
		result.orThrow();
		return new Span(before, after);
	}

	@Override
	public void startType(String type, int count) {
		this.hub
			.start(IntStream.range(0, count).mapToObj((number) -> ProcessSpec.of(type + number, type)).toList(),
					StartOptions.defaults().withTimeout(TIMEOUT))
			.join()
			.orThrow();
	}

	@Override
	public Latencies callType(String type, int count, int callers, Duration duration) {
		return callType(type, new Add(1), count, callers, duration);
	}

	@Override
	public Latencies readType(String type, int count, int callers, Duration duration) {
		return callType(type, new Add(0), count, callers, duration);
	}

	private Latencies callType(String type, Add message, int count, int callers, Duration duration) {
		return Meter.measure((index) -> this.hub.call(type + index, message, Long.class, TIMEOUT).join(), count,
				callers, duration);
	}

	@Override
	public double sendDurably(int processes, int senders, Duration duration) {
		return new DurableSends(this.hub, processes).perSecond(senders, duration);
	}

	@Override
	public long[] timeDurably(int processes, int count) {
		return new DurableSends(this.hub, processes).untilHandled(count);
	}

	@Override
	public void delayDurably() {
		new DurableSends(this.hub, 1).delay();
	}

	@Override
	public long addToAll(String type, int count, long amount) {
		Add message = new Add(amount);
		long sum = 0;
		List<String> open = IntStream.range(0, count).mapToObj((number) -> type + number).toList();
		while (!open.isEmpty()) {
			List<String> failed = new ArrayList<>();
			for (int from = 0; from < open.size(); from += BATCH) {
				List<String> ids = open.subList(from, Math.min(from + BATCH, open.size()));
				List<CompletableFuture<Long>> values = ids.stream()
					.map((id) -> this.hub.call(id, message, Long.class, TIMEOUT).exceptionally((failure) -> null))
					.toList();
				for (int i = 0; i < ids.size(); i++) {
					Long value = values.get(i).join();
					if (value == null) {
						failed.add(ids.get(i));
					}
					else {
						sum += value;
					}
				}
			}
			open = failed;
		}
		return sum;
	}

	@Override
	public Span stop(String prefix, int from, int count) {
		List<String> ids = IntStream.range(from, from + count).mapToObj((number) -> prefix + number).toList();
		StopOptions options = StopOptions.defaults().withTimeout(TIMEOUT);
		long before = System.nanoTime();
		StopResult result = this.hub.stop(ids, options).join();
		long after = System.nanoTime();
		result.orThrow();
		return new Span(before, after);
	}

	@Override
	public ByPlace startEach(String prefix, int count) {
		Histogram all = Meter.histogram();
		Histogram local = Meter.histogram();
		Histogram remote = Meter.histogram();
		long from = System.nanoTime();
		for (int i = 0; i < count; i++) {
			ProcessSpec spec = ProcessSpec.of(prefix + i, Counter.TYPE);
			long before = System.nanoTime();
			StartResult result = this.hub.start(spec).join();
			long time = System.nanoTime() - before;
			all.recordValue(time);
			(result.node().equals(this.hub.localNode()) ? local : remote).recordValue(time);
		}
		Duration duration = Duration.ofNanos(System.nanoTime() - from);
		return new ByPlace(Latencies.of(all, duration), Latencies.of(local, duration), Latencies.of(remote, duration));
	}

	@Override
	public double lookup(String prefix, int count, int lookups) {
		String[] ids = IntStream.range(0, count).mapToObj((number) -> prefix + number).toArray(String[]::new);
		int[] order = ThreadLocalRandom.current().ints(lookups, 0, count).toArray();
		long found = 0;
		long before = System.nanoTime();
		for (int index : order) {
			found += this.hub.lookup(ids[index]).isPresent() ? 1 : 0;
		}
		long time = System.nanoTime() - before;
		this.sink = found;
		if (found != lookups) {
			throw new IllegalStateException("%d of %d were not found".formatted(lookups - found, lookups));
		}
		return (double) time / lookups;
	}

	@Override
	public Latencies measure(Operation operation, int callers, Duration duration) {
		return switch (operation) {
			case CALL_LOCAL -> measureCalls(true, callers, duration);
			case CALL_REMOTE -> measureCalls(false, callers, duration);
			case TCP_ECHO -> Meter.measure(this.echo.exchange(), 1, callers, duration);
			case EXECUTOR_LOCAL -> Meter.measure(this.hazelcast.task(true), 1, callers, duration);
			case EXECUTOR_REMOTE -> Meter.measure(this.hazelcast.task(false), 1, callers, duration);
			case MAP_GET_REMOTE -> measureMap((map, key) -> this.sink = map.get(key).length, callers, duration);
			case MAP_SET_REMOTE -> measureMap((map, key) -> map.set(key, HazelcastBaseline.VALUE), callers, duration);
		};
	}

	private Latencies measureCalls(boolean local, int callers, Duration duration) {
		String[] ids = ids(local);
		Add message = new Add(1);
		return Meter.measure((index) -> this.hub.<Long>call(ids[index], message).join(), ids.length, callers, duration);
	}

	@Override
	public List<Span> sampleCalls(Duration duration) {
		String[] ids = ids(false);
		Add message = new Add(1);
		return Meter.sample((index) -> this.hub.<Long>call(ids[index], message).join(), ids.length, duration);
	}

	@Override
	public List<Span> sampleStarts(String prefix, Duration duration) {
		AtomicInteger count = new AtomicInteger();
		return Meter.sample((index) -> this.hub.start(ProcessSpec.of(prefix + count.getAndIncrement(), Counter.TYPE))
			.join()
			.orThrow(), 1, duration);
	}

	@Override
	public void beginTrace() {
		Trace.begin();
	}

	@Override
	public List<Mark> endTrace(List<Span> spans) {
		return Trace.end(spans);
	}

	@Override
	public Usage usage() {
		return Usage.ofThisJvm();
	}

	private String[] ids(boolean local) {
		return this.hub.processes()
			.stream()
			.filter((process) -> process.node().equals(this.hub.localNode()) == local)
			.limit(TARGETS)
			.map(ProcessInfo::id)
			.toArray(String[]::new);
	}

	private Latencies measureMap(BiConsumer<IMap<Integer, byte[]>, Integer> action, int callers, Duration duration) {
		IMap<Integer, byte[]> map = this.hazelcast.map();
		int[] keys = this.hazelcast.remoteKeys();
		return Meter.measure((index) -> action.accept(map, keys[index]), keys.length, callers, duration);
	}

	@Override
	public synchronized void startLoad(String prefix, int count, int perSecond, long firstMessage) {
		String[] ids = IntStream.range(0, count).mapToObj((number) -> prefix + number).toArray(String[]::new);
		this.load = new Load(this.hub, ids, perSecond, firstMessage);
		this.load.start();
	}

	@Override
	public synchronized LoadResult stopLoad() {
		try {
			LoadResult result = this.load.stop();
			this.load = null;
			return result;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public long[] handledMessages() {
		return HandledMessages.take();
	}

	@Override
	public long sum() {
		List<CompletableFuture<Long>> values = this.hub.localProcesses()
			.stream()
			.map((process) -> this.hub.<Long>call(process.id(), new Get(1)))
			.toList();
		return values.stream().mapToLong(CompletableFuture::join).sum();
	}

	@Override
	public long usedHeap() {
		for (int i = 0; i < COLLECTIONS; i++) {
			System.gc();
		}
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	@Override
	public Traffic traffic() {
		return this.hazelcast.traffic();
	}

}
