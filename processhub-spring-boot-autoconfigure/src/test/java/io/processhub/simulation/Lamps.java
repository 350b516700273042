/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.StopReason;
import io.processhub.annotation.Durability;
import io.processhub.annotation.OnMessage;
import io.processhub.directory.ProcessRecord;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.state.JsonStateSerializer;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * Stored on-demand processes that are called only once, and are never idle for long
 * enough to be passivated. Only the loss of its node passivates a lamp, and only if the
 * lamp has no timer. No later call hides a lamp that should have been activated.
 */
final class Lamps {

	static final String TYPE = "lamp";

	private static final Duration REMINDER_DELAY = Duration.ofSeconds(10);

	private final SimulatedCluster cluster;

	/**
	 * The modes that the lamps have acknowledged, by process id.
	 */
	private final Map<String, Mode> acknowledged = new TreeMap<>();

	/**
	 * The lamps that had acknowledged their modes when all nodes were lost.
	 */
	private final Set<String> restarted = new HashSet<>();

	private final Set<String> reminded = new HashSet<>();

	private final List<Lamp> instances = new ArrayList<>();

	private int lamps;

	Lamps(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	static boolean isOwn(String id) {
		return id.startsWith(TYPE + "-");
	}

	ProcessType type(SimulatedMember member) {
		return new ProcessType(TYPE, RestartPolicy.PERMANENT, null, null, () -> new Lamp(member),
				OnMessageHandlers.of(Lamp.class, UnaryOperator.identity(), "sim", TYPE))
			.withDurability(Durability.STORE)
			.withJsonSerializer(new JsonStateSerializer(Accounts.POLICY.codec(), String.class, Object.class))
			.withOnDemand(OnDemand.withDefaultIdle(TYPE + "-*", null));
	}

	void callUntil(long end) {
		SimulatedWorld world = this.cluster.world();
		RandomStream random = world.random(Concern.WORKLOAD);
		world.at(random.between(0, 1_000_000), () -> {
			List<SimulatedMember> callers = this.cluster.upMembers();
			if (!callers.isEmpty()) {
				Mode mode = Mode.values()[this.lamps % Mode.values().length];
				String id = TYPE + "-" + this.lamps++;
				callers.get(random.nextInt(callers.size()))
					.hub()
					.call(id, mode.name())
					.thenRun(() -> this.acknowledged.put(id, mode));
			}
			if (world.millis() < end) {
				callUntil(end);
			}
		});
	}

	void allNodesLost() {
		this.restarted.addAll(this.acknowledged.keySet());
	}

	/**
	 * Return what is wrong when all is quiet.
	 */
	@Nullable Violation problem(Map<String, ProcessRecord> directory) {
		List<String> running = this.instances.stream().filter(Lamp::isRunning).map((lamp) -> lamp.id).sorted().toList();
		for (Map.Entry<String, Mode> lamp : this.acknowledged.entrySet()) {
			Violation problem = problem(lamp.getKey(), lamp.getValue(), running.contains(lamp.getKey()));
			if (problem != null) {
				return problem;
			}
		}
		List<String> recorded = directory.keySet().stream().filter(Lamps::isOwn).sorted().toList();
		return running.equals(recorded) ? null
				: new Violation("I3", "runs / should run: " + running + " / " + recorded);
	}

	private @Nullable Violation problem(String id, Mode mode, boolean running) {
		if (mode == Mode.BLINKING && !running) {
			return new Violation(this.restarted.contains(id) ? "D5" : "I2", id + " has a timer, but does not run");
		}
		if (!running && this.cluster.store().asleep("sim", List.of(id)).isEmpty()) {
			return new Violation("I2", id + " neither runs nor is passivated");
		}
		if (mode == Mode.STEADY && running && this.restarted.contains(id)) {
			return new Violation("I3", id + " has no work, but runs after a restart");
		}
		return (mode == Mode.DELAYED && !this.reminded.contains(id))
				? new Violation("D3", "the reminder of " + id + " never came") : null;
	}

	/**
	 * What a lamp is told to do: nothing more, to keep a timer, or to set a reminder.
	 */
	enum Mode {

		STEADY, BLINKING, DELAYED

	}

	final class Lamp implements HandoverAware<String>, ProcessLifecycle {

		private final SimulatedMember member;

		private String id = "";

		private String mode = "";

		private boolean stopped;

		Lamp(SimulatedMember member) {
			this.member = member;
		}

		@Override
		public void started(ProcessContext context) {
			this.id = context.id();
			Lamps.this.instances.add(this);
			blinkIfTold(context);
		}

		@OnMessage
		boolean set(String mode, ProcessContext context) {
			this.mode = mode;
			blinkIfTold(context);
			if (Mode.DELAYED.name().equals(mode)) {
				context.remind("delay", REMINDER_DELAY, true);
			}
			return true;
		}

		private void blinkIfTold(ProcessContext context) {
			if (Mode.BLINKING.name().equals(this.mode)) {
				context.scheduleOnce(Duration.ofDays(1), false);
			}
		}

		@OnMessage
		void onTime(Boolean reminder) {
			if (reminder) {
				Lamps.this.reminded.add(this.id);
			}
		}

		@Override
		public void stopping(StopReason reason) {
			this.stopped = true;
		}

		boolean isRunning() {
			return !this.stopped && this.member.isAlive();
		}

		@Override
		public String handoverState() {
			return this.mode;
		}

		@Override
		public void restoreState(String state) {
			this.mode = state;
		}

	}

}
