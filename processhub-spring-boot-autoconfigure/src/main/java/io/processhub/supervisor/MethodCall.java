/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The wire form of a call of an interface method. It only has fields that every codec can
 * serialize.
 *
 * @param interfaceName the class name of the interface
 * @param method the name of the method
 * @param parameterTypes the class names of the parameters
 * @param arguments the serialized arguments, concatenated
 */
public record MethodCall(String interfaceName, String method, String[] parameterTypes, byte[] arguments) {

	/**
	 * Convert an invocation to its wire form by serializing the arguments.
	 * @throws RuntimeException if an argument cannot be serialized
	 */
	public static MethodCall of(MethodInvocation invocation, PayloadCodec codec) {
		WireWriter writer = new WireWriter(64);
		writer.writeInt(invocation.arguments().length);
		for (Object argument : invocation.arguments()) {
			writer.writeBytes(codec.encode(argument));
		}
		return new MethodCall(invocation.interfaceName(), invocation.method(), invocation.parameterTypes(),
				writer.toByteArray());
	}

	/**
	 * Convert this call to a local invocation by deserializing the arguments.
	 * @throws RuntimeException if the arguments cannot be deserialized
	 */
	public MethodInvocation decode(PayloadCodec codec) {
		if (this.interfaceName == null || this.method == null || this.parameterTypes == null
				|| this.arguments == null) {
			throw new WireException("Method call is incomplete");
		}
		WireReader reader = new WireReader(this.arguments);
		int count = reader.readCount();
		if (count != this.parameterTypes.length) {
			throw new WireException("%s.%s has %d parameters but comes with %d arguments".formatted(this.interfaceName,
					this.method, this.parameterTypes.length, count));
		}
		@Nullable Object[] values = new @Nullable Object[count];
		for (int i = 0; i < count; i++) {
			values[i] = codec.decode(reader.readBytes());
		}
		return new MethodInvocation(this.interfaceName, this.method, this.parameterTypes, values);
	}

	@Override
	public String toString() {
		return this.interfaceName + "." + this.method + "(" + String.join(",", this.parameterTypes) + ")";
	}

}
