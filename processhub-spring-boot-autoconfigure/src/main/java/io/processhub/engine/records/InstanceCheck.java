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
 * The result of comparing the local instance of a process with the directory record of
 * that process. The result determines whether the instance is started, stopped or kept.
 */
public enum InstanceCheck {

	/**
	 * No instance runs here, and none should.
	 */
	ABSENT,

	/**
	 * No instance runs here, but one should.
	 */
	MISSING,

	/**
	 * The instance matches its record.
	 */
	CURRENT,

	/**
	 * The instance should keep running, but adopt the newer epoch or the different
	 * replica number of its record. For example, the epoch is raised after a network
	 * partition has healed or a migration was rolled back.
	 */
	RENEWED,

	/**
	 * The process was assigned to this node anew (with a newer epoch and another token),
	 * so the running instance belongs to an outdated assignment.
	 */
	REPLACED,

	/**
	 * The instance has a newer epoch than its record, because the directory has lost the
	 * assignment.
	 */
	AHEAD,

	/**
	 * An instance runs here but should not, because the process is assigned to another
	 * node, was removed, or has permanently failed.
	 */
	STRAY;

	/**
	 * Compare an instance with the record of its process.
	 * @param here the assignment of the local instance, or {@code null} if there is no
	 * instance
	 * @param record the record that is assigned to this node if there is one, otherwise
	 * another record of the process or {@code null}
	 * @param node the id of this node
	 */
	public static InstanceCheck of(@Nullable Assignment here, @Nullable ProcessRecord record, String node) {
		if (record == null || !record.node().equals(node)) {
			return (here != null) ? STRAY : ABSENT;
		}
		boolean wanted = record.state() != ProcessState.FAILED;
		if (here == null) {
			return wanted ? MISSING : ABSENT;
		}
		boolean same = here.replica() == record.replicaNumber();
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
	 * Return whether a record continues the assignment of an instance, possibly under a
	 * newer epoch. This is the case if both have the same request token.
	 * @param here the assignment of the instance, or {@code null} if there is no instance
	 */
	public static boolean isContinued(@Nullable Assignment here, ProcessRecord record) {
		return isContinued(here, record.token());
	}

	/**
	 * Return whether an instance was assigned by the request with the given token.
	 * @param here the assignment of the instance, or {@code null} if there is no instance
	 */
	public static boolean isContinued(@Nullable Assignment here, long token) {
		return here != null && here.token() == token;
	}

	/**
	 * Return whether a process has been reassigned, to any node, since an instance was
	 * started. This is the case if the record has a newer epoch and a different token.
	 * @param here the assignment of the instance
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
