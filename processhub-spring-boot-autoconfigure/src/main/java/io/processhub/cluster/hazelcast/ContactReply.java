/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

/**
 * The prepared reply to a request for the details of a direct connection.
 *
 * @param bytes the serialized reply
 */
public record ContactReply(byte[] bytes) {

}
