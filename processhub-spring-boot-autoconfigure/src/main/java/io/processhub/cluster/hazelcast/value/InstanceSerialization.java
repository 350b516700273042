/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.Externalizable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.ManagedContext;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.AbstractSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.serialization.impl.InternalGenericRecord;
import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.internal.serialization.impl.compact.SchemaService;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the serialization service of a Hazelcast instance. Hazelcast has no public API
 * for that service, so this class encapsulates the access to the internal one.
 */
final class InstanceSerialization {

	private static final int PORTABLE = -1;

	private static final int DATA_SERIALIZABLE = -2;

	private static final int COMPACT = -55;

	private static final int JAVA_SERIALIZABLE = -100;

	private static final int JAVA_EXTERNALIZABLE = -101;

	private final InternalSerializationService serialization;

	/**
	 * A second serialization service with the same configuration. The regular service
	 * blocks until all members have received the Compact schema of a class, whereas this
	 * one fails quickly. It is the same object as {@link #serialization} if no second
	 * service could be created.
	 */
	private final InternalSerializationService failFast;

	private final @Nullable JavaSerializationFilterConfig filter;

	private final ConfiguredTypes configured;

	/**
	 * Whether Hazelcast stores the output of Java serialization unchanged, for example
	 * without compression. If so, bytes that the codec has already serialized only need
	 * Hazelcast's header, and the value is not serialized twice.
	 */
	private final boolean plainJavaStreams;

	InstanceSerialization(HazelcastInstance instance) {
		this((InternalSerializationService) ((SerializationServiceSupport) instance).getSerializationService(),
				instance.getConfig(), schemas(instance));
	}

	InstanceSerialization(InternalSerializationService serialization, Config config, @Nullable SharedSchemas schemas) {
		this.failFast = (schemas != null) ? service(config, schemas) : serialization;
		this.serialization = serialization;
		this.plainJavaStreams = !config.getSerializationConfig().isEnableCompression()
				&& config.getSerializationConfig().isEnableSharedObject();
		this.filter = config.getSerializationConfig().getJavaSerializationFilterConfig();
		this.configured = ConfiguredTypes.of(config.getSerializationConfig(), config.getClassLoader());
	}

	/**
	 * Create the serialization for a configuration, without starting an instance.
	 */
	static InstanceSerialization of(Config config) {
		return new InstanceSerialization(service(config, new LocalSchemas()), config, null);
	}

	private static InternalSerializationService service(Config config, SchemaService schemas) {
		return new DefaultSerializationServiceBuilder().setClassLoader(config.getClassLoader())
			.setConfig(config.getSerializationConfig())
			.setSchemaService(schemas)
			.build();
	}

	private static @Nullable SharedSchemas schemas(HazelcastInstance instance) {
		SerializationConfig config = instance.getConfig().getSerializationConfig();
		// Return null, which disables the failFast service, if the application has custom
		// serializers. Building that second service would initialize them again.
		boolean plain = config.getSerializerConfigs().isEmpty() && config.getGlobalSerializerConfig() == null;
		return (plain && instance instanceof HazelcastInstanceProxy proxy)
				? new SharedSchemas(proxy.getOriginal().node.getSchemaService()::putAsync) : null;
	}

	/**
	 * Return whether the application has configured a serializer for a class.
	 */
	boolean isConfigured(Class<?> type) {
		return this.configured.contains(type.getName());
	}

	/**
	 * Serialize a value with Compact serialization. If a member has not received the
	 * schema yet, fail with an exception that {@link SharedSchemas#isPending} recognizes.
	 */
	byte[] toBytesIfShared(Object value) {
		return Objects.requireNonNull(this.failFast.<Data>toData(value).toByteArray());
	}

	byte[] toBytes(Object value) {
		return Objects.requireNonNull(this.serialization.<Data>toData(value).toByteArray());
	}

	/**
	 * Serialize a value in Hazelcast's format, reusing its existing Java serialization
	 * stream if possible.
	 */
	byte[] toBytes(Object value, byte[] javaStream) {
		if (value instanceof Externalizable || !this.plainJavaStreams) {
			return toBytes(value);
		}
		return ByteBuffer.allocate(HeapData.DATA_OFFSET + javaStream.length)
			.putInt(HeapData.TYPE_OFFSET, JAVA_SERIALIZABLE)
			.put(HeapData.DATA_OFFSET, javaStream)
			.array();
	}

	/**
	 * Return the Java serialization stream within bytes that are in Hazelcast's format,
	 * or {@code null} if they have another content.
	 */
	byte @Nullable [] javaStreamOf(byte[] bytes) {
		return (this.plainJavaStreams && new HeapData(bytes).getType() == JAVA_SERIALIZABLE)
				? Arrays.copyOfRange(bytes, HeapData.DATA_OFFSET, bytes.length) : null;
	}

	@Nullable JavaSerializationFilterConfig filter() {
		return this.filter;
	}

	Serializer serializerOf(Class<?> type) {
		int id = ((AbstractSerializationService) this.serialization).serializerForClass(type, false).getTypeId();
		if (id > 0 || id == PORTABLE || id == DATA_SERIALIZABLE || isConfigured(type)
				|| GenericRecord.class.isAssignableFrom(type)) {
			return Serializer.CONFIGURED;
		}
		return switch (id) {
			case COMPACT -> Serializer.COMPACT;
			case JAVA_SERIALIZABLE, JAVA_EXTERNALIZABLE -> Serializer.JAVA;
			default -> Serializer.BUILT_IN;
		};
	}

	/**
	 * Deserialize bytes that are in Hazelcast's format.
	 */
	Object toObject(byte[] bytes, KnownClasses classes) {
		Data data = new HeapData(bytes);
		if (data.getType() == COMPACT) {
			CompactValueReader compact = new CompactValueReader(classes, this.configured, this::initialize);
			InternalGenericRecord value = withoutClass(data);
			if (compact.supports(value)) {
				return compact.read(value);
			}
		}
		Object value = this.serialization.toObject(data);
		if (value == null) {
			throw new IllegalArgumentException("There is no value");
		}
		if (value instanceof GenericRecord) {
			throw new IllegalArgumentException("Its class is not on the class path of this node");
		}
		return value;
	}

	private InternalGenericRecord withoutClass(Data data) {
		try {
			return this.serialization.readAsInternalGenericRecord(data);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	Object initialize(Object value) {
		ManagedContext context = this.serialization.getManagedContext();
		return (context != null) ? context.initialize(value) : value;
	}

	/**
	 * The kinds of serializers that Hazelcast chooses from.
	 */
	enum Serializer {

		BUILT_IN, CONFIGURED, JAVA, COMPACT

	}

	/**
	 * An in-memory store of Compact schemas, for use without a cluster.
	 */
	private static final class LocalSchemas implements SchemaService {

		private final Map<Long, Schema> schemas = new ConcurrentHashMap<>();

		@Override
		public @Nullable Schema get(long schemaId) {
			return this.schemas.get(schemaId);
		}

		@Override
		public void put(Schema schema) {
			this.schemas.put(schema.getSchemaId(), schema);
		}

		@Override
		public void putLocal(Schema schema) {
			put(schema);
		}

	}

}
