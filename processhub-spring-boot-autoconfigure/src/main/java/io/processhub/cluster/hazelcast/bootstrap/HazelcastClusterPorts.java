/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import io.processhub.cluster.Broadcast;
import io.processhub.cluster.Directory;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.Registration;

/**
 * The cluster services of one hub.
 *
 * @param membership the members of the cluster
 * @param directory the hub's directory
 * @param messaging the messaging between the hub's nodes
 * @param broadcast the broadcast to the hub on all other members
 * @param codec the codec for application values
 * @param registration releases the resources of these services
 */
public record HazelcastClusterPorts(Membership membership, Directory directory, Messaging messaging,
		Broadcast broadcast, PayloadCodec codec, Registration registration) implements AutoCloseable {

	/**
	 * Stop sending and receiving messages. The content of the directory remains in the
	 * cluster.
	 */
	@Override
	public void close() {
		this.registration.close();
	}

}
