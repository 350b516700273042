/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * The events of a hub for which handlers can be registered.
 * <p>
 * Each node calls the handlers of a hub one at a time, in the order in which the events
 * occurred on that node. This does not apply to a {@link ChildDataAlterer}. Events occur
 * in the following sequences:
 * <ul>
 * <li>A process is started. On the caller's node: {@code CHILD_DATA_ALTER}. On the node
 * that runs the process: {@code PRE_CHILDREN_START}, {@code REGISTRY_INSERTED},
 * {@code POST_CHILDREN_START}, {@code PROCESS_STARTUPS}.</li>
 * <li>A process moves. On the old node: {@code PRE_CHILDREN_REDISTRIBUTION}. Then on the
 * new node: {@code PRE_CHILDREN_START}, {@code POST_CHILDREN_START},
 * {@code PROCESS_STARTUPS}. Then on the old node: {@code CHILDREN_MIGRATED}.</li>
 * <li>A node joins. On the other nodes: {@code PRE_CLUSTER_JOIN},
 * {@code POST_CLUSTER_JOIN}, {@code PRE_NODES_REDISTRIBUTION},
 * {@code LOCK_STATE_UPDATED}, the events of the moves, {@code POST_NODES_REDISTRIBUTION},
 * {@code LOCK_STATE_UPDATED}.</li>
 * <li>A node shuts down. On that node: {@code COORDINATOR_SHUTDOWN}, then the events of
 * the moves. On the other nodes: {@code PRE_CLUSTER_LEAVE},
 * {@code PRE_NODES_REDISTRIBUTION}, {@code POST_NODES_REDISTRIBUTION},
 * {@code POST_CLUSTER_LEAVE}.</li>
 * <li>A node is killed. On the other nodes: {@code PRE_CLUSTER_LEAVE},
 * {@code POST_CLUSTER_LEAVE}, {@code PRE_NODES_REDISTRIBUTION},
 * {@code LOCK_STATE_UPDATED}, {@code PRE_CHILDREN_START},
 * {@code POST_NODES_REDISTRIBUTION}, {@code LOCK_STATE_UPDATED}.
 * {@code POST_CHILDREN_START} and {@code PROCESS_STARTUPS} are published when the
 * instances have started.</li>
 * </ul>
 *
 * @since 0.1.0
 */
public enum HookKey {

	/**
	 * Another node is about to join.
	 */
	PRE_CLUSTER_JOIN(PreClusterJoin.class),

	/**
	 * Another node has joined.
	 */
	POST_CLUSTER_JOIN(PostClusterJoin.class),

	/**
	 * Another node has stopped accepting processes, for example because it is shutting
	 * down. If a node is lost without warning, this event is published after the loss,
	 * just before {@link #POST_CLUSTER_LEAVE}.
	 */
	PRE_CLUSTER_LEAVE(PreClusterLeave.class),

	/**
	 * Another node has left.
	 */
	POST_CLUSTER_LEAVE(PostClusterLeave.class),

	/**
	 * A process was added to this node's registry.
	 */
	REGISTRY_INSERTED(RegistryInserted.class),

	/**
	 * A process was removed from this node's registry.
	 */
	REGISTRY_REMOVED(RegistryRemoved.class),

	/**
	 * Processes have moved to another node.
	 */
	CHILDREN_MIGRATED(ChildrenMigrated.class),

	/**
	 * A request to start processes was forwarded to the node that they belong on.
	 */
	FORWARDED_MIGRATION(ForwardedMigration.class),

	/**
	 * This node has started or finished moving or taking over processes.
	 */
	LOCK_STATE_UPDATED(LockStateUpdated.class),

	/**
	 * Processes are about to be redistributed, because the nodes have changed.
	 */
	PRE_NODES_REDISTRIBUTION(PreNodesRedistribution.class),

	/**
	 * This node has finished redistributing processes after the nodes have changed.
	 */
	POST_NODES_REDISTRIBUTION(PostNodesRedistribution.class),

	/**
	 * Instances are about to start on this node.
	 */
	PRE_CHILDREN_START(PreChildrenStart.class),

	/**
	 * Instances have started on this node, or have failed to start.
	 */
	POST_CHILDREN_START(PostChildrenStart.class),

	/**
	 * Processes are about to move to another node.
	 */
	PRE_CHILDREN_REDISTRIBUTION(PreChildrenRedistribution.class),

	/**
	 * The hub stops on this node.
	 */
	COORDINATOR_SHUTDOWN(CoordinatorShutdown.class),

	/**
	 * Processes have started on this node.
	 */
	PROCESS_STARTUPS(ProcessStartups.class),

	/**
	 * A process was restarted on this node.
	 */
	PROCESS_RESTARTED(ProcessRestarted.class),

	/**
	 * A process is about to be started, and may be altered.
	 */
	CHILD_DATA_ALTER(ChildDataAlter.class);

	private final Class<? extends HookPayload> payloadType;

	HookKey(Class<? extends HookPayload> payloadType) {
		this.payloadType = payloadType;
	}

	/**
	 * Return the type of the payload that the handlers of this key receive.
	 * @return the payload type, which is unique to this key
	 */
	public Class<? extends HookPayload> payloadType() {
		return this.payloadType;
	}

	/**
	 * Return the key for the given payload type.
	 * @param payloadType the class of the payload
	 * @return the key
	 * @throws IllegalArgumentException if the class is not the payload type of any key
	 */
	public static HookKey of(Class<?> payloadType) {
		for (HookKey key : values()) {
			if (key.payloadType == payloadType) {
				return key;
			}
		}
		throw new IllegalArgumentException("'%s' is not the payload of a hook".formatted(payloadType.getName()));
	}

}
