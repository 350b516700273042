/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.function.BiFunction;

import io.processhub.annotation.Durability;
import io.processhub.value.Draw.Codec;

/**
 * The ways in which a value leaves a process.
 */
enum Way {

	STORED_STATE(Codec.STORED, (route, value) -> route.stateFields(value, Durability.STORE)),

	MOVED_STATE_FIELDS(Codec.STORED, (route, value) -> route.stateFields(value, Durability.PERIODIC)),

	STORED_HANDOVER_STATE(Codec.STORED, (route, value) -> route.handoverState(value, Durability.STORE)),

	MOVED_HANDOVER_STATE(Codec.BETWEEN_NODES, (route, value) -> route.handoverState(value, Durability.PERIODIC)),

	MESSAGE(Codec.BETWEEN_NODES, Route::message),

	METHOD_ARGUMENT(Codec.BETWEEN_NODES, Route::methodArgument),

	REPLY_OR_STREAM_ITEM(Codec.BETWEEN_NODES, Route::reply),

	EXCEPTION(Codec.BETWEEN_NODES, Route::exception),

	DURABLE_MESSAGE(Codec.STORED, Route::durableMessage),

	STORED_REMINDER(Codec.STORED, (route, value) -> route.reminder(value, true)),

	REMINDER(Codec.BETWEEN_NODES, (route, value) -> route.reminder(value, false)),

	STORED_START_ARGUMENT(Codec.STORED, (route, value) -> route.startArgument(value, true)),

	START_ARGUMENT(Codec.BETWEEN_NODES, (route, value) -> route.startArgument(value, false));

	final Codec codec;

	final BiFunction<Route, Draw, Route.Trip> trip;

	Way(Codec codec, BiFunction<Route, Draw, Route.Trip> trip) {
		this.codec = codec;
		this.trip = trip;
	}

}
