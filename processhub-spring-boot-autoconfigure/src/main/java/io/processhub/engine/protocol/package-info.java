/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The messages between nodes, and request-reply messaging on top of them.
 * <p>
 * All nodes use the highest {@code Protocol} version that every node of the hub supports.
 * Release {@code 841127b0} supports version {@code 9}. Version {@code 10} adds partial
 * replies, the operations on failed reminders, grants and pauses of tasks, the repair of
 * the directory for a joining node, and claims that respect tombstones.
 * <p>
 * The versions below {@code Protocol.OLDEST} are <em>retired</em>. A hub fails to start
 * if it finds a node with a retired version. If such a node joins later, the nodes treat
 * each other as incompatible, and do not touch each other's processes. When you retire a
 * version, keep the readers of its formats, because the database and the directory
 * outlive a deployment.
 * <p>
 * Follow these rules to change the messages compatibly:
 * <ul>
 * <li>To add a field to a message, write it last, and read it only if
 * {@code remaining() > 0}.</li>
 * <li>To add a field to the records of a list, put the values into a separate list at the
 * end of the message.</li>
 * <li>To add a kind of message or change the meaning of one, raise
 * {@code Protocol.NEWEST}, and use the change only once {@code Cluster.protocol()} has
 * reached that version.</li>
 * <li>To extend a directory command or the data of a slot, add fields at the end, and
 * expect them to get lost, because a node of the previous release may join and become the
 * owner of the slot.</li>
 * <li>To extend an enum that is sent ({@code MessageKind}, {@code FailureCode},
 * {@code ValueKind}, …), add constants at the end and raise the protocol version.</li>
 * <li>Do not rename or move a class whose name nodes exchange. Hazelcast sends
 * {@code SlotProcessor} with its {@code Backup}, {@code SlotQuestion},
 * {@code SlotHolder}, {@code SlotMergePolicy}, {@code BatchTask} and
 * {@code WireException}. The codec sends {@code MethodCall}, {@code StreamCall},
 * {@code StateOffer}, {@code StateOffer.Idempotent}, {@code ReminderCommand},
 * {@code KeyedCall.Serialized}, {@code ProcessSpec},
 * {@code JavaSerialization.Placeholder} and {@code ValueRefusedException}, including the
 * names of their fields. {@code ExchangedClassTests} and {@code ValueFormatTests} decode
 * the bytes of those that have been released.</li>
 * </ul>
 * <p>
 * {@code UpgradeE2eTests} performs a rolling upgrade from the last release under load,
 * and then rolls it back.
 * <p>
 * A new message format ({@code Frame.VERSION}) is the last resort, because nodes with
 * different formats do not take over each other's processes, and calls between them fail
 * immediately. The leading fields of an announcement must stay the same in all formats.
 * <p>
 * Input from the network is fully validated before any of it takes effect, but this
 * validation is not a defense against attackers.
 */
@NullMarked
package io.processhub.engine.protocol;

import org.jspecify.annotations.NullMarked;
