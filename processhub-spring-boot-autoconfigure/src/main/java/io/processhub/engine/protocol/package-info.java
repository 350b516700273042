/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The messages between nodes, and request-reply messaging on top of them.
 * <p>
 * All nodes of a hub have the same {@link io.processhub.cluster.ProtocolVersion}. A hub
 * fails to start if it finds a node with another version. If such nodes meet while both
 * are running, for example when a network partition heals, they do not touch each other's
 * processes, and calls between them fail immediately.
 * <p>
 * Raise the version with every change to a message, a directory command, the data of a
 * slot, or a class whose name and fields nodes exchange. Two things must stay readable
 * across versions:
 * <ul>
 * <li>The header of a {@link io.processhub.engine.protocol.Frame} and the leading fields
 * of an announcement and its reply, by which nodes find out that their versions
 * differ.</li>
 * <li>Whatever is also written to the database, such as the failure in the stored reply
 * to a call with an idempotency key ({@code FailureCode}, {@code SentException}).</li>
 * </ul>
 * <p>
 * A node is a Hazelcast member for a few seconds before it is refused, and owns slots of
 * the directory during that time. If the format of a slot or of a directory command
 * differs, the running cluster cannot use those slots until the node has left.
 * <p>
 * Input from the network is fully validated before any of it takes effect, but this
 * validation is not a defense against attackers.
 */
@NullMarked
package io.processhub.engine.protocol;

import org.jspecify.annotations.NullMarked;
