/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a {@link BulkRequest}.
 *
 * @param id the id of the operation
 * @param action the change that the operation makes
 * @param status the status of the operation
 * @param total the number of selected messages
 * @param changed the number of messages that have been redriven or dropped
 * @param updatedAt the time of this snapshot
 * @param reason why the operation was refused or interrupted, otherwise {@code null}
 */
public record BulkProgress(String id, BulkRequest.Action action, Status status, long total, long changed,
		Instant updatedAt, @Nullable String reason) {

	public boolean isActive() {
		return this.status == Status.SELECTING || this.status == Status.RUNNING;
	}

	/**
	 * Return the status of the response to the request that has started the operation.
	 */
	public int httpStatus() {
		return switch (this.status) {
			case SELECTING, RUNNING -> HttpURLConnection.HTTP_ACCEPTED;
			case COMPLETED, STOPPED -> HttpURLConnection.HTTP_OK;
			case REFUSED -> HttpURLConnection.HTTP_CONFLICT;
			case INTERRUPTED -> HttpURLConnection.HTTP_UNAVAILABLE;
		};
	}

	public Map<String, Object> toJson() {
		return ReportJson.object("id", this.id, "action", this.action.name().toLowerCase(Locale.ROOT), "status",
				this.status.name().toLowerCase(Locale.ROOT), "total", this.total, "changed", this.changed, "updatedAt",
				this.updatedAt.toString(), "reason", this.reason);
	}

	public static Map<String, Object> listToJson(List<BulkProgress> operations) {
		return ReportJson.object("operations", operations.stream().map(BulkProgress::toJson).toList());
	}

	/**
	 * The statuses of an operation. The names are stored.
	 */
	public enum Status {

		/** The messages are being selected, and none has been changed. */
		SELECTING,

		/** The selected messages are being changed. */
		RUNNING,

		/** Each selected message has been changed, unless it had left its status. */
		COMPLETED,

		/** An operator has stopped the operation. */
		STOPPED,

		/** The selection differs from the confirmed one, so nothing was changed. */
		REFUSED,

		/** The node or the database has failed. */
		INTERRUPTED

	}

}
