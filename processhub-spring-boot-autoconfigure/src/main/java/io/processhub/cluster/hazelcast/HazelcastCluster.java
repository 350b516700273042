/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.UUID;
import java.util.concurrent.Executor;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.Contacts.Contact;
import io.processhub.cluster.direct.DirectMessaging;
import io.processhub.cluster.direct.DirectSettings;
import io.processhub.cluster.direct.FallbackMessaging;
import io.processhub.cluster.hazelcast.value.InstancePayloadCodec;
import io.processhub.logging.StartupWatchdog;
import io.processhub.memory.MemoryBudget;

/**
 * Gives hubs their ports to the cluster that a Hazelcast instance is in. The instance may
 * be one of {@link HazelcastClusterConfig} or the application's own; it stays the
 * caller's to shut down. Thread-safe.
 * <p>
 * All members that hold data need this library on their class path, for the directory's
 * changes are carried out there. So are the merges after a split: Hazelcast hands the
 * merge policy to the member that holds a partition, and if that lacks the class, the
 * merge of all maps of the joining member ends there, those of the application included.
 * <p>
 * Members made by {@link HazelcastClusterConfig} have the configuration of the hubs'
 * maps. Another member that holds data but never opens a hub needs it as well, or
 * Hazelcast's default merge policy decides there. A hub that is opened sends it to all
 * members that are there.
 *
 * @since 0.1.0
 */
public final class HazelcastCluster implements AutoCloseable {

	private final HazelcastInstance instance;

	private final Executor callbackExecutor;

	private final MemoryBudget memory;

	private final @Nullable DirectSettings direct;

	/**
	 * How other members reach this one, but for Hazelcast.
	 */
	private final @Nullable Contact contact;

	private final @Nullable UUID lifecycle;

	/**
	 * Create a new {@code HazelcastCluster} whose hubs send messages over connections of
	 * their own, where they can.
	 * @param instance the instance
	 * @param callbackExecutor what the answers of the directory are handed on, so that
	 * Hazelcast's own threads are not held up
	 * @param direct makes the connections, or {@code null} if all goes through Hazelcast
	 * @param memory the budget for the messages that wait to be sent through Hazelcast
	 */
	public HazelcastCluster(HazelcastInstance instance, Executor callbackExecutor, @Nullable DirectSettings direct,
			MemoryBudget memory) {
		Assert.notNull(instance, "'instance' must not be null");
		Assert.notNull(callbackExecutor, "'callbackExecutor' must not be null");
		this.instance = instance;
		this.callbackExecutor = callbackExecutor;
		this.direct = direct;
		this.memory = memory;
		this.contact = (direct != null) ? DirectPort.open(instance, direct) : null;
		// A hub whose member is gone can do nothing, and nobody should take it for alive
		this.lifecycle = (direct != null) ? instance.getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleState.SHUTTING_DOWN) {
				direct.links().close();
			}
		}) : null;
	}

	/**
	 * Return whether this member holds data. One that does not has no copy of what is
	 * laid out for all members.
	 * @return whether it does
	 */
	public boolean holdsData() {
		return !this.instance.getCluster().getLocalMember().isLiteMember();
	}

	/**
	 * Return the ports of a hub, and take messages for it from now on. Blocks until all
	 * members know how the hub's objects are configured. A hub can be open once on an
	 * instance.
	 * @param hubId the hub id
	 * @return the ports, to be closed when the hub stops
	 */
	public HazelcastClusterPorts open(String hubId) {
		Assert.hasText(hubId, "'hubId' must not be empty");
		return StartupWatchdog.call("all cluster members to create the Hazelcast objects of hub '%s'".formatted(hubId),
				() -> createPorts(hubId));
	}

	private HazelcastClusterPorts createPorts(String hubId) {
		OpenPortDiscovery.attach(this.instance);
		PromotionGuard.install(this.instance.getCluster());
		CompletionThreads.reuse();
		HubObjects.configure(this.instance.getConfig(), hubId);
		InstanceMembership membership = new InstanceMembership(this.instance);
		MapDirectory directory = new MapDirectory(hubId, this.instance, this.callbackExecutor);
		InstancePayloadCodec codec = new InstancePayloadCodec(hubId, this.instance);
		FallbackMessaging messaging = new ExecutorMessaging(hubId, this.instance, membership, this.memory);
		MapBroadcast broadcast = new MapBroadcast(hubId, this.instance, membership, this.callbackExecutor);
		DirectSettings connecting = this.direct;
		if (connecting == null) {
			return new HazelcastClusterPorts(membership, directory, messaging, broadcast, codec, () -> {
				broadcast.close();
				messaging.close();
			});
		}
		MemberContacts contacts = new MemberContacts(hubId, this.instance, membership);
		DirectMessaging direct = new DirectMessaging(hubId, membership, messaging, contacts, connecting);
		Registration published = (this.contact != null) ? contacts.publish(this.contact) : () -> {
		};
		return new HazelcastClusterPorts(membership, directory, direct, broadcast, codec, () -> {
			published.close();
			broadcast.close();
			direct.close();
		});
	}

	/**
	 * Close the connections to other members, after the ports of all hubs.
	 */
	@Override
	public void close() {
		if (this.direct != null) {
			this.direct.links().close();
		}
		if (this.lifecycle != null && this.instance.getLifecycleService().isRunning()) {
			this.instance.getLifecycleService().removeLifecycleListener(this.lifecycle);
		}
	}

}
