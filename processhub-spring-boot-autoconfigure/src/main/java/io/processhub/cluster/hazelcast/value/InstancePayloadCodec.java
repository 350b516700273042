/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Type;
import java.util.Collection;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

import io.processhub.MessageSerializationException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.memory.SizeLimit;
import io.processhub.memory.SizeLimitException;
import io.processhub.value.ProcessHandles;

/**
 * The codec of a Hazelcast instance. A value is either deserialized with its original
 * class, content and ordering, or refused when it is serialized.
 */
public final class InstancePayloadCodec implements PayloadCodec {

	private final String hub;

	private final CodecContext context;

	private final ValueReader reader;

	private final DeclaredTypeCheck declaredTypes;

	/**
	 * Create the codec of a hub on a member.
	 * @param hub the hub id
	 * @param instance the member
	 */
	public InstancePayloadCodec(String hub, HazelcastInstance instance) {
		this(hub, new InstanceSerialization(instance), instance.getConfig().getClassLoader());
	}

	/**
	 * Create a codec that works without a member.
	 * @param hub the hub id
	 * @param config the configuration that a member would have
	 */
	public InstancePayloadCodec(String hub, Config config) {
		this(hub, InstanceSerialization.of(config), config.getClassLoader());
	}

	InstancePayloadCodec(String hub, InstanceSerialization serialization, @Nullable ClassLoader classLoader) {
		this.hub = hub;
		this.context = CodecContext.of(hub, serialization, classLoader);
		this.reader = new ValueReader(this.context);
		this.declaredTypes = new DeclaredTypeCheck(this.context.types(), this.context.classes());
	}

	private InstancePayloadCodec(InstancePayloadCodec codec, CodecContext context) {
		this.hub = codec.hub;
		this.context = context;
		this.reader = new ValueReader(context);
		this.declaredTypes = codec.declaredTypes;
	}

	@Override
	public PayloadCodec withHandles(ProcessHandles handles) {
		return new InstancePayloadCodec(this, this.context.with(this.context.allowed(), handles));
	}

	@Override
	public PayloadCodec withExceptions(Collection<Class<?>> declared) {
		return declared.isEmpty() ? this : new InstancePayloadCodec(this,
				this.context.with(this.context.allowed().withExceptions(declared), this.context.handles()));
	}

	@Override
	public void declare(Collection<Class<?>> classes) {
		this.context.classes().declare(classes);
	}

	@Override
	public void check(Type type) {
		this.declaredTypes.check(type);
	}

	@Override
	public byte[] encode(@Nullable Object value) {
		try {
			return ValueWriter.toBytes(value, this.context);
		}
		catch (SizeLimitException ex) {
			throw new MessageSerializationException(this.hub, null,
					"A %s takes more than the limit of %d bytes".formatted(typeOf(value), SizeLimit.current(MAX_SIZE)),
					ex);
		}
		catch (RuntimeException | Error ex) {
			Throwable cause = (ex instanceof StackOverflowError && value != null) ? Refusals.tooDeep(value.getClass())
					: ex;
			throw new MessageSerializationException(this.hub, null,
					"Cannot serialize a %s: %s".formatted(typeOf(value), ErrorText.message(cause)), cause);
		}
	}

	private static String typeOf(@Nullable Object value) {
		return (value != null) ? value.getClass().getName() : "null";
	}

	@Override
	public @Nullable Object decode(byte[] bytes) {
		try {
			return this.reader.read(bytes);
		}
		catch (UnreadableValueException ex) {
			throw new MessageSerializationException(this.hub, null,
					"Cannot deserialize what another node sent: " + ex.getMessage(), ex);
		}
		catch (RuntimeException | Error ex) {
			throw new MessageSerializationException(this.hub, null,
					"Cannot deserialize what another node sent; its class must be on the class path of every node, and "
							+ "if it is Serializable, among the classes that may be deserialized ("
							+ ErrorText.rootMessage(ex) + ")",
					ex);
		}
	}

}
