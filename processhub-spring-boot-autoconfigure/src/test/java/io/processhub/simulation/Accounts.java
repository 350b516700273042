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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.RestartPolicy;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * Stored processes that sleep at times, and pass payments on as durable messages. Each
 * keeps what it has handled in its state, where D7 is checked.
 */
final class Accounts {

	static final String TYPE = "account";

	static final MessagePolicy POLICY = new MessagePolicy(new JacksonStoreCodec(), 1000, Duration.ofMillis(200), 2,
			Duration.ofSeconds(1), Duration.ofDays(1));

	private static final int ACCOUNTS = 8;

	private static final int HOPS = 3;

	private final Set<Integer> committed = new HashSet<>();

	/**
	 * The payments that were delayed or repeated somewhere, and so may be overtaken.
	 */
	private final Set<Integer> late = new HashSet<>();

	/**
	 * The payments that each account has handled.
	 */
	private final Map<String, Set<Integer>> handledBy = new HashMap<>();

	private int payments;

	private final SimulatedCluster cluster;

	Accounts(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	ProcessType type(SimulatedMember member) {
		return new ProcessType(TYPE, RestartPolicy.PERMANENT, null, null, () -> new Account(member),
				OnMessageHandlers.of(Account.class, UnaryOperator.identity(), "sim", TYPE))
			.withDurability(Durability.STORE)
			.withJsonSerializer(new JsonStateSerializer(POLICY.codec(), Hop[].class, Object.class))
			.withOnDemand(new OnDemand(TYPE + "-*", Duration.ofSeconds(2)));
	}

	void payUntil(long end) {
		SimulatedWorld world = this.cluster.world();
		world.at(world.random(Concern.WORKLOAD).between(0, 2_000_000), () -> {
			List<SimulatedMember> up = this.cluster.upMembers();
			if (!up.isEmpty()) {
				SimulatedMember member = up.get(world.random(Concern.WORKLOAD).nextInt(up.size()));
				String account = anyAccount(Concern.WORKLOAD);
				for (int burst = world.random(Concern.WORKLOAD).nextInt(5); burst >= 0
						&& !member.hub().isPartitioned(); burst--) {
					pay(member, account);
				}
			}
			if (world.millis() < end) {
				payUntil(end);
			}
		});
	}

	private void pay(SimulatedMember member, String account) {
		int payment = this.payments++;
		SendOptions options = SendOptions.durable();
		if (payment % 7 == 0) {
			options = options.after(Duration.ofSeconds(3));
			this.late.add(payment);
		}
		boolean keyed = payment % 3 == 0;
		for (int i = 0; i < (keyed ? 2 : 1); i++) {
			member.hub()
				.send(account, new Hop(payment, 0, member.hub().localNode().id(), payment),
						keyed ? options.key("payment-" + payment) : options)
				.thenRun(() -> this.committed.add(payment));
		}
	}

	private String anyAccount(Concern concern) {
		return TYPE + "-" + this.cluster.world().random(concern).nextInt(ACCOUNTS);
	}

	@Nullable Violation problem() {
		if (!this.cluster.plan().hasAccounts()) {
			return null;
		}
		Set<Integer> exempt = new HashSet<>();
		this.handledBy.forEach((account, payments) -> {
			if (this.cluster.store().hasLostCommits(account)) {
				exempt.addAll(payments);
			}
		});
		Map<Integer, List<Integer>> hops = new TreeMap<>();
		this.committed.forEach((payment) -> hops.put(payment, new ArrayList<>()));
		for (int account = 0; account < ACCOUNTS; account++) {
			byte[] state = this.cluster.store().state("sim", TYPE + "-" + account).state();
			Map<String, Integer> last = new HashMap<>();
			for (Hop hop : (state != null) ? (Hop[]) POLICY.codec().read(state, Hop[].class) : new Hop[0]) {
				hops.computeIfAbsent(hop.payment(), (payment) -> new ArrayList<>()).add(hop.number());
				if (!this.late.contains(hop.payment()) && !exempt.contains(hop.payment())
						&& last.merge(hop.sender(), hop.sequence(), Math::max) != hop.sequence()) {
					return new Violation("D7", "overtaken: " + hop);
				}
			}
		}
		List<MessageInfo> left = this.cluster.store().someMessages();
		if (!left.isEmpty()) {
			return new Violation("D7", "messages are left: " + left);
		}
		hops.keySet().removeAll(exempt);
		hops.values().removeIf((numbers) -> numbers.size() == HOPS && Set.copyOf(numbers).size() == HOPS);
		return hops.isEmpty() ? null : new Violation("D7", "hops that the states have of payments: " + hops);
	}

	/**
	 * A payment on its way to one account.
	 *
	 * @param sequence grows with each message of its sender
	 */
	record Hop(int payment, int number, String sender, int sequence) {
	}

	final class Account implements HandoverAware<Hop[]> {

		private final List<Hop> handled = new ArrayList<>();

		private final SimulatedMember member;

		Account(SimulatedMember member) {
			this.member = member;
		}

		@OnMessage
		void handle(Hop hop, ProcessContext context) {
			SimulatedWorld world = Accounts.this.cluster.world();
			boolean inTime = Accounts.this.late.add(hop.payment());
			this.handled.add(hop);
			Accounts.this.handledBy.computeIfAbsent(context.id(), (id) -> new HashSet<>()).add(hop.payment());
			if (hop.number() + 1 < HOPS) {
				this.member.hub()
					.send(anyAccount(Concern.HANDLERS),
							new Hop(hop.payment(), hop.number() + 1, context.id(), this.handled.size()),
							SendOptions.durable());
			}
			if (world.random(Concern.HANDLERS).chance(0.1)) {
				context.checkpoint();
			}
			if (world.random(Concern.HANDLERS).chance(0.05)) {
				throw new IllegalStateException("After all its changes");
			}
			if (inTime) {
				Accounts.this.late.remove(hop.payment());
			}
		}

		@Override
		public Hop[] handoverState() {
			return this.handled.toArray(Hop[]::new);
		}

		@Override
		public void restoreState(Hop[] state) {
			this.handled.addAll(List.of(state));
		}

	}

}
