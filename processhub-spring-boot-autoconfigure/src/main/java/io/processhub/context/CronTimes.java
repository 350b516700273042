/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * Evaluates cron expressions with the same syntax as Spring's {@code @Scheduled}.
 */
public final class CronTimes {

	private CronTimes() {
	}

	/**
	 * Return the next time that matches a cron expression.
	 * @param expression the cron expression, with six fields
	 * @param zone the time zone in which to evaluate the expression
	 * @param after the instant after which to search
	 * @return the next matching time, or {@code null} if there is none
	 * @throws IllegalArgumentException if the expression is not valid
	 */
	public static @Nullable Instant next(String expression, ZoneId zone, Instant after) {
		ZonedDateTime next = CronExpression.parse(expression).next(after.atZone(zone));
		return (next != null) ? next.toInstant() : null;
	}

}
