/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.ResolvableType;

import io.processhub.annotation.Durability;
import io.processhub.cluster.PayloadCodec;
import io.processhub.store.NamedValues;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.DeclaredValue;
import io.processhub.value.ValueRefusedException;

/**
 * Warns at startup if a process type declares an argument, state, parameter or reply of a
 * type that can never be sent between nodes. Startup does not fail, because such types
 * work on a single node.
 */
public final class SendableTypes {

	private static final Log logger = LogFactory.getLog(SendableTypes.class);

	private static final int MAX_NESTING = 8;

	private SendableTypes() {
	}

	/**
	 * Check the arguments, state, parameters, replies and stream items of process types.
	 * @param hub the hub id
	 * @param types the process types
	 * @param codec the hub's codec
	 */
	public static void check(String hub, Collection<ProcessType> types, PayloadCodec codec) {
		for (ProcessType type : types.stream().filter((each) -> !each.isAlias()).toList()) {
			for (DeclaredValue value : declaredValues(type)) {
				try {
					codec.check(resolve(value.type(), 0).getType());
				}
				catch (ValueRefusedException ex) {
					logger.warn("Hub '%s', process type '%s': %s cannot be sent between nodes: %s".formatted(hub,
							type.currentName(), value.description(), ex.getMessage()));
				}
			}
		}
	}

	private static List<DeclaredValue> declaredValues(ProcessType type) {
		return Stream.concat(type.factory().declaredValues().stream(), type.handlers().declaredValues().stream())
			.toList();
	}

	/**
	 * Return the declared types of the argument and the state of a process type, for
	 * {@link #check} to verify. A type is omitted if its values are serialized as JSON
	 * instead of with the hub's codec.
	 */
	static List<DeclaredValue> ofInstances(Durability durability, Class<?> argumentType, Type state) {
		if (durability == Durability.STORE) {
			return List.of();
		}
		DeclaredValue argument = new DeclaredValue("the argument", ResolvableType.forClass(argumentType));
		return (state instanceof NamedValues) ? List.of(argument)
				: List.of(argument, new DeclaredValue("the state", ResolvableType.forType(state)));
	}

	/**
	 * Replace type variables with their bounds. The depth is limited because a bound may
	 * refer to its own variable.
	 */
	private static ResolvableType resolve(ResolvableType type, int nesting) {
		if (type.isArray() || !type.hasGenerics() || nesting >= MAX_NESTING) {
			return ResolvableType.forClass(type.toClass());
		}
		return ResolvableType.forClassWithGenerics(type.toClass(),
				Arrays.stream(type.getGenerics())
					.map((each) -> resolve(each, nesting + 1))
					.toArray(ResolvableType[]::new));
	}

}
