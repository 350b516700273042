/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The recorded starts of a message. The record is a prefix of the last error, so any
 * result removes it without a further write. Its text is part of the persistence format.
 *
 * @param starts the number of recorded starts since the last result
 * @param probedAt when a node has asked whether the last run is alive, in epoch
 * milliseconds, or 0 if no such probe is unanswered
 * @param error the error of the last failed attempt, or an empty string
 */
record RunRecord(int starts, long probedAt, String error) {

	private static final Pattern TEXT = Pattern
		.compile("Starts without a result: (\\d)(?:; probed at (\\d{1,18}))?(?:; last error: (.*))?", Pattern.DOTALL);

	static RunRecord parse(String text) {
		Matcher parts = TEXT.matcher(text);
		if (!parts.matches()) {
			return new RunRecord(0, 0, text);
		}
		return new RunRecord(Integer.parseInt(parts.group(1)),
				Long.parseLong(Objects.requireNonNullElse(parts.group(2), "0")),
				Objects.requireNonNullElse(parts.group(3), ""));
	}

	RunRecord withNextStart() {
		return new RunRecord(this.starts + 1, 0, this.error);
	}

	RunRecord withProbe(long millis) {
		return new RunRecord(this.starts, millis, this.error);
	}

	String text() {
		if (this.starts == 0) {
			return this.error;
		}
		return "Starts without a result: " + this.starts + ((this.probedAt != 0) ? "; probed at " + this.probedAt : "")
				+ (this.error.isEmpty() ? "" : "; last error: " + this.error);
	}

}
