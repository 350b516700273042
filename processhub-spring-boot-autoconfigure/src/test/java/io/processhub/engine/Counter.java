/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessRole;
import io.processhub.process.ConflictAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.RoleAware;
import io.processhub.process.When;

/**
 * A process of a {@link TestCluster} that counts the messages that it gets.
 */
class Counter implements ConflictAware<Long>, ProcessLifecycle, RoleAware {

	/**
	 * A state that is not merged.
	 */
	private static final long TOO_MUCH = 1000;

	private static final long SPOILT = -1000;

	private final TestCluster cluster;

	private long count;

	/**
	 * Whether its state cannot be taken, or not be read again.
	 */
	private @Nullable String harm;

	private @Nullable ProcessContext context;

	Counter(TestCluster cluster) {
		this.cluster = cluster;
		cluster.made++;
	}

	Object handle(Object message) {
		ProcessContext present = this.context;
		if ("role".equals(message) && present != null) {
			return present.node().name() + ":" + present.role();
		}
		if ("why".equals(message) && present != null) {
			return present.startCause() + (present.isStateRestored() ? " with state" : " without state");
		}
		if ("end".equals(message) && present != null) {
			present.stop();
		}
		if ("crash".equals(message)) {
			throw new IllegalStateException("Told to crash");
		}
		if ("crash soon".equals(message) && present != null) {
			present.scheduleOnce(Duration.ofMillis(1), "crash");
			return this.count;
		}
		if ("add if possible".equals(message)) {
			Assert.state(!this.cluster.otherAway, "What it needs is away");
		}
		if ("break".equals(message) || "spoil".equals(message)) {
			this.harm = (String) message;
			return this.count;
		}
		if ("too much".equals(message)) {
			this.count = TOO_MUCH;
			return this.count;
		}
		if ("eat".equals(message)) {
			return OutOfMemoryTests.Greedy.eat();
		}
		if (message instanceof Map<?, ?> reminder && present != null) {
			reminder.forEach((name, when) -> remind(present, String.valueOf(name), when));
			return this.count;
		}
		if (!"get".equals(message)) {
			this.count += "undo".equals(message) ? -1 : 1;
		}
		return this.count;
	}

	private static void remind(ProcessContext context, String name, Object when) {
		if (when instanceof Duration delay) {
			context.remind(name, delay, "add");
		}
		else if (when instanceof When times) {
			context.remind(name, times, name.startsWith("need") ? "add if possible" : "add");
		}
		else {
			context.cancelReminder(name);
		}
	}

	@Override
	public void started(ProcessContext context) {
		this.context = context;
		if ("refuse".equals(context.tag())) {
			throw new IllegalStateException("Told not to start");
		}
		if ("often".equals(context.tag())) {
			context.remind("often", When.every(Duration.ofSeconds(20)), "add");
			context.remind("once", When.in(Duration.ofSeconds(30)), "add");
		}
	}

	@Override
	public void roleChanged(ProcessRole role) {
		ProcessContext present = this.context;
		this.cluster.told.add(((present != null) ? present.id() : "early") + ":" + role);
	}

	@Override
	public @Nullable Long handoverState() {
		Assert.state(!"break".equals(this.harm), "Told to break");
		return "spoil".equals(this.harm) ? SPOILT : this.count;
	}

	@Override
	public void restoreState(Long state) {
		Assert.isTrue(state != SPOILT, "Spoilt");
		this.count = state;
	}

	@Override
	public void mergeState(Long other) {
		if (other == TOO_MUCH) {
			throw new IllegalArgumentException("Told too much");
		}
		this.count += other;
	}

}
