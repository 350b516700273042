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
 * Checks that other nodes could get the arguments of the processes that start with their
 * hub, and says which part of an argument is to blame.
 *
 * @since 0.1.0
 */
public final class SendableArguments {

	private SendableArguments() {
	}

	/**
	 * Check the arguments of processes.
	 * @param hub the hub id
	 * @param processes the processes that start with the hub
	 * @param codec serializes as the hub does
	 * @throws HubConfigurationException if one of them cannot be serialized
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
	 * Return a path within an argument as it is written in the configuration.
	 */
	private static String propertyName(String path) {
		String dashed = path.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
		return "argument" + (path.startsWith("[") ? "" : ".") + dashed;
	}

}
