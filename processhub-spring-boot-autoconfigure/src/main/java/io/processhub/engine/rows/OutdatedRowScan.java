/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

import org.apache.commons.logging.Log;

import org.springframework.util.Assert;

import io.processhub.directory.Slots;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.store.ListedProcess;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;

/**
 * One search for {@linkplain OutdatedRows outdated rows}, which moves them to another hub
 * id. The type has no column of its own, so the scan reads the running rows, and the rows
 * whose ids can start on demand. Each page is a request of its own, so that a long scan
 * does not count as a lag of the store.
 */
final class OutdatedRowScan {

	private static final Log logger = EscapingLog.of(OutdatedRows.class);

	private static final int PAGE_SIZE = 100;

	private static final int SLOTS_PER_QUERY = 16;

	private static final int MAX_HUB_ID_LENGTH = 100;

	private final String hub;

	private final String target;

	private final StoreRequests requests;

	private final StoredSpecSerializer specs;

	private final Supplier<List<ProcessType>> types;

	private final Map<String, Integer> moved = new ConcurrentSkipListMap<>();

	/**
	 * Create a scan.
	 * @param types supplies the types whose rows are outdated. Called again after each
	 * page has been read, because a node may have begun to store a type
	 */
	OutdatedRowScan(HubContext context, StoreRequests requests, StoredSpecSerializer specs,
			Supplier<List<ProcessType>> types) {
		this.hub = context.hubId();
		this.requests = requests;
		this.specs = specs;
		this.types = types;
		Instant now = Instant.ofEpochMilli(context.scheduler().sharedTimeMillis());
		String name = " outdated %s %s".formatted(now, this.hub);
		this.target = name.substring(0, Math.min(name.length(), MAX_HUB_ID_LENGTH));
	}

	CompletionStage<Void> run() {
		CompletionStage<Void> scan = scanRunning(0);
		for (ProcessType type : this.types.get()) {
			OnDemand onDemand = type.onDemand();
			if (onDemand != null) {
				scan = scan.thenCompose((done) -> scanPrefix(onDemand.prefix(), ""));
			}
		}
		return scan.whenComplete((done, failure) -> this.moved.forEach(this::report));
	}

	private void report(String type, int count) {
		logger.warn(("Hub '%s' has set aside %d stored processes of type '%s', because the type has run without the "
				+ "store and their state is outdated. Their rows now have the hub id '%s'. Delete those rows if they "
				+ "are obsolete. To use them again, stop all nodes, change their hub id back to '%s', and start nodes "
				+ "that store the type")
			.formatted(this.hub, count, type, this.target, this.hub));
	}

	private CompletionStage<Void> scanRunning(int from) {
		if (from >= Slots.COUNT) {
			return CompletableFuture.completedStage(null);
		}
		int next = Math.min(from + SLOTS_PER_QUERY, Slots.COUNT);
		return this.requests.attempt((store) -> store.processes(this.hub, from, next - 1))
			.thenCompose((rows) -> moveOutdated(
					rows.stream().map((row) -> new ListedProcess(row, false, null, null, Instant.EPOCH)).toList()))
			.thenCompose((done) -> scanRunning(next));
	}

	private CompletionStage<Void> scanPrefix(String prefix, String after) {
		return this.requests.attempt((store) -> store.list(this.hub, prefix, after, PAGE_SIZE))
			.thenCompose((page) -> moveOutdated(page).thenCompose((done) -> (page.size() == PAGE_SIZE)
					? scanPrefix(prefix, page.getLast().process().id()) : CompletableFuture.completedStage(null)));
	}

	private CompletionStage<Void> moveOutdated(List<ListedProcess> rows) {
		Map<String, List<ListedProcess>> byType = rows.stream().collect(Collectors.groupingBy(this::typeOf));
		CompletionStage<Void> moves = CompletableFuture.completedStage(null);
		for (ProcessType type : this.types.get()) {
			List<ListedProcess> outdated = byType.getOrDefault(type.name(), List.of());
			for (List<ListedProcess> batch : outdated.stream().gather(Gatherers.windowFixed(PAGE_SIZE)).toList()) {
				moves = moves.thenCompose((done) -> this.requests.attempt(RequestKind.CONDITIONAL_WRITE, (store) -> {
					move(store, batch);
					return this.moved.merge(type.currentName(), batch.size(), Integer::sum);
				})).thenApply((count) -> null);
			}
		}
		return moves;
	}

	/**
	 * Return the type of a row, or an empty string if its spec is unreadable.
	 */
	private String typeOf(ListedProcess row) {
		try {
			return this.specs.read(row.process().id(), row.process().spec()).type();
		}
		catch (RuntimeException ex) {
			this.requests.projected().warnSkipped(row.process().id(), "spec", ex);
			return "";
		}
	}

	/**
	 * Copy rows, and then delete the originals, unless they have been taken since.
	 */
	private void move(ProcessStore store, List<ListedProcess> listed) {
		Map<String, StoredState> states = store.states(this.hub,
				listed.stream().map((row) -> row.process().id()).toList());
		List<TakeRequest> copies = new ArrayList<>();
		List<StateSave> saves = new ArrayList<>();
		List<SleepRequest> passivations = new ArrayList<>();
		List<RemoveRequest> removals = new ArrayList<>();
		for (ListedProcess each : listed) {
			StoredProcess row = each.process();
			StoredState state = states.get(row.id());
			if (state != null) {
				copies.add(new TakeRequest(row.id(), Slots.of(row.id()), row.incarnation(), row.epoch(), row.node(),
						row.spec(), TakeCause.STARTED));
				saves.add(new StateSave(row.id(), row.epoch(), 1, state));
				removals.add(new RemoveRequest(row.id(), row.incarnation(), row.epoch(), 0));
				if (each.asleep()) {
					passivations.add(new SleepRequest(row.id(), row.epoch(), each.wakeAt()));
				}
			}
		}
		if (copies.isEmpty()) {
			return;
		}
		store.take(this.target, copies);
		Assert.state(!store.save(this.target, saves).contains(false), "The rows could not be copied");
		if (!passivations.isEmpty()) {
			store.sleep(this.target, passivations);
		}
		store.remove(this.hub, removals);
	}

}
