/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import org.apache.commons.logging.Log;

import io.processhub.engine.protocol.Frame;
import io.processhub.logging.EscapingLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.supervisor.StreamCall;
import io.processhub.supervisor.StreamSource;
import io.processhub.supervisor.handler.Publishers;

/**
 * Manages the subscriptions to the processes of this node.
 */
public final class Outlets {

	private static final Log logger = EscapingLog.of(Outlets.class);

	/**
	 * How long a subscriber may go without a heartbeat before it is considered lost.
	 */
	private static final Duration LEASE = StreamTransport.HEARTBEAT.multipliedBy(6);

	private final StreamTransport transport;

	private final Executor workers;

	private final HubMonitor monitor;

	private final MemoryBudget memory;

	private final Map<Key, Outlet> outlets = new ConcurrentHashMap<>();

	private final Set<String> lossyMethods = ConcurrentHashMap.newKeySet();

	private final Heartbeat heartbeat;

	public Outlets(StreamTransport transport, Executor workers, HubMonitor monitor, MemoryBudget memory) {
		this.transport = transport;
		this.workers = workers;
		this.monitor = monitor;
		this.memory = memory.share(ReplayAllowance.class);
		this.heartbeat = new Heartbeat(transport.context(), this.outlets.values(),
				() -> this.outlets.values().forEach((outlet) -> outlet.check(LEASE)));
	}

	/**
	 * Subscribe to the publisher that a streaming method has returned. No items are sent
	 * until the subscriber has received the reply and granted credit, so a redelivered
	 * call is harmless.
	 * @return the reply to the call, a serialized {@link StreamOpenReply}
	 */
	public Object open(StreamCall call, StreamSource source) {
		if (source.overflow() == null && Publishers.dropsUnrequestedItems(source.publisher())
				&& this.lossyMethods.add(call.messageName())) {
			logger.warn(("Hub '%s': the streaming method %s returns a sink that silently drops items if a subscriber "
					+ "is slow. Annotate the method with @OnOverflow")
				.formatted(this.transport.hub(), call.messageName()));
		}
		Key key = new Key(call.member(), call.subscription());
		Outlet outlet = new Outlet(this, this.transport, key, source, this.memory);
		Outlet before = this.outlets.put(key, outlet);
		if (before != null) {
			before.close();
		}
		this.heartbeat.start();
		source.instance().add(outlet);
		try {
			outlet.subscribeTo(source.publisher());
		}
		catch (RuntimeException | Error ex) {
			outlet.close();
			throw ex;
		}
		return new StreamOpenReply(this.transport.membership().local(), outlet.window()).toBytes();
	}

	/**
	 * Handle a message in which a subscriber grants credit for more items. If it is a
	 * heartbeat for a subscription that is unknown here, send a response that makes the
	 * subscriber resubscribe.
	 */
	public void demanded(String member, Frame frame) {
		long limit = frame.body().readLong();
		boolean asking = frame.body().readBoolean();
		Outlet outlet = this.outlets.get(new Key(member, frame.correlation()));
		if (outlet != null) {
			outlet.demand(limit, asking);
		}
		else if (asking) {
			this.transport.send(member, frame.correlation(),
					new ItemBatch(-1, List.of(), null).write(frame.correlation()));
		}
	}

	public void unsubscribed(String member, Frame frame) {
		Outlet outlet = this.outlets.get(new Key(member, frame.correlation()));
		if (outlet != null) {
			outlet.close();
		}
	}

	/**
	 * Close the subscriptions of members that no longer run the hub.
	 */
	public void membersLeft(Set<String> members) {
		this.outlets.forEach((key, outlet) -> {
			if (members.contains(key.member())) {
				outlet.close();
			}
		});
	}

	public int size() {
		return this.outlets.size();
	}

	void remove(Key key, Outlet outlet) {
		this.outlets.remove(key, outlet);
	}

	void execute(Runnable task) {
		StreamTransport.execute(this.workers, task);
	}

	void dropped(long items) {
		if (items > 0) {
			this.monitor.itemsDropped(items);
		}
	}

	/**
	 * Identifies a subscription.
	 *
	 * @param member the member of the subscriber
	 * @param subscription the subscription number on that member
	 */
	record Key(String member, long subscription) {

	}

}
