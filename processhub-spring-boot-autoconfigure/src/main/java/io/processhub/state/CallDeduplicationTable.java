/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The calls that a process has handled last, with their answers. They are saved with the
 * state, so that a call that is repeated because a node was lost changes it only once.
 * <p>
 * Calls of one node have growing ids. For each node, the highest id that was forgotten is
 * kept: of a repeated call with a lower one it is not known whether it was handled. Not
 * thread-safe.
 *
 * @since 0.1.0
 */
public final class CallDeduplicationTable {

	/**
	 * How many calls are remembered at least.
	 */
	public static final int CAPACITY = 64;

	/**
	 * How many nodes there may be of which something was forgotten.
	 */
	private static final int MAX_CALLERS = 64;

	private static final int CALLER_SHIFT = 40;

	private final Map<Long, Answer> answers = new LinkedHashMap<>();

	private final Map<Long, Long> forgotten = new LinkedHashMap<>();

	/**
	 * Remember a call.
	 * @param id the id of the call
	 * @param answer its answer
	 * @param waiting how many of the last calls have not been answered yet, and must not
	 * be forgotten
	 */
	public void add(long id, Answer answer, int waiting) {
		this.answers.remove(id);
		this.answers.put(id, answer);
		Iterator<Long> oldest = this.answers.keySet().iterator();
		while (this.answers.size() > Math.max(CAPACITY, waiting + 1)) {
			forget(oldest.next());
			oldest.remove();
		}
	}

	/**
	 * Drop the answers to calls that will not be repeated, since they take room in every
	 * save. That they were handled is remembered, for a copy may arrive late.
	 * @param id the id of a call of the same caller
	 * @param below the id below which no call is repeated
	 */
	public void settle(long id, long below) {
		Long caller = caller(id);
		this.answers
			.replaceAll((other, answer) -> (other < below && caller(other).equals(caller)) ? Answer.SETTLED : answer);
	}

	private void forget(long id) {
		Long caller = caller(id);
		Long before = this.forgotten.remove(caller);
		this.forgotten.put(caller, (before != null) ? Math.max(before, id) : id);
		if (this.forgotten.size() > MAX_CALLERS) {
			this.forgotten.remove(this.forgotten.keySet().iterator().next());
		}
	}

	private static Long caller(long id) {
		return id >>> CALLER_SHIFT;
	}

	/**
	 * Return the answer to a call that was handled.
	 * @param id the id of the call
	 * @param repeated whether it may have been handled before
	 * @return the answer, or {@code null} if it was not handled
	 */
	public @Nullable Answer find(long id, boolean repeated) {
		Answer answer = this.answers.get(id);
		if (answer == null && repeated && id <= this.forgotten.getOrDefault(caller(id), Long.MIN_VALUE)) {
			return Answer.FORGOTTEN;
		}
		return answer;
	}

	/**
	 * Note that what a call has changed is lost.
	 * @param id the id of the call
	 */
	public void remove(long id) {
		this.answers.remove(id);
	}

	/**
	 * Return the serialized table, or {@code null} if the table is empty.
	 */
	byte @Nullable [] toBytes() {
		if (this.answers.isEmpty() && this.forgotten.isEmpty()) {
			return null;
		}
		Map<Long, SortedSet<Long>> settled = new TreeMap<>();
		List<Map.Entry<Long, Answer>> unsettled = new ArrayList<>();
		for (Map.Entry<Long, Answer> call : this.answers.entrySet()) {
			if (call.getValue() == Answer.SETTLED) {
				settled.computeIfAbsent(caller(call.getKey()), (caller) -> new TreeSet<>()).add(call.getKey());
			}
			else {
				unsettled.add(call);
			}
		}
		WireWriter writer = new WireWriter(64 + 64 * unsettled.size() + 3 * this.answers.size());
		writer.writeAll(unsettled, (to, call) -> {
			to.writeLong(call.getKey());
			call.getValue().writeTo(to);
		});
		writer.writeAll(this.forgotten.values(), WireWriter::writeLong);
		writer.writeAll(settled.values(), CallDeduplicationTable::writeIds);

		return writer.toByteArray();
	}

	/**
	 * Write the ids of calls of one caller as their distances, which take a byte or two.
	 */
	private static void writeIds(WireWriter writer, SortedSet<Long> ids) {
		long[] before = { ids.first() };
		writer.writeLong(before[0]).writeAll(ids.tailSet(before[0] + 1), (to, id) -> {
			long distance = id - before[0];
			before[0] = id;
			to.writeInt((int) Math.min(distance, Integer.MAX_VALUE));
		});
	}

	private static List<Long> readIds(WireReader reader) {
		List<Long> ids = new ArrayList<>();
		ids.add(reader.readLong());
		reader.readAll(WireReader::readInt).forEach((distance) -> ids.add(ids.get(ids.size() - 1) + distance));
		return ids;
	}

	static CallDeduplicationTable readFrom(WireReader reader) {
		CallDeduplicationTable calls = new CallDeduplicationTable();
		List<Map.Entry<Long, Answer>> unsettled = reader
			.readAll((from) -> Map.entry(from.readLong(), Answer.readFrom(from)));
		reader.readAll(WireReader::readLong).forEach((id) -> calls.forgotten.put(caller(id), id));
		if (reader.remaining() > 0) {
			// These are older than the others, and go first
			reader.readAll(CallDeduplicationTable::readIds)
				.forEach((ids) -> ids.forEach((id) -> calls.answers.put(id, Answer.SETTLED)));
		}
		unsettled.forEach((call) -> calls.answers.put(call.getKey(), call.getValue()));
		return calls;
	}

	/**
	 * What a handler has answered.
	 *
	 * @param value the serialized answer, or {@code null} if there is none here
	 * @param exceptionType the class name of the exception that it has thrown, or
	 * {@code null}
	 * @param text the text of that exception, or why the answer is not here
	 */
	public record Answer(byte @Nullable [] value, @Nullable String exceptionType, String text) {

		/**
		 * How long a serialized answer may be to be kept.
		 */
		static final int MAX_SIZE = 2048;

		public static final Answer FORGOTTEN = new Answer(null, null,
				"its node was lost, and it is not known whether it was handled before");

		/**
		 * As short as can be, for there are many.
		 */
		private static final Answer SETTLED = new Answer(null, null, "");

		private static final Answer NOT_KEPT = new Answer(null, null,
				"it was handled, but its node was lost before the answer was sent");

		public static Answer of(byte[] value) {
			return (value.length <= MAX_SIZE) ? new Answer(value, null, "") : NOT_KEPT;
		}

		/**
		 * Return why there is neither an answer nor an exception.
		 */
		public String reason() {
			return this.text.isEmpty() ? "it was handled, and its caller had the answer or had given up" : this.text;
		}

		public static Answer notKept() {
			return NOT_KEPT;
		}

		public static Answer failed(String exceptionType, String text) {
			return new Answer(null, exceptionType, (text.length() <= MAX_SIZE) ? text : text.substring(0, MAX_SIZE));
		}

		private void writeTo(WireWriter writer) {
			writer.writeOptionalBytes(this.value).writeOptionalString(this.exceptionType).writeString(this.text);
		}

		private static Answer readFrom(WireReader reader) {
			return new Answer(reader.readOptionalBytes(), reader.readOptionalString(), reader.readString());
		}

	}

}
