/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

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
import io.processhub.cluster.hazelcast.HubObjects;
import io.processhub.cluster.hazelcast.MapDirectory;
import io.processhub.cluster.hazelcast.discovery.MastershipWatchdog;
import io.processhub.cluster.hazelcast.discovery.OpenPortDiscovery;
import io.processhub.cluster.hazelcast.membership.InstanceMembership;
import io.processhub.cluster.hazelcast.membership.PromotionGuard;
import io.processhub.cluster.hazelcast.transport.DirectPort;
import io.processhub.cluster.hazelcast.transport.ExecutorMessaging;
import io.processhub.cluster.hazelcast.transport.MapBroadcast;
import io.processhub.cluster.hazelcast.transport.MemberContacts;
import io.processhub.cluster.hazelcast.value.InstancePayloadCodec;
import io.processhub.logging.StartupWatchdog;
import io.processhub.memory.MemoryBudget;
import io.processhub.time.HubScheduler;

/**
 * Connects hubs to the cluster of a Hazelcast instance. The instance may have been
 * created from {@link HazelcastClusterConfig} or by the application. The caller remains
 * responsible for shutting it down. Thread-safe.
 * <p>
 * All data members need this library on their class path, because changes of the
 * directory are executed on them. The same applies to the merge after a network
 * partition. Hazelcast sends the merge policy to the member that owns a partition. If
 * that member lacks the class, the merge of all maps of the joining member is aborted,
 * including the maps of the application.
 * <p>
 * Members that are created from {@link HazelcastClusterConfig} have the configuration for
 * the maps of all hubs. Any other data member needs that configuration as well, even if
 * it never opens a hub, because it would otherwise apply Hazelcast's default merge
 * policy. Opening a hub sends the configuration to all current members.
 */
public final class HazelcastCluster implements AutoCloseable {

	private final HazelcastInstance instance;

	private final Executor callbackExecutor;

	private final HubScheduler scheduler;

	private final MemoryBudget memory;

	private final @Nullable DirectSettings direct;

	/**
	 * The details for direct connections to this member, or {@code null} if it accepts
	 * none.
	 */
	private final @Nullable Contact contact;

	private final @Nullable UUID lifecycle;

	/**
	 * Create a new {@code HazelcastCluster} whose hubs use direct connections where
	 * possible.
	 * @param callbackExecutor the executor that handles the replies of the directory, so
	 * that Hazelcast's own threads are not blocked
	 * @param direct the settings for direct connections, or {@code null} to send all
	 * messages through Hazelcast
	 * @param memory the budget for the messages that wait to be sent through Hazelcast
	 */
	public HazelcastCluster(HazelcastInstance instance, Executor callbackExecutor, HubScheduler scheduler,
			@Nullable DirectSettings direct, MemoryBudget memory) {
		Assert.notNull(instance, "'instance' must not be null");
		Assert.notNull(callbackExecutor, "'callbackExecutor' must not be null");
		this.instance = instance;
		this.callbackExecutor = callbackExecutor;
		this.scheduler = scheduler;
		this.direct = direct;
		this.memory = memory;
		this.contact = (direct != null) ? DirectPort.open(instance, direct) : null;
		// Close the direct connections when the member shuts down. Its hubs cannot work
		// without it, but open connections would make them appear alive to other nodes
		this.lifecycle = (direct != null) ? instance.getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleState.SHUTTING_DOWN) {
				direct.links().close();
			}
		}) : null;
	}

	/**
	 * Return whether this member is a data member. A lite member has no copy of the
	 * replicated map that carries broadcasts.
	 */
	public boolean holdsData() {
		return !this.instance.getCluster().getLocalMember().isLiteMember();
	}

	/**
	 * Create the cluster services of a hub, and start accepting messages for it. Blocks
	 * until all members have the configuration of the hub's distributed objects. A hub
	 * can be open only once per instance.
	 * @return the services, which must be closed when the hub stops
	 */
	public HazelcastClusterPorts open(String hubId) {
		Assert.hasText(hubId, "'hubId' must not be empty");
		return StartupWatchdog.call("all cluster members to create the Hazelcast objects of hub '%s'".formatted(hubId),
				() -> createPorts(hubId));
	}

	private HazelcastClusterPorts createPorts(String hubId) {
		OpenPortDiscovery.attach(this.instance);
		MastershipWatchdog.start(this.instance);
		PromotionGuard.install(this.instance.getCluster());
		CompletionThreads.reuse();
		HubObjects.configure(this.instance.getConfig(), hubId);
		InstanceMembership membership = new InstanceMembership(this.instance);
		MapDirectory directory = new MapDirectory(hubId, this.instance, this.callbackExecutor, this.scheduler,
				(failingOver) -> PromotionGuard.deferRebalancingWhile(this.instance.getCluster(), failingOver));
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
	 * Close the direct connections to other members. The services of all hubs must be
	 * closed first.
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
