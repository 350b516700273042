/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.lang.reflect.Type;
import java.util.Collection;

import org.jspecify.annotations.Nullable;

import io.processhub.value.ProcessHandles;
import io.processhub.value.ValueRefusedException;

/**
 * Serializes and deserializes application values: arguments, messages, replies and state.
 * Thread-safe. A codec may block the first time that it encounters a type, so it must not
 * be used on a thread of the cluster library.
 */
public interface PayloadCodec {

	/**
	 * The maximum size of a serialized value, in bytes.
	 */
	int MAX_SIZE = 16 * 1024 * 1024;

	/**
	 * Serialize a value.
	 * @throws RuntimeException if the value is too large, or would not be deserialized
	 * unchanged; in the latter case, the cause is a {@link ValueRefusedException}
	 */
	byte[] encode(@Nullable Object value);

	/**
	 * Deserialize a value.
	 * @throws RuntimeException if the bytes are malformed or do not match the classes of
	 * this node
	 */
	@Nullable Object decode(byte[] bytes);

	/**
	 * Check in advance whether values of a declared type can be serialized. A type is
	 * accepted if that depends on the run-time class of each value, as it does for an
	 * interface.
	 * @throws ValueRefusedException if all values of the type would be refused
	 */
	default void check(Type type) {
	}

	/**
	 * Declare the classes that the hub expects, so that the codec finds them by their
	 * former names. Called before any value is deserialized.
	 * @param classes the classes of messages, replies and arguments
	 */
	default void declare(Collection<Class<?>> classes) {
	}

	/**
	 * Return a codec that can also serialize process handles: the client proxies and
	 * {@code ProcessReference} objects that point to the processes of a hub.
	 * @param handles the converter for client proxies and references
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
