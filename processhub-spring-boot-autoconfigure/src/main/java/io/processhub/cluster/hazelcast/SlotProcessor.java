/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.io.IOException;
import java.util.Map.Entry;
import java.util.Objects;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import org.jspecify.annotations.Nullable;

import io.processhub.directory.SlotCommand;

/**
 * An entry processor that executes a command on a slot (shard) of the directory. Each
 * change carries the member id of its sender. The owner of the slot rejects the change if
 * that id is not in its cluster, because the change was then prepared on the other side
 * of a network partition. Accepted changes are also applied to the backups.
 */
public class SlotProcessor
		implements EntryProcessor<Integer, SlotHolder, byte[]>, DataSerializable, HazelcastInstanceAware {

	/**
	 * The reply to a change that was rejected.
	 */
	private static final byte[] REJECTED = {};

	private byte[] command;

	private transient @Nullable HazelcastInstance instance;

	private transient boolean rejected;

	SlotProcessor() {
		this(new byte[0]);
	}

	SlotProcessor(byte[] command) {
		this.command = command;
	}

	/**
	 * Return whether a reply means that the change was rejected and not applied.
	 */
	static boolean isRejection(byte[] reply) {
		return reply.length == 0;
	}

	SlotCommand command() {
		return SlotCommand.fromBytes(this.command);
	}

	@Override
	public void setHazelcastInstance(HazelcastInstance instance) {
		this.instance = instance;
	}

	@Override
	public byte[] process(Entry<Integer, SlotHolder> entry) {
		SlotCommand decoded = command();
		this.rejected = !decoded.isFromCurrentMember(this::isMember);
		return this.rejected ? REJECTED : execute(entry, decoded);
	}

	private static byte[] execute(Entry<Integer, SlotHolder> entry, SlotCommand command) {
		SlotHolder holder = entry.getValue();
		if (holder == null) {
			holder = new SlotHolder();
		}
		byte[] reply = holder.slot().execute(command).toBytes();
		entry.setValue(holder);
		return reply;
	}

	private boolean isMember(String uuid) {
		HazelcastInstance current = this.instance;
		return current != null && current.getCluster()
			.getMembers()
			.stream()
			.anyMatch((member) -> member.getUuid().toString().equals(uuid));
	}

	@Override
	public @Nullable EntryProcessor<Integer, SlotHolder, byte[]> getBackupProcessor() {
		return this.rejected ? null : new Backup(this.command);
	}

	@Override
	public void writeData(ObjectDataOutput out) throws IOException {
		out.writeByteArray(this.command);
	}

	@Override
	public void readData(ObjectDataInput in) throws IOException {
		this.command = Objects.requireNonNull(in.readByteArray());
	}

	/**
	 * Applies to a backup a change that the owner has accepted, without repeating the
	 * membership check.
	 */
	public static final class Backup extends SlotProcessor {

		Backup() {
		}

		Backup(byte[] command) {
			super(command);
		}

		@Override
		public byte[] process(Entry<Integer, SlotHolder> entry) {
			return execute(entry, command());
		}

		@Override
		public EntryProcessor<Integer, SlotHolder, byte[]> getBackupProcessor() {
			return this;
		}

	}

}
