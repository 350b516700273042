/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

/**
 * The decisions of the codec about a class.
 *
 * @param form how its objects are written
 * @param serializer the serializer that Hazelcast would choose
 * @param mutable whether its objects are known to be mutable
 * @param handle whether its objects may be clients or references of processes
 * @param byFields whether the fields alone restore its objects
 */
record ValueType(Form form, InstanceSerialization.Serializer serializer, boolean mutable, boolean handle,
		boolean byFields) {

}
