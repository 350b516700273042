/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.util.concurrent.TimeUnit;

import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigAccessor;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.ServiceConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.services.GracefulShutdownAwareService;
import com.hazelcast.topic.MessageListener;
import com.hazelcast.topic.impl.TopicService;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.MemberNodeContext;

/**
 * Announces the graceful shutdown of a member, and passes the announcements of other
 * members to the {@link ShutdownLogFilter}. Hazelcast has no such announcement: the other
 * members detect a graceful shutdown in the same way as a crash.
 * <p>
 * The topic service is used directly, because an {@code ITopic} routes each message
 * through a partition and blocks while its owner is unresponsive. Members of earlier
 * releases do not subscribe, so they receive nothing.
 */
public final class ShutdownAnnouncer
		implements MemberNodeContext.Callback, HazelcastInstanceAware, GracefulShutdownAwareService {

	private static final Log logger = LogFactory.getLog(ShutdownAnnouncer.class);

	private static final String TOPIC = "processhub.shutdowns";

	private volatile @Nullable Node node;

	private volatile @Nullable ShutdownLogFilter filter;

	private ShutdownAnnouncer() {
	}

	public static void register(Config config) {
		ShutdownAnnouncer announcer = new ShutdownAnnouncer();
		config.addListenerConfig(new ListenerConfig(announcer));
		ConfigAccessor.getServicesConfig(config)
			.addServiceConfig(new ServiceConfig().setEnabled(true).setName(TOPIC).setImplementation(announcer));
	}

	@Override
	public void beforeClusterServices(Node node) {
		this.node = node;
		try {
			this.filter = ShutdownLogFilter.install(node);
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			logger.debug("Could not filter the warnings that this version of Hazelcast logs when a member leaves", ex);
		}
	}

	// Hazelcast calls this method before the member joins, and propagates the
	// subscription as part of the join
	@Override
	public void setHazelcastInstance(HazelcastInstance instance) {
		Node node = this.node;
		ShutdownLogFilter filter = this.filter;
		if (node != null && filter != null) {
			MessageListener<String> listener = (message) -> filter.expectShutdown(message.getMessageObject(),
					message.getPublishingMember().getAddress());
			topics(node).addMessageListener(TOPIC, listener);
		}
	}

	// Hazelcast calls this method while it migrates the partitions of the member, and not
	// at all if the member is terminated
	@Override
	public boolean onShutdown(long timeout, TimeUnit unit) {
		Node node = this.node;
		if (node != null && node.getClusterService().isJoined()) {
			topics(node).publishMessage(TOPIC, node.getThisUuid().toString(), false);
		}
		return true;
	}

	private static TopicService topics(Node node) {
		return node.getNodeEngine().getService(TopicService.SERVICE_NAME);
	}

}
