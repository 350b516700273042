/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * The dead letters that match a filter.
 *
 * @param selection identifies the counted dead letters
 * @param complete whether all dead letters have been examined
 * @param groups the largest groups, in descending order of size
 * @param letters the first dead letters, in the order of their recipients
 */
public record DeadLetterSummary(SelectionDigest selection, boolean complete, List<Group> groups,
		List<MessageInfo> letters) {

	/**
	 * Convert this summary to JSON, with the requesters of its first dead letters.
	 */
	public CompletionStage<Map<String, Object>> toJson(ProcessInspection processes) {
		return processes.explain(this.letters)
			.thenApply((reports) -> ReportJson.object("count", this.selection.count(), "complete", this.complete,
					"confirm", this.selection.toString(), "groups", this.groups.stream().map(this::toJson).toList(),
					"letters", reports.stream().map((report) -> toJson(report.info(), report.requester())).toList()));
	}

	private Map<String, Object> toJson(Group group) {
		FailureCause cause = group.cause();
		return ReportJson.object("cause", cause.id(), "message", cause.message(), "exception", cause.exception(),
				"pattern", cause.pattern(), "count", group.selection().count(), "confirm", group.selection().toString(),
				"oldest", toJson(group.oldest(), null));
	}

	private Map<String, Object> toJson(MessageInfo letter, @Nullable String requester) {
		// The id is a string, because it may exceed the precision of a JavaScript number
		return ReportJson.object("id", String.valueOf(letter.id()), "process", letter.processId(), "task",
				TaskQueueIds.taskOf(letter.processId()), "requester", requester, "name", letter.name(), "sentAt",
				letter.sentAt().toString(), "attempts", letter.attempts(), "error", letter.error());
	}

	/**
	 * The dead letters with the same cause.
	 *
	 * @param cause the cause
	 * @param selection identifies the dead letters
	 * @param oldest the dead letter that was sent first
	 */
	public record Group(FailureCause cause, SelectionDigest selection, MessageInfo oldest) {

		public Group plus(Group other) {
			return new Group(this.cause, this.selection.plus(other.selection),
					other.oldest.sentAt().isBefore(this.oldest.sentAt()) ? other.oldest : this.oldest);
		}

	}

}
