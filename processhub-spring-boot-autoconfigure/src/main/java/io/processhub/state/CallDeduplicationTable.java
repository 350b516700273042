/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The most recent calls that a process has handled, with their replies. The table is
 * persisted with the state, so that a call that is retried after the loss of a node is
 * applied only once.
 * <p>
 * When the table is full, the oldest calls are evicted. The calls of one node have
 * increasing ids, and the table remembers the highest evicted id of each calling node. If
 * a retried call is not in the table and its id is not above that one, it is unknown
 * whether the call was handled.
 * <p>
 * The table also has the ids of the most recent merges of a duplicate instance's state,
 * which calls never evict. This class is not thread-safe.
 */
public final class CallDeduplicationTable {

	/**
	 * The minimum number of calls that are kept before any is evicted.
	 */
	public static final int CAPACITY = 64;

	/**
	 * The maximum number of calling nodes for which the table remembers the highest call
	 * id that it has evicted.
	 */
	private static final int MAX_CALLERS = 64;

	private static final int MAX_MERGES = 16;

	private static final int CALLER_SHIFT = 40;

	/**
	 * Stands among the evicted ids for {@link #isProjected()}. No call has this id, so a
	 * node that does not know the flag keeps the entry without effect.
	 */
	private static final long PROJECTED = 0;

	private static final long[] NO_IDS = {};

	private static final RecordedReply[] NO_REPLIES = {};

	/**
	 * The ids of the calls, oldest first. The table is small, and is changed and
	 * serialized for every call, so it uses arrays that are updated in place.
	 */
	private long[] ids = NO_IDS;

	private RecordedReply[] replies = NO_REPLIES;

	private int size;

	private final Map<Long, Long> highestEvictedIds = new LinkedHashMap<>();

	private boolean projected;

	/**
	 * The ids of the merges, oldest first. Unlike call ids, they are negative, and are
	 * serialized among the evicted ids in the same way as {@link #PROJECTED}.
	 */
	private List<Long> merges = List.of();

	public boolean hasMerges() {
		return !this.merges.isEmpty();
	}

	/**
	 * Record a merge.
	 * @return {@code false} if the table already has the merge
	 */
	public boolean addMerge(long id) {
		Assert.isTrue(id < 0, "The id of a merge must be negative");
		if (this.merges.contains(id)) {
			return false;
		}
		this.merges = Stream.concat(this.merges.stream(), Stream.of(id))
			.skip((this.merges.size() < MAX_MERGES) ? 0 : 1)
			.toList();
		return true;
	}

	/**
	 * Return whether a handled message has ever updated the projection of the process.
	 * The state cannot show this, because it may have returned to its initial value.
	 */
	public boolean isProjected() {
		return this.projected;
	}

	public void setProjected(boolean projected) {
		this.projected = projected;
	}

	/**
	 * Record a handled call and its reply.
	 * @param waiting the number of most recent calls whose replies have not been sent
	 * yet, and which must not be evicted
	 */
	public void add(long id, RecordedReply reply, int waiting) {
		remove(id);
		int evicted = Math.max(0, this.size - Math.max(CAPACITY - 1, waiting));
		for (int i = 0; i < evicted; i++) {
			markEvicted(this.ids[i]);
		}
		removeRange(0, evicted);
		append(id, reply);
	}

	private void append(long id, RecordedReply reply) {
		if (this.size == this.ids.length) {
			this.ids = Arrays.copyOf(this.ids, Math.max(2, 2 * this.size));
			this.replies = Arrays.copyOf(this.replies, this.ids.length);
		}
		this.ids[this.size] = id;
		this.replies[this.size++] = reply;
	}

	private void removeRange(int from, int to) {
		System.arraycopy(this.ids, to, this.ids, from, this.size - to);
		System.arraycopy(this.replies, to, this.replies, from, this.size - to);
		Arrays.fill(this.replies, this.size - (to - from), this.size, RecordedReply.SETTLED);
		this.size -= to - from;
	}

	private int indexOf(long id) {
		for (int i = 0; i < this.size; i++) {
			if (this.ids[i] == id) {
				return i;
			}
		}
		return -1;
	}

	/**
	 * Drop the recorded replies to calls that their caller will not retry, because
	 * replies take up space in every snapshot. The calls remain recorded as handled,
	 * because a duplicate may arrive late.
	 * @param id the id of any call from the calling node, used only to identify that node
	 * @param below the lowest call id that this node may still retry
	 */
	public void dropRepliesBelow(long id, long below) {
		for (int i = 0; i < this.size; i++) {
			if (this.replies[i] != RecordedReply.SETTLED && this.ids[i] < below && caller(this.ids[i]) == caller(id)) {
				this.replies[i] = RecordedReply.SETTLED;
			}
		}
	}

	private void markEvicted(long id) {
		Long caller = caller(id);
		Long before = this.highestEvictedIds.remove(caller);
		this.highestEvictedIds.put(caller, (before != null) ? Math.max(before, id) : id);
		if (this.highestEvictedIds.size() > MAX_CALLERS) {
			this.highestEvictedIds.remove(this.highestEvictedIds.keySet().iterator().next());
		}
	}

	private static long caller(long id) {
		return id >>> CALLER_SHIFT;
	}

	/**
	 * Return the recorded reply to a call.
	 * @param retried whether the call is a retry, and so may have been handled before
	 * @return the reply, {@link RecordedReply#EVICTED} if a retried call may have been
	 * evicted, or {@code null} if the call has not been handled
	 */
	public @Nullable RecordedReply find(long id, boolean retried) {
		int index = indexOf(id);
		RecordedReply reply = (index >= 0) ? this.replies[index] : null;
		if (reply == null && retried && id <= this.highestEvictedIds.getOrDefault(caller(id), Long.MIN_VALUE)) {
			return RecordedReply.EVICTED;
		}
		return reply;
	}

	/**
	 * Forget that a call or a merge was handled, because its changes to the state have
	 * been lost. A retry of the call then runs the handler again.
	 */
	public void remove(long id) {
		int index = indexOf(id);
		if (index >= 0) {
			removeRange(index, index + 1);
		}
		if (id < 0) {
			this.merges = this.merges.stream().filter((merge) -> merge != id).toList();
		}
	}

	/**
	 * Return the serialized table, or {@code null} if the table is empty.
	 */
	byte @Nullable [] toBytes() {
		if (this.size == 0 && this.highestEvictedIds.isEmpty() && !this.projected && !hasMerges()) {
			return null;
		}
		long[] settled = new long[this.size];
		int count = 0;
		for (int i = 0; i < this.size; i++) {
			if (this.replies[i] == RecordedReply.SETTLED) {
				settled[count++] = this.ids[i];
			}
		}
		WireWriter writer = new WireWriter(64 + 64 * (this.size - count) + 3 * count).writeInt(this.size - count);
		for (int i = 0; i < this.size; i++) {
			if (this.replies[i] != RecordedReply.SETTLED) {
				this.replies[i].writeTo(writer.writeLong(this.ids[i]));
			}
		}
		writer.writeInt(this.highestEvictedIds.size() + (this.projected ? 1 : 0) + this.merges.size());
		this.merges.forEach(writer::writeLong);
		if (this.projected) {
			writer.writeLong(PROJECTED);
		}
		this.highestEvictedIds.values().forEach(writer::writeLong);
		return writer.writeAll(groupByCaller(settled, count), CallDeduplicationTable::writeIds).toByteArray();
	}

	private static List<long[]> groupByCaller(long[] ids, int count) {
		Arrays.sort(ids, 0, count);
		List<long[]> groups = new ArrayList<>();
		int from = 0;
		for (int to = 1; to <= count; to++) {
			if (to == count || caller(ids[to]) != caller(ids[from])) {
				groups.add(Arrays.copyOfRange(ids, from, to));
				from = to;
			}
		}
		return groups;
	}

	/**
	 * Write the call ids of one caller as deltas, which take only a byte or two each.
	 */
	private static void writeIds(WireWriter writer, long[] ids) {
		writer.writeLong(ids[0]).writeInt(ids.length - 1);
		for (int i = 1; i < ids.length; i++) {
			writer.writeInt((int) Math.min(ids[i] - ids[i - 1], Integer.MAX_VALUE));
		}
	}

	private static List<Long> readIds(WireReader reader) {
		List<Long> ids = new ArrayList<>();
		ids.add(reader.readLong());
		reader.readAll(WireReader::readInt).forEach((distance) -> ids.add(ids.getLast() + distance));
		return ids;
	}

	static CallDeduplicationTable readFrom(WireReader reader) {
		CallDeduplicationTable calls = new CallDeduplicationTable();
		List<Map.Entry<Long, RecordedReply>> unsettled = reader
			.readAll((from) -> Map.entry(from.readLong(), RecordedReply.readFrom(from)));
		for (long id : reader.readAll(WireReader::readLong)) {
			if (id == PROJECTED) {
				calls.projected = true;
			}
			else if (id < 0) {
				calls.addMerge(id);
			}
			else {
				calls.highestEvictedIds.put(caller(id), id);
			}
		}
		if (reader.remaining() > 0) {
			// Insert the calls that will not be retried (SETTLED) before the others. The
			// table evicts in insertion order, so these calls are evicted first
			reader.readAll(CallDeduplicationTable::readIds)
				.forEach((ids) -> ids.forEach((id) -> calls.append(id, RecordedReply.SETTLED)));
		}
		unsettled.forEach((call) -> calls.append(call.getKey(), call.getValue()));
		return calls;
	}

	/**
	 * The recorded result of a handler.
	 *
	 * @param value the serialized return value, or {@code null} if none is recorded
	 * @param exceptionType the class name of the exception that the handler has thrown,
	 * or {@code null}
	 * @param text the description of that exception, or the reason why no reply is
	 * recorded
	 */
	public record RecordedReply(byte @Nullable [] value, @Nullable String exceptionType, String text) {

		/**
		 * The maximum size of a recorded reply in bytes, and of an exception text in
		 * characters.
		 */
		static final int MAX_SIZE = 2048;

		public static final RecordedReply EVICTED = new RecordedReply(null, null,
				"its node was lost, and it is not known whether it was handled before");

		/**
		 * The placeholder for a reply that was dropped because the caller will not retry
		 * the call. Its text is empty to keep snapshots small.
		 */
		private static final RecordedReply SETTLED = new RecordedReply(null, null, "");

		private static final RecordedReply NOT_KEPT = new RecordedReply(null, null,
				"it was handled, but its node was lost before the answer was sent");

		public static RecordedReply of(byte[] value) {
			return (value.length <= MAX_SIZE) ? new RecordedReply(value, null, "") : NOT_KEPT;
		}

		/**
		 * Return the reason why neither a return value nor an exception is recorded.
		 */
		public String reason() {
			return this.text.isEmpty()
					? "it was handled, and its caller had already received the reply or stopped waiting" : this.text;
		}

		public static RecordedReply notKept() {
			return NOT_KEPT;
		}

		public static RecordedReply failed(String exceptionType, String text) {
			return new RecordedReply(null, exceptionType,
					(text.length() <= MAX_SIZE) ? text : text.substring(0, MAX_SIZE));
		}

		private void writeTo(WireWriter writer) {
			writer.writeOptionalBytes(this.value).writeOptionalString(this.exceptionType).writeString(this.text);
		}

		private static RecordedReply readFrom(WireReader reader) {
			return new RecordedReply(reader.readOptionalBytes(), reader.readOptionalString(), reader.readString());
		}

	}

}
