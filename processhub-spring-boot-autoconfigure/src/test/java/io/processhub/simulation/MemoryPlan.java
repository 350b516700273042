/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.memory.HeapGauge;
import io.processhub.memory.ProcessBudget;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.StoreCodec;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;

/**
 * A cluster whose nodes have the memory for only a part of its <em>documents</em>: large
 * stored processes that are called all the time, and never reach their idle time. The
 * documents are twins, so the {@link Ledger} checks their state too.
 */
class MemoryPlan extends SimulationPlan {

	static final long LIMIT = 3 << 20;

	private static final String DOCUMENT = "document";

	private static final String PREFIX = "room-document-";

	private static final int DOCUMENTS = 600;

	private static final int SIZE = 20_000;

	/**
	 * Far above the messages of the other work.
	 */
	private static final long FIRST_MESSAGE = 1L << 35;

	@Override
	Durability durability() {
		return Durability.STORE;
	}

	@Override
	boolean hasRooms() {
		return true;
	}

	/**
	 * Return the limit that the engine gets.
	 */
	long limit() {
		return LIMIT;
	}

	@Override
	ProcessBudget processBudget() {
		return new ProcessBudget(limit(), HeapGauge.NONE);
	}

	@Override
	List<ProcessType> furtherTypes(SimulatedMember member) {
		JsonStateSerializer padded = new JsonStateSerializer(new PaddingCodec(new JacksonStoreCodec()),
				SimulatedTwin.Handled.class, Object.class);
		return List
			.of(new ProcessType(DOCUMENT, RestartPolicy.PERMANENT, null, null, new Documents(member), handlers(member))
				.withDurability(Durability.STORE)
				.withJsonSerializer(padded)
				.withOnDemand(OnDemand.withDefaultIdle(PREFIX + "*", null)));
	}

	@Override
	void beginFurtherWork(SimulatedCluster cluster, long end) {
		callUntil(cluster, end, FIRST_MESSAGE);
	}

	private void callUntil(SimulatedCluster cluster, long end, long first) {
		SimulatedWorld world = cluster.world();
		RandomStream random = world.random(Concern.WORKLOAD);
		world.at(random.between(0, 2_000_000), () -> {
			List<SimulatedMember> up = cluster.upMembers();
			int burst = up.isEmpty() ? 0 : random.nextInt(40);
			for (int i = 0; i < burst; i++) {
				call(up.get(random.nextInt(up.size())), PREFIX + random.nextInt(DOCUMENTS), first + i);
			}
			if (world.millis() < end) {
				callUntil(cluster, end, first + burst);
			}
		});
	}

	private static void call(SimulatedMember caller, String id, long message) {
		long since = caller.cluster().world().now();
		caller.hub().call(id, message).thenAccept((reply) -> {
			if (caller.isAlive()) {
				caller.cluster().ledger().answered().replied(id, message, since, reply);
			}
		});
	}

	/**
	 * Creates the documents of a node, and checks I7 by counting them.
	 */
	private static final class Documents implements ProcessType.InstanceFactory {

		private final SimulatedMember member;

		private int live;

		Documents(SimulatedMember member) {
			this.member = member;
		}

		@Override
		public Object create() {
			// A document keeps its state twice: as objects, and as it was last saved
			if (2L * SIZE * ++this.live > LIMIT) {
				this.member.cluster()
					.ledger()
					.violated("I7", "%s has %d documents in memory".formatted(this.member.name(), this.live));
			}
			return new SimulatedTwin(this.member);
		}

		@Override
		public void destroy(Object instance) {
			this.live--;
			((SimulatedTwin) instance).destroyed();
		}

	}

	/**
	 * Makes each state large by appending spaces.
	 */
	private record PaddingCodec(StoreCodec codec) implements StoreCodec {

		@Override
		public byte[] write(Object value, Type type) {
			byte[] json = this.codec.write(value, type);
			if (!(value instanceof SimulatedTwin.Handled)) {
				return json;
			}
			byte[] padded = Arrays.copyOf(json, json.length + SIZE);
			Arrays.fill(padded, json.length, padded.length, (byte) ' ');
			return padded;
		}

		@Override
		public @Nullable Object read(byte[] json, Type type) {
			return this.codec.read(json, type);
		}

		@Override
		public boolean isExact() {
			return this.codec.isExact();
		}

	}

}
