/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * Clients that repeat calls with idempotency keys on any node, and atomic processes whose
 * handlers fail at times. Checks D13.
 */
final class KeyedCalls {

	static final String TYPE = "till";

	static final int TILLS = 4;

	private static final int REPETITIONS = 5;

	private final SimulatedCluster cluster;

	private final Set<Receipt> replies = new HashSet<>();

	private final Set<Receipt> rolledBack = new HashSet<>();

	private int numbers;

	KeyedCalls(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	ProcessType type() {
		return new ProcessType(TYPE, RestartPolicy.PERMANENT, null, null, Till::new,
				OnMessageHandlers.of(Till.class, UnaryOperator.identity(), "sim", TYPE))
			.withPersistence(new PersistenceSettings(Durability.STORE, 1,
					new JsonStateSerializer(Accounts.POLICY.codec(), Receipt[].class, Object.class), null, null, true))
			.withOnDemand(new OnDemand(TYPE + "-*", Duration.ofSeconds(1)));
	}

	void act(RandomStream random) {
		int number = this.numbers++;
		for (int i = 0; i < REPETITIONS; i++) {
			this.cluster.world().at(random.between(0, (i < 2) ? 1000 : 8_000_000), () -> call(number, random));
		}
	}

	private void call(int number, RandomStream random) {
		List<SimulatedMember> up = this.cluster.upMembers();
		if (!up.isEmpty()) {
			up.get(random.nextInt(up.size()))
				.hub()
				.reference(TYPE + "-" + number % TILLS)
				.withIdempotencyKey("key-" + number)
				.call(number, Integer.class)
				.thenAccept((run) -> this.replies.add(new Receipt(number, run)));
		}
	}

	@Nullable Violation problem() {
		if (this.numbers == 0) {
			return null;
		}
		Map<Integer, Receipt> applied = new HashMap<>();
		for (int till = 0; till < TILLS; till++) {
			byte[] state = this.cluster.store().state("sim", TYPE + "-" + till).state();
			for (Receipt receipt : (state != null)
					? (Receipt[]) Objects.requireNonNull(Accounts.POLICY.codec().read(state, Receipt[].class))
					: new Receipt[0]) {
				if (applied.put(receipt.number(), receipt) != null || this.rolledBack.contains(receipt)) {
					return new Violation("D13", "applied twice, or despite an exception: " + receipt);
				}
			}
		}
		List<Receipt> wrong = this.replies.stream().filter((reply) -> !applied.containsValue(reply)).toList();
		return (wrong.isEmpty() && !this.replies.isEmpty()) ? null
				: new Violation("D13", "of %d replies, the state lacks %s".formatted(this.replies.size(), wrong));
	}

	record Receipt(int number, int run) {

	}

	/**
	 * Adds these calls to the workflows.
	 */
	static class Plan extends WorkflowsPlan {

	}

	final class Till implements HandoverAware<Receipt[]> {

		private final List<Receipt> receipts = new ArrayList<>();

		@OnMessage
		int handle(Integer number, ProcessContext context) {
			RandomStream random = KeyedCalls.this.cluster.world().random(Concern.HANDLERS);
			Receipt receipt = new Receipt(number, KeyedCalls.this.numbers++);
			this.receipts.add(receipt);
			if (random.chance(0.2)) {
				KeyedCalls.this.rolledBack.add(receipt);
				throw new IllegalStateException("After its change");
			}
			if (random.chance(0.2)) {
				context.checkpoint();
			}
			return receipt.run();
		}

		@Override
		public Receipt[] handoverState() {
			return this.receipts.toArray(Receipt[]::new);
		}

		@Override
		public void restoreState(Receipt[] state) {
			this.receipts.addAll(List.of(state));
		}

	}

}
