/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEnginePorts;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * The nodes and the store of one {@link RestoreRun}. Subclasses plant bugs.
 */
class RestorePlan extends SimulationPlan {

	final SimulatedWorld world;

	final Set<Integer> startedJobs = new HashSet<>();

	/**
	 * The first wallet whose row was replaced by a state that is not derived from it.
	 */
	@Nullable String overwritten;

	RestorePlan(long seed) {
		this.world = new SimulatedWorld(seed);
	}

	static List<String> entries(ProcessStore store, String id) {
		byte[] state = store.state("sim", id).state();
		return (state != null) ? List.of((String[]) Accounts.POLICY.codec().read(state, String[].class)) : List.of();
	}

	/**
	 * Return a save as the store executes it.
	 */
	StateSave rewrite(StateSave save) {
		return save;
	}

	/**
	 * Return the removal of a message as the store executes it.
	 */
	HandledMessage rewrite(HandledMessage message) {
		return message;
	}

	@Override
	boolean hasDurableMessages() {
		return true;
	}

	@Override
	SimulatedStore store(SimulatedWorld world) {
		return new SimulatedStore(world, 0.01) {

			@Override
			public List<Boolean> save(String hub, List<StateSave> saves) {
				return checked(() -> super.save(hub, saves.stream().map(RestorePlan.this::rewrite).toList()));
			}

			@Override
			List<Boolean> commit(List<StateCommit> commits) {
				return checked(() -> super.commit(commits.stream().map(RestorePlan.this::rewrite).toList()));
			}

			@Override
			List<Boolean> complete(List<CompletedMessage> messages) {
				return super.complete(messages.stream()
					.map((each) -> new CompletedMessage(rewrite(each.message()), each.outcome(), each.processId(),
							each.epoch()))
					.toList());
			}

			private List<Boolean> checked(Supplier<List<Boolean>> write) {
				Map<String, List<String>> before = new TreeMap<>();
				IntStream.range(0, Wallet.COUNT)
					.mapToObj(Wallet::id)
					.forEach((id) -> before.put(id, entries(this, id)));
				try {
					return write.get();
				}
				finally {
					before.forEach((id, old) -> checkExtends(id, old, entries(this, id)));
				}
			}

		};
	}

	private void checkExtends(String id, List<String> before, List<String> after) {
		boolean extended = after.size() >= before.size() && after.subList(0, before.size()).equals(before);
		if (this.overwritten == null && !extended) {
			this.overwritten = "%s had %s and now has %s".formatted(id, before, after);
		}
	}

	private StateCommit rewrite(StateCommit commit) {
		return new StateCommit(rewrite(commit.save()),
				commit.changes()
					.stream()
					.map((each) -> (each.change() instanceof HandledMessage handled)
							? new StateCommit.Change(each.revision(), rewrite(handled)) : each)
					.toList());
	}

	@Override
	HubEngine engine(SimulatedMember member, HubEnginePorts ports) {
		ProcessType wallet = new ProcessType(Wallet.TYPE, RestartPolicy.PERMANENT, null, null, () -> new Wallet(member),
				OnMessageHandlers.of(Wallet.class, UnaryOperator.identity(), "sim", Wallet.TYPE))
			.withDurability(Durability.STORE)
			.withJsonSerializer(new JsonStateSerializer(Accounts.POLICY.codec(), String[].class, Object.class))
			.withOnDemand(new OnDemand(Wallet.TYPE + "-*", Duration.ofSeconds(1)));
		TaskType job = new TaskType("job", Wallet.Job.class, HandlerMethod.NONE, (task, context) -> {
			this.startedJobs.add(((Wallet.Job) task).number());
			CompletableFuture<Object> done = new CompletableFuture<>();
			member.schedule(this.world.random(Concern.HANDLERS).between(1000, 1_500_000), () -> done.complete(null));
			return done;
		}, 8, Duration.ZERO, (task) -> "");
		return new HubEngine(settings(member.name()), strategies(), ports,
				new TreeMap<>(Map.of(Wallet.TYPE, wallet, job.typeName(), job.queueType(null))));
	}

}
