/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.supervisor.persistence.Assignment;

/**
 * The result of comparing the instance of a process on this node with its record. Every
 * decision to fence, adopt or keep an instance is based on it.
 *
 * @since 0.1.0
 */
public enum InstanceCheck {

	/**
	 * There is no instance, and none should run here.
	 */
	ABSENT,

	/**
	 * There is no instance, but one should run here.
	 */
	MISSING,

	/**
	 * It is the one that should run here.
	 */
	CURRENT,

	/**
	 * It should continue under a newer epoch, because its assignment went on after a
	 * split or a move that was given back.
	 */
	RENEWED,

	/**
	 * The process was assigned to this node anew while the instance ran.
	 */
	REPLACED,

	/**
	 * It runs under an epoch that the record does not have yet: the directory has lost
	 * the assignment.
	 */
	AHEAD,

	/**
	 * There is an instance, but none should run here: the process is on another node, was
	 * removed, or was given up.
	 */
	STRAY;

	/**
	 * Compare an instance with the record of its process.
	 * @param here what the instance on this node runs under, or {@code null} if there is
	 * none
	 * @param record the record of the instance that belongs on this node, or another, or
	 * {@code null} if there is none
	 * @param node the id of this node
	 * @return the result
	 */
	public static InstanceCheck of(@Nullable Assignment here, @Nullable ProcessRecord record, String node) {
		if (record == null || !record.node().equals(node)) {
			return (here != null) ? STRAY : ABSENT;
		}
		boolean wanted = record.state() != ProcessState.FAILED;
		if (here == null) {
			return wanted ? MISSING : ABSENT;
		}
		boolean same = here.replica() == record.number();
		if (here.epoch() > record.epoch()) {
			return same ? AHEAD : STRAY;
		}
		if (!wanted) {
			return STRAY;
		}
		if (here.epoch() == record.epoch()) {
			return same ? CURRENT : RENEWED;
		}
		return isReplaced(here, record) ? REPLACED : RENEWED;
	}

	/**
	 * Return whether an instance continues under the assignment of a record, even if
	 * under a newer epoch.
	 * @param here what the instance runs under, or {@code null} if there is none
	 * @param record the record
	 * @return whether both come from the same request
	 */
	public static boolean isContinued(@Nullable Assignment here, ProcessRecord record) {
		return isContinued(here, record.token());
	}

	/**
	 * Return whether an instance continues under an assignment.
	 * @param here what the instance runs under, or {@code null} if there is none
	 * @param token the token of the assignment
	 * @return whether both come from the same request
	 */
	public static boolean isContinued(@Nullable Assignment here, long token) {
		return here != null && here.token() == token;
	}

	/**
	 * Return whether a process was assigned anew since an instance was started, to
	 * whatever node.
	 * @param here what the instance runs under
	 * @param record the record
	 * @return whether the record is newer, and not of the same assignment
	 */
	public static boolean isReplaced(Assignment here, ProcessRecord record) {
		return record.epoch() > here.epoch() && !isContinued(here, record);
	}

	/**
	 * Return whether the instance that the record describes does not run here yet.
	 */
	public boolean isBehind() {
		return this == MISSING || this == RENEWED || this == REPLACED;
	}

}
