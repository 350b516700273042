/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.TopicConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Announces the graceful shutdown of a member, and passes the announcements of other
 * members to the {@link ShutdownLogFilter}. Hazelcast has no such announcement: the other
 * members detect a graceful shutdown in the same way as a crash.
 * <p>
 * The owner of the member calls {@link #announce}, because Hazelcast's lifecycle events
 * are the same for a graceful shutdown and for a termination.
 */
public final class ShutdownAnnouncer implements HazelcastInstanceAware, LifecycleListener {

	private static final Log logger = LogFactory.getLog(ShutdownAnnouncer.class);

	private static final String TOPIC = "processhub.shutdowns";

	/**
	 * The time that a lite member allows for the delivery of its announcement. Unlike
	 * other members, a lite member disconnects without waiting for the master.
	 */
	private static final Duration LITE_MEMBER_DELAY = Duration.ofMillis(500);

	private final ShutdownLogFilter filter = new ShutdownLogFilter();

	private ShutdownAnnouncer() {
	}

	/**
	 * Make the member with the given configuration send and receive announcements.
	 * @return the filter for the log of that member
	 */
	public static ShutdownLogFilter register(Config config) {
		ShutdownAnnouncer announcer = new ShutdownAnnouncer();
		config.addListenerConfig(new ListenerConfig(announcer));
		// Global ordering would route the announcement through a partition, and block the
		// shutdown while its owner is unresponsive
		config.addTopicConfig(new TopicConfig(TOPIC).setGlobalOrderingEnabled(false));
		return announcer.filter;
	}

	/**
	 * Announce that a member is about to shut down. Has no effect unless an announcer was
	 * registered for the member.
	 */
	public static void announce(HazelcastInstance instance) {
		try {
			if (instance.getUserContext().containsKey(TOPIC)) {
				Member member = instance.getCluster().getLocalMember();
				instance.getTopic(TOPIC).publish(member.getUuid().toString());
				if (member.isLiteMember()) {
					Thread.sleep(LITE_MEMBER_DELAY.toMillis());
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (RuntimeException ex) {
			logger.debug("Could not announce the shutdown of this member", ex);
		}
	}

	// Hazelcast calls this method more than once before the member joins, and propagates
	// the subscription as part of the join
	@Override
	public void setHazelcastInstance(HazelcastInstance instance) {
		if (instance.getUserContext().putIfAbsent(TOPIC, true) == null) {
			Cluster cluster = instance.getCluster();
			instance.<String>getTopic(TOPIC)
				.addMessageListener((message) -> this.filter.expectShutdown(cluster, message.getMessageObject(),
						message.getPublishingMember().getAddress()));
		}
	}

	@Override
	public void stateChanged(LifecycleEvent event) {
		if (event.getState() == LifecycleEvent.LifecycleState.SHUTTING_DOWN) {
			this.filter.expectLocalShutdown();
		}
	}

}
