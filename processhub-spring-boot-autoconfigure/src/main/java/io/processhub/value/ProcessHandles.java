/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import org.jspecify.annotations.Nullable;

/**
 * Converts process clients and process references to serializable descriptions and back.
 * Clients and references are bound to one node, so a codec cannot send them as they are.
 * Thread-safe.
 */
public interface ProcessHandles {

	/**
	 * Return the description of a client or a reference.
	 * @param value any object
	 * @return a value that a codec can send, or {@code null} if the object is neither a
	 * client nor a reference
	 * @throws ValueRefusedException if the object cannot be used on another node
	 */
	@Nullable Object describe(Object value);

	/**
	 * Create a client or a reference that is bound to this node.
	 * @param description the result of {@link #describe} on any node of the hub
	 * @return the client or reference
	 */
	Object resolve(Object description);

}
