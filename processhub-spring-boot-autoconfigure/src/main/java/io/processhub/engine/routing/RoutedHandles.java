/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.client.DefaultProcessReference;
import io.processhub.client.ProcessAddress;
import io.processhub.client.ProcessProxy;
import io.processhub.client.ProcessProxy.Mode;
import io.processhub.value.ProcessHandles;
import io.processhub.value.ValueRefusedException;

/**
 * Allows process proxies and references to be sent between nodes, by converting them to
 * and from a serializable description. A description is a list of the process id, the
 * replica number, the spec, the timeout and the name of the mode. For a proxy, the list
 * also contains the proxied interface.
 *
 * @param hub the hub id
 * @param sender supplies the message sender of this node, which is created later than the
 * codec
 */
public record RoutedHandles(String hub, Supplier<MessageSender> sender) implements ProcessHandles {

	private static final int REFERENCE_SIZE = 5;

	private static final String PASS_THE_ID = "Pass the id of the process instead";

	@Override
	public @Nullable Object describe(Object value) {
		if (value instanceof DefaultProcessReference reference) {
			return describe(ProcessReference.class, reference.hub(),
					(reference.sendOptions() == null && reference.idempotencyKey() == null)
							? reference.target().address() : null,
					reference.mode());
		}
		ProcessProxy proxy = ProcessProxy.of(value);
		if (proxy == null) {
			return null;
		}
		List<@Nullable Object> description = describe(proxy.type(), proxy.target().hub(), proxy.target().address(),
				proxy.mode());
		description.add(proxy.type());
		return description;
	}

	private List<@Nullable Object> describe(Class<?> type, String hub, @Nullable ProcessAddress address, Mode mode) {
		if (address == null) {
			throw new ValueRefusedException(type,
					"it has an idempotency key, or it sends durable messages from this node", PASS_THE_ID);
		}
		if (!hub.equals(this.hub)) {
			throw new ValueRefusedException(type, "it belongs to the hub '%s', not to '%s'".formatted(hub, this.hub),
					PASS_THE_ID);
		}
		return new ArrayList<>(Arrays.<@Nullable Object>asList(address.id(), address.replica(), address.creation(),
				address.timeout(), mode.name()));
	}

	@Override
	public Object resolve(Object description) {
		List<?> parts = (List<?>) description;
		ProcessAddress address = new ProcessAddress((String) parts.get(0), (Integer) parts.get(1),
				(ProcessSpec) parts.get(2), (Duration) parts.get(3));
		RoutedTarget target = new RoutedTarget(this.sender.get(), address);
		Mode mode = Mode.valueOf((String) parts.get(4));
		return (parts.size() == REFERENCE_SIZE) ? new DefaultProcessReference(target, mode, null, null)
				: ProcessProxy.create((Class<?>) parts.get(REFERENCE_SIZE), target, mode);
	}

}
