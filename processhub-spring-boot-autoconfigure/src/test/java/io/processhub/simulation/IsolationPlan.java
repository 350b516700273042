/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEnginePorts;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.migration.HotSwap;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.testing.DurabilitySource;

/**
 * The nodes of one {@link IsolationRun}, with a {@link Tally} type for each durability
 * mode and a task that has a queue for each key. Subclasses plant bugs.
 */
class IsolationPlan extends SimulationPlan {

	static final String HUNG_TASK = "hung";

	static final HotSwap HOT_SWAP = new HotSwap(true, Duration.ofSeconds(5), false, Duration.ofSeconds(3),
			Duration.ofSeconds(10));

	private static final JsonStateSerializer FORM = new JsonStateSerializer(Accounts.POLICY.codec(), Long.class,
			Object.class);

	final SimulatedWorld world;

	final BlockingCalls calls;

	final Map<String, Tally.Hang> hangs = new HashMap<>();

	final Set<Object> startedTasks = new HashSet<>();

	/**
	 * The amount that a handler adds before it hangs.
	 */
	long unfinishedChange;

	boolean atomic;

	/**
	 * Whether the count changes between any two reads of the fields.
	 */
	boolean keepsChanging;

	/**
	 * Whether a read of the fields blocks, as it does if a hung handler holds their lock.
	 */
	boolean readsBlock;

	int blockedReads;

	/**
	 * The number of {@code PERIODIC} instances whose constructors are due to hang.
	 */
	int hungConstructors;

	boolean hotSwap;

	IsolationPlan(long seed) {
		this.world = new SimulatedWorld(seed);
		this.calls = new BlockingCalls(this.world);
		this.hotSwap = seed % 3 == 2;
	}

	/**
	 * Block if a process is due to hang here. The times lie on both sides of the grace
	 * period and of the shutdown timeout.
	 */
	boolean hangIfDue(SimulatedMember member, String id, Tally.Hang place) {
		boolean due = this.hangs.remove(id, place);
		if (due) {
			this.calls.block(member, hangTime());
		}
		return due;
	}

	void beforeRead(SimulatedMember member) {
		if (this.readsBlock) {
			this.blockedReads++;
			this.calls.block(member, hangTime());
		}
	}

	Duration hangTime() {
		return Duration.ofSeconds(5 + this.world.random(Concern.HANDLERS).nextInt(115));
	}

	@Override
	MigrationStrategy migration() {
		return this.hotSwap ? HOT_SWAP : super.migration();
	}

	@Override
	boolean hasDurableMessages() {
		return true;
	}

	@Override
	int maxEnd() {
		return 5000;
	}

	@Override
	SimulatedStore store(SimulatedWorld world) {
		return new SimulatedStore(world, 0);
	}

	@Override
	HubEngine engine(SimulatedMember member, HubEnginePorts ports) {
		Map<String, ProcessType> types = new TreeMap<>();
		for (Durability durability : DurabilitySource.LEVELS) {
			types.put(durability.name(),
					new ProcessType(durability.name(), RestartPolicy.PERMANENT, null, null,
							() -> create(member, durability),
							MessageHandlers
								.forAll((instance, message, context) -> ((Tally) instance).handle((Long) message)))
						.withPersistence(new PersistenceSettings(durability, 1, FORM,
								(instance) -> ((Tally) instance).fields(), null, this.atomic)));
		}
		TaskType task = new TaskType("job", String.class, HandlerMethod.NONE, (job, context) -> {
			if (this.startedTasks.add(job) && job.toString().startsWith(HUNG_TASK)) {
				this.calls.block(member, hangTime());
			}
			return null;
		}, 1, Duration.ZERO, (job) -> job.toString().split("/")[0]);
		types.put(task.typeName(), task.queueType(null));
		return new HubEngine(settings(member.name()), strategies(), ports, types);
	}

	private Tally create(SimulatedMember member, Durability durability) {
		if (durability == Durability.PERIODIC && this.hungConstructors > 0) {
			this.hungConstructors--;
			this.calls.block(member, hangTime());
		}
		return new Tally(this, member);
	}

}
