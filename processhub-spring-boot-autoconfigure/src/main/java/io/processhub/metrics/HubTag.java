/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.util.Locale;

import io.micrometer.common.docs.KeyName;

/**
 * The tags of the meters of a hub. All of them have low cardinality.
 *
 * @since 0.1.0
 */
public enum HubTag implements KeyName {

	/**
	 * The hub id.
	 */
	HUB,

	/**
	 * The name of the process type.
	 */
	TYPE,

	/**
	 * The role of an instance: {@code active} or {@code passive}.
	 */
	ROLE,

	/**
	 * The state of a process: {@code running}, {@code failed} or {@code waiting}.
	 */
	STATE,

	/**
	 * Why an instance was started: {@code requested}, {@code moved} or
	 * {@code taken-over}.
	 */
	CAUSE,

	/**
	 * Why an instance was stopped: {@code stopped}, {@code migrated}, {@code shutdown},
	 * {@code fenced} or {@code partitioned}.
	 */
	REASON,

	/**
	 * The outcome of the measured operation. The values depend on the meter.
	 */
	OUTCOME,

	/**
	 * The location of the called process: {@code local} or {@code remote}.
	 */
	PLACE,

	/**
	 * The called interface and method, or the class of the message.
	 */
	METHOD,

	/**
	 * The percentile of a duration: {@code 50} or {@code 99}.
	 */
	PERCENTILE,

	/**
	 * Why a durable message has not been handled: {@code waiting}, {@code retrying},
	 * {@code stuck} or {@code dead}.
	 */
	STATUS;

	@Override
	public String asString() {
		return value(this);
	}

	/**
	 * Convert an enum constant to the lower-case, dashed form that is used in tags.
	 */
	static String value(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
