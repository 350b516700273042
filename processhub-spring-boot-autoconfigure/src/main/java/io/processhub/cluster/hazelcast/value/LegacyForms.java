/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.Map;

import com.hazelcast.nio.serialization.HazelcastSerializationException;

import io.processhub.cluster.hazelcast.value.InstanceSerialization.Serializer;
import io.processhub.value.ValueRefusedException;

/**
 * Writes a value in the lossy format of earlier releases. This is used while the hub has
 * nodes with a protocol version below 6, for values that have no exact format that those
 * nodes can read. A call that worked before therefore does not fail during a rolling
 * upgrade.
 *
 * @param values the writer for the fields and elements of the value
 * @param out the output
 * @param context the collaborators of the codec
 */
record LegacyForms(ValueWriter values, ValueOutput out, CodecContext context) {

	/**
	 * Write a value in the format of earlier releases.
	 * @return {@code false} if nothing was written, because those releases could not
	 * write the value either
	 */
	boolean write(Object value, ValueType type) {
		int start = this.out.writer().size();
		try {
			return !type.handle() && writeIfSupported(value, type);
		}
		catch (HazelcastSerializationException | ValueRefusedException | StackOverflowError ex) {
			this.out.writer().truncate(start);
			return false;
		}
	}

	private boolean writeIfSupported(Object value, ValueType type) {
		Class<?> valueClass = value.getClass();
		Form form = ValueWriter.formOf(value, type);
		CollectionWriter collections = new CollectionWriter(this.values, this.out, this.context, false);
		boolean failedByParts = form == Form.PLAIN_COLLECTION || (form == Form.JAVA && type.byFields());
		if (failedByParts) {
			return false;
		}
		if (form == Form.JSON_TREE) {
			this.values.writeText(value, value.toString());
		}
		else if (form == Form.WRAPPED || PlainCollections.wasPlain(valueClass) || hasAddedField(value, form)) {
			collections.writePlain(value);
		}
		else if (form == Form.JAVA && value instanceof Map.Entry<?, ?> entry
				&& !ClassParts.isOfApplication(valueClass)) {
			collections.writeEntry(entry);
		}
		else if ((form == Form.PARTS && type.serializer() == Serializer.COMPACT)
				|| ((form == Form.STRING || form == Form.JAVA) && type.serializer() == Serializer.BUILT_IN)) {
			this.out.writeData(this.context.serialization().toBytes(value));
		}
		else if (form == Form.JAVA && ClassTraits.hasOnlyOwnFields(valueClass)
				&& !ClassTraits.isOfHibernate(valueClass)) {
			this.values.writeParts(value);
		}
		else {
			return false;
		}
		return true;
	}

	private static boolean hasAddedField(Object value, Form form) {
		return form == Form.LIBRARY_COLLECTION && PlainCollections.findAddedField(value) != null;
	}

}
