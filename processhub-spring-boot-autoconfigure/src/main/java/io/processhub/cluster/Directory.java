/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotReply;

/**
 * Access to the directory of a hub, which records which process should run on which node.
 * The directory is divided into slots (shards), and each slot has backups on other
 * members. Each command is applied atomically to its slot. A change is acknowledged once
 * the backups have applied it, or have failed to reply in time.
 * <p>
 * Each change carries the member id that its sender had when it loaded the directory. If
 * the receiving cluster has no member with that id, the change is rejected, because it
 * was prepared on the other side of a network partition.
 * <p>
 * Implementations are thread-safe and never block. The returned stages may complete on
 * any thread.
 */
public interface Directory {

	/**
	 * Execute one command on each of the given slots, in parallel. A command may be
	 * executed more than once if a member dies in the meantime.
	 * @param commands the commands by slot
	 * @return the replies by slot. The stage fails if any slot has failed, although other
	 * slots may have been changed
	 */
	CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands);

	/**
	 * Execute changes as {@link #execute} does, but fail unless all backups have
	 * confirmed them. A cluster with too few members for the configured backup count
	 * needs only the backups that it can have.
	 * @param commands the commands by slot
	 * @return the replies by slot; after a failure, the slots may have been changed
	 */
	default CompletionStage<Map<Integer, SlotReply>> executeBackedUp(Map<Integer, SlotCommand> commands) {
		return execute(commands);
	}

	/**
	 * Return whether every slot has its configured backups, as far as the cluster size
	 * allows. With at least one backup, the directory then survives the loss of any one
	 * member.
	 */
	CompletionStage<Boolean> isSafe();

	/**
	 * Return the slots that this member currently owns. In a stable cluster, every slot
	 * has exactly one owner.
	 */
	List<Integer> ownedSlots();

	/**
	 * Return whether a slot has an owner, as far as this member knows. A slot whose owner
	 * has failed has none until a backup is promoted, and commands for that slot wait
	 * until then.
	 */
	default boolean isOwned(int slot) {
		return true;
	}

	/**
	 * Return the configured number of backups per slot.
	 */
	default int backupCount() {
		return 1;
	}

	/**
	 * Return a short description of the directory settings that should be equal on all
	 * members, such as "backup count 1". Nodes compare their descriptions, and show them
	 * to the user if they differ.
	 */
	default String signature() {
		return "";
	}

	/**
	 * Ask the directory to postpone its rebalancing after the loss of a member, because a
	 * migrating slot accepts no claims. The promotion of backups is never postponed, and
	 * the rebalancing only briefly.
	 * @param failingOver whether processes still wait for their failover; must not block
	 * @return the registration, which the caller closes
	 */
	default Registration deferRebalancingWhile(BooleanSupplier failingOver) {
		return () -> {
		};
	}

}
