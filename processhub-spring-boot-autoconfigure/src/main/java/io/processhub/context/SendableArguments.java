/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Collection;
import java.util.Locale;

import io.processhub.MessageSerializationException;
import io.processhub.ProcessSpec;
import io.processhub.cluster.PayloadCodec;
import io.processhub.value.ValueRefusedException;

/**
 * Checks that the arguments of the processes that start with a hub can be serialized for
 * other nodes, and reports which part of an argument cannot.
 */
public final class SendableArguments {

	private SendableArguments() {
	}

	/**
	 * Check the arguments of the given processes.
	 * @param hub the hub id
	 * @param processes the processes that start with the hub
	 * @param codec the hub's codec
	 * @throws HubConfigurationException if an argument cannot be serialized
	 */
	public static void check(String hub, Collection<ProcessSpec> processes, PayloadCodec codec) {
		for (ProcessSpec process : processes) {
			try {
				codec.encode(process.argument());
			}
			catch (MessageSerializationException ex) {
				throw of(hub, process, ex);
			}
		}
	}

	private static HubConfigurationException of(String hub, ProcessSpec process, MessageSerializationException cause) {
		ValueRefusedException refusal = ValueRefusedException.find(cause);
		String reason = (refusal != null && !refusal.getPath().isEmpty())
				? "because of '%s', which is a %s".formatted(propertyName(refusal.getPath()), refusal.getTypeName())
				: String.valueOf(cause.getMessage());
		return new HubConfigurationException(hub,
				"The argument of the process '%s' under 'processhub.hubs.%s.processes' cannot be sent to other nodes: %s."
					.formatted(process.id(), hub, reason),
				"Change the class of the argument of type '%s', for example to String or a number."
					.formatted(process.type()),
				cause);
	}

	/**
	 * Convert a field path within an argument to the corresponding property name.
	 */
	private static String propertyName(String path) {
		String dashed = path.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
		return "argument" + (path.startsWith("[") ? "" : ".") + dashed;
	}

}
