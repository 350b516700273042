/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

import io.processhub.annotation.FormerNames;
import io.processhub.value.FieldNames;
import io.processhub.value.StoredNames;

/**
 * Applies {@link FormerNames} to the class descriptors of a Java serialization stream.
 * Only the names change. The fields keep their order, which is that of their values.
 */
final class RenamedDescriptors {

	/**
	 * The offset of the first descriptor, after the stream header and its type code.
	 */
	private static final int FIRST_DESCRIPTOR = 5;

	private RenamedDescriptors() {
	}

	static boolean isRenamed(Class<?> type) {
		return StoredNames.isRenamed(type) || (!type.isEnum() && FieldNames.hasRenamed(type));
	}

	/**
	 * Write the descriptor of a local class with the names that all releases read.
	 */
	static void writeFormer(ObjectStreamClass local, ObjectOutputStream out) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ObjectOutputStream plain = new ObjectOutputStream(bytes)) {
			plain.writeObject(local);
		}
		Class<?> type = local.forClass();
		write(local, StoredNames.of(type), flagsAt(bytes.toByteArray(), FIRST_DESCRIPTOR),
				(field) -> FieldNames.all(type, field).get(0), out);
	}

	/**
	 * Return a copy of a received descriptor with the names of the local class. The JDK
	 * creates such a descriptor only by reading it from a stream.
	 */
	static ObjectStreamClass toCurrent(ObjectStreamClass received, byte flags, Class<?> type)
			throws IOException, ClassNotFoundException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ObjectOutputStream out = new ObjectOutputStream(bytes) {

			@Override
			protected void writeClassDescriptor(ObjectStreamClass substitute) throws IOException {
				RenamedDescriptors.write(received, type.getName(), flags, (field) -> FieldNames.current(type, field),
						this);
			}

		}) {
			// Any class without a serializable superclass yields exactly one descriptor
			out.writeObject(ObjectStreamClass.lookup(String.class));
		}
		try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {

			@Override
			protected Class<?> resolveClass(ObjectStreamClass descriptor) {
				return type;
			}

		}) {
			return (ObjectStreamClass) in.readObject();
		}
	}

	/**
	 * Return the flags of the descriptor at an offset, for which the JDK has no accessor.
	 * They follow the class name and the {@code serialVersionUID}.
	 */
	static byte flagsAt(byte[] stream, int offset) {
		return stream[offset + Short.BYTES + ByteBuffer.wrap(stream).getChar(offset) + Long.BYTES];
	}

	private static void write(ObjectStreamClass descriptor, String name, byte flags, UnaryOperator<String> fieldNames,
			ObjectOutputStream out) throws IOException {
		ObjectStreamField[] fields = descriptor.getFields();
		out.writeUTF(name);
		out.writeLong(descriptor.getSerialVersionUID());
		out.writeByte(flags);
		out.writeShort(fields.length);
		for (ObjectStreamField field : fields) {
			out.writeByte(field.getTypeCode());
			out.writeUTF(fieldNames.apply(field.getName()));
			if (!field.isPrimitive()) {
				out.writeObject(field.getTypeString());
			}
		}
	}

}
