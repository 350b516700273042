/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

/**
 * The result of analyzing a class, which determines how the codec writes its objects.
 *
 * @param form how its objects are written
 * @param serializer the serializer that Hazelcast would choose
 * @param mutable whether its objects are known to be mutable
 * @param handle whether its objects may be clients or references of processes
 * @param byFields whether its objects can be restored from their field values alone
 */
record ValueType(Form form, InstanceSerialization.Serializer serializer, boolean mutable, boolean handle,
		boolean byFields) {

}
