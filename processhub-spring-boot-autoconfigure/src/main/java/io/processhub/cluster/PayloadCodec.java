/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.lang.reflect.Type;
import java.util.Collection;

import org.jspecify.annotations.Nullable;

import io.processhub.value.PeerVersions;
import io.processhub.value.ProcessHandles;
import io.processhub.value.ValueRefusedException;

/**
 * Turns what users send (arguments, messages, answers, states) into bytes and back.
 * Thread-safe. May block the first time that it meets a type, so it is never used on a
 * thread of the cluster library.
 *
 * @since 0.1.0
 */
public interface PayloadCodec {

	/**
	 * The greatest size of a value, in bytes.
	 */
	int MAX_SIZE = 16 * 1024 * 1024;

	/**
	 * Serialize a value.
	 * @param value the value
	 * @return its bytes
	 * @throws RuntimeException if the value is too large, or would not be read back as it
	 * is; in that case, the cause is a {@link ValueRefusedException}
	 */
	byte[] encode(@Nullable Object value);

	/**
	 * Deserialize a value.
	 * @param bytes the bytes of the value
	 * @return the value
	 * @throws RuntimeException if the bytes are not those of a value that this node knows
	 */
	@Nullable Object decode(byte[] bytes);

	/**
	 * Find out whether values of a declared type can be serialized, before there are any.
	 * Types that depend on the run-time class, such as interfaces, pass.
	 * @param type the declared type
	 * @throws ValueRefusedException if it is certain that they would be refused
	 */
	default void check(Type type) {
	}

	/**
	 * Return the codec for one hub. While the hub has older nodes, that codec writes only
	 * formats that those nodes can read.
	 * @param peers reports whether the hub has older nodes
	 * @return the codec, which may be this one
	 */
	default PayloadCodec forHub(PeerVersions peers) {
		return this;
	}

	/**
	 * Return a codec that also sends the clients and references of a hub.
	 * @param handles converts them
	 * @return the codec, which may be this one
	 */
	default PayloadCodec withHandles(ProcessHandles handles) {
		return this;
	}

	/**
	 * Return a codec that also accepts the exceptions that a method declares, and their
	 * subclasses, whatever their package is.
	 * @param declared the exception types
	 * @return the codec, which may be this one
	 */
	default PayloadCodec withExceptions(Collection<Class<?>> declared) {
		return this;
	}

}
