/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The messages between nodes, and requests that wait for an answer.
 * <p>
 * All nodes use the highest version of the {@code Protocol} that every node of the hub
 * speaks. The release {@code 96ec812d} speaks {@code 4}, and nodes of older releases are
 * left alone; {@code 5} adds replicated state, failover from a node without its store,
 * and the confirmation that a process does not exist; {@code 6} adds value formats, which
 * the codecs write only while {@code PeerVersions} reports no older node; {@code 7} adds
 * reports of the load; {@code 8} adds the handover of oversized states. Rules for
 * changing the messages between nodes:
 * <ul>
 * <li>a new field in a message: Write it last, and read it only if {@code remaining() >
 * 0}</li>
 * <li>a new field in the records of a list: Put the values into a list of their own at
 * the end of the message</li>
 * <li>a new kind of message, or another meaning: Raise {@code Protocol.NEWEST}, and use
 * it only once {@code Cluster.protocol()} has reached it</li>
 * <li>a command of the directory, or what a slot stores: Add fields at the end, and
 * expect them to get lost: a node of the previous release may join and hold the slot</li>
 * <li>an enum that is sent ({@code MessageKind}, {@code FailureCode}, {@code ValueKind},
 * …): Add constants at the end, with a new version of the protocol</li>
 * <li>a class that Hazelcast sends ({@code SlotProcessor}, {@code SlotQuestion},
 * {@code SlotHolder}, {@code SlotMergePolicy}, {@code BatchTask}): Keep its name and
 * package</li>
 * </ul>
 * <p>
 * {@code UpgradeE2eTests} replaces the nodes of the last release one by one under load,
 * and then goes back.
 * <p>
 * A new message format ({@code Frame.VERSION}) is the last resort: nodes with different
 * formats leave each other's processes alone, and calls between them fail at once. The
 * beginning of an announcement must stay the same in all formats.
 * <p>
 * Input from the network is checked completely before any of it takes effect, but that
 * stops no attacker.
 */
@NullMarked
package io.processhub.engine.protocol;

import org.jspecify.annotations.NullMarked;
