/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.util.StringUtils;

import io.processhub.store.StoredRequest.Status;

/**
 * A row of the table of requests, to which each message of the request contributes.
 */
final class ConvertedRequest {

	static final String COLUMNS = "REQUEST_ID, HUB_ID, REQUESTER, TYPE, RECIPIENT, FAILURE_REPORTED, SENT_AT, "
			+ "NAME_HASH, STATUS, CANCELLATION, DEADLINE, DUE_AT, BODY";

	private final String id;

	private final String requester;

	private final String type;

	private final String recipient;

	private final boolean failureReported;

	private final long sentAt;

	private @Nullable String nameHash;

	private Status status = Status.SENT;

	private boolean cancelled;

	private @Nullable Long deadline;

	private @Nullable Long dueAt;

	private byte @Nullable [] body;

	ConvertedRequest(String id, String requester, String type, String recipient, boolean failureReported, long sentAt) {
		this.id = id;
		this.requester = requester;
		this.type = StringUtils.truncate(type, 200);
		this.recipient = recipient;
		this.failureReported = failureReported;
		this.sentAt = sentAt;
	}

	static ConvertedRequest of(ResultSet stored) throws SQLException {
		ConvertedRequest row = new ConvertedRequest(stored.getString(1), stored.getString(3), stored.getString(4),
				stored.getString(5), stored.getBoolean(6), stored.getLong(7));
		row.nameHash = stored.getString(8);
		row.status = Status.valueOf(stored.getString(9));
		row.cancelled = stored.getString(10) != null;
		row.deadline = stored.getObject(11, Long.class);
		row.dueAt = stored.getObject(12, Long.class);
		row.body = stored.getBytes(13);
		return row;
	}

	/**
	 * Add what a message says about the request.
	 * @param awaited whether the recipient lists the request as waiting for its result
	 */
	void add(OldRequestMessage message, boolean isCancelled, boolean awaited) {
		this.nameHash = message.nameHash();
		if (message.isParked()) {
			// The recipient has replied or is gone if it does not list the request
			this.status = awaited ? Status.AWAITING_RESULT : Status.RECIPIENT_DELETED;
			this.body = message.body();
			dueBy(awaited ? null : (Long) 0L);
		}
		else if (message.isWatchdog() && this.body == null) {
			this.status = Status.CHECKPOINTED;
			this.body = message.body();
			dueBy(Objects.requireNonNullElse(message.dueAt(), 0L));
		}
		else if (message.hasBegun() && this.status == Status.SENT) {
			this.status = Status.BEGUN;
		}
		if (this.deadline == null) {
			this.deadline = message.isPendingTimeout() ? message.dueAt() : message.cancelAt();
			dueBy(this.deadline);
		}
		if (isCancelled) {
			this.cancelled = true;
			dueBy(0L);
		}
	}

	private void dueBy(@Nullable Long time) {
		if (time != null && (this.dueAt == null || time < this.dueAt)) {
			this.dueAt = time;
		}
	}

	Object[] values(String hub) {
		return new Object[] { this.id, hub, this.requester, this.type, this.recipient, this.failureReported,
				this.sentAt, new SqlParameterValue(Types.VARCHAR, this.nameHash), this.status.name(),
				new SqlParameterValue(Types.VARCHAR, this.cancelled ? "REQUESTED" : null),
				new SqlParameterValue(Types.BIGINT, this.deadline), new SqlParameterValue(Types.BIGINT, this.dueAt),
				new SqlParameterValue(Types.VARBINARY, this.body) };
	}

}
