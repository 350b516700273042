/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotReply;

/**
 * The port to the directory of a hub: the backed-up, slotted record of what should run
 * where. Each command is one atomic step on its slot; a change is acknowledged once the
 * backups have it, or have failed to reply in time. A change whose witness is not a
 * member where it arrives is rejected. Thread-safe; never blocks. Stages complete on any
 * thread.
 *
 * @since 0.1.0
 */
public interface Directory {

	/**
	 * Carry out a command on each of some slots, all at once. A command may be carried
	 * out more than once if a member dies meanwhile.
	 * @param commands the commands by slot
	 * @return the replies by slot; fails as a whole if any slot failed, though others may
	 * have been changed
	 */
	CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands);

	/**
	 * Carry out changes as {@link #execute} does, but fail unless every backup that the
	 * cluster can provide is known to have them.
	 * @param commands the commands by slot
	 * @return the replies by slot; after a failure, the slots may have been changed
	 */
	default CompletionStage<Map<Integer, SlotReply>> executeBackedUp(Map<Integer, SlotCommand> commands) {
		return execute(commands);
	}

	/**
	 * Return whether every slot has all its copies now, so that it survives the end of
	 * any member.
	 * @return whether it has
	 */
	CompletionStage<Boolean> isSafe();

	/**
	 * Return the slots that this member is the owner of now: every slot has one owner in
	 * a settled cluster.
	 * @return the slots
	 */
	List<Integer> ownedSlots();

	/**
	 * Return whether a slot has an owner, as far as this member knows. One that was lost
	 * with its member has none until a backup has taken its place, and a command for it
	 * waits for that.
	 * @param slot the slot
	 * @return whether it has
	 */
	default boolean isOwned(int slot) {
		return true;
	}

	/**
	 * Return how many backups each slot is configured to have.
	 * @return the number of backups
	 */
	default int backupCount() {
		return 1;
	}

	/**
	 * Return the settings of the directory that should be the same on all members.
	 * @return a short text, which is shown to the user
	 */
	default String signature() {
		return "";
	}

}
