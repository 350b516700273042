/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.processhub.history.Operation.Fate;
import io.processhub.history.Violation.Kind;

/**
 * The operations on one append-only list of unique values, and the check that they are
 * linearizable. The final content of the list is the only possible order of the appends,
 * so no search is needed. Thread-safe.
 * <p>
 * The reply to an append starts with the index of the value. The reply to a read starts
 * with the size and the {@link #digest digest} of the list, which keeps the history
 * small.
 * <p>
 * The database has the last word. An append whose commit it has {@linkplain Fate#LOST
 * lost} must not come back from the memory of a node, and all other operations must be
 * linearizable without it.
 */
final class ListHistory {

	private final String id;

	private final Map<Long, Operation> appends = new LinkedHashMap<>();

	private final List<Read> reads = new ArrayList<>();

	ListHistory(String id) {
		this.id = id;
	}

	static long digest(List<Long> values) {
		return digestsOfPrefixes(values)[values.size()];
	}

	private static long[] digestsOfPrefixes(List<Long> values) {
		long[] digests = new long[values.size() + 1];
		for (int i = 0; i < values.size(); i++) {
			digests[i + 1] = Long.rotateLeft(digests[i] + values.get(i) + 1, 23) * 0x9E3779B97F4A7C15L;
		}
		return digests;
	}

	synchronized void append(long value, Operation operation) {
		this.appends.put(value, operation);
	}

	/**
	 * Record a read.
	 * @param operation the read
	 * @param mayBeStale whether its handler is {@code readOnly}, and so may return any
	 * earlier content
	 */
	synchronized void read(Operation operation, boolean mayBeStale) {
		if (operation.isAcknowledged()) {
			this.reads.add(new Read(operation, mayBeStale));
		}
	}

	/**
	 * Check the history.
	 * @param content the content of the list, read after all recorded operations
	 * @return the violations
	 */
	synchronized List<Violation> check(List<Long> content) {
		Check check = new Check(content);
		this.appends.forEach(check::append);
		this.reads.forEach(check::read);
		check.realTimeOrder();
		return check.violations;
	}

	private record Read(Operation operation, boolean mayBeStale) {

	}

	/**
	 * An acknowledged operation that proves that the list has had at least a size.
	 */
	private record Witness(Operation operation, int size) {

	}

	/**
	 * An operation that found the list with a size, and the violation if it was longer
	 * before.
	 */
	private record Claim(Operation operation, int size, Kind violation) {

	}

	private final class Check {

		private final Map<Long, Integer> indexes = new HashMap<>();

		private final long[] digests;

		private final List<Witness> witnesses = new ArrayList<>();

		private final List<Claim> claims = new ArrayList<>();

		private final List<Violation> violations = new ArrayList<>();

		Check(List<Long> content) {
			this.digests = digestsOfPrefixes(content);
			for (int index = 0; index < content.size(); index++) {
				Long value = content.get(index);
				if (this.indexes.putIfAbsent(value, index) != null) {
					report(Kind.DUPLICATED, "has %d at %d and at %d", value, this.indexes.get(value), index);
				}
				if (!ListHistory.this.appends.containsKey(value)) {
					report(Kind.UNEXPECTED, "has %d, which was never appended", value);
				}
			}
		}

		void append(long value, Operation operation) {
			Integer index = this.indexes.get(value);
			if (index == null) {
				if (operation.isDurable()) {
					report(Kind.LOST, "lacks the value of %s", operation);
				}
			}
			else if (operation.isAcknowledged() && operation.fate() == Fate.LOST) {
				report(Kind.UNEXPECTED, "has the value of %s, whose commit the database has lost", operation);
			}
			else if (operation.isAcknowledged() && operation.number(0) != index) {
				report(Kind.REORDERED, "has the value of %s at %d", operation, index);
			}
			else {
				this.claims.add(new Claim(operation, index, Kind.REORDERED));
				if (operation.isAcknowledged()) {
					this.witnesses.add(new Witness(operation, index + 1));
				}
			}
		}

		void read(Read read) {
			Operation operation = read.operation();
			int size = (int) operation.number(0);
			if (size >= this.digests.length || this.digests[size] != operation.number(1)) {
				if (operation.isDurable() && !(read.mayBeStale() && followsLostAppend(operation))) {
					report(Kind.LOST, "does not start with the values that %s returned", operation);
				}
				return;
			}
			if (operation.isDurable()) {
				this.witnesses.add(new Witness(operation, size));
			}
			if (!read.mayBeStale()) {
				this.claims.add(new Claim(operation, size, Kind.STALE));
			}
		}

		/**
		 * Return whether an instance that has not reloaded yet can have a lost value.
		 */
		private boolean followsLostAppend(Operation read) {
			return ListHistory.this.appends.entrySet()
				.stream()
				.anyMatch((append) -> append.getValue().fate() != Fate.KEPT
						&& append.getValue().sent() < read.completed() && !this.indexes.containsKey(append.getKey()));
		}

		/**
		 * Check that no operation found fewer values than one that had completed before
		 * it was sent.
		 */
		void realTimeOrder() {
			this.witnesses.sort(Comparator.comparingLong((witness) -> witness.operation().completed()));
			this.claims.sort(Comparator.comparingLong((claim) -> claim.operation().sent()));
			Witness longest = null;
			int next = 0;
			for (Claim claim : this.claims) {
				while (next < this.witnesses.size()
						&& this.witnesses.get(next).operation().completed() < claim.operation().sent()) {
					Witness witness = this.witnesses.get(next++);
					longest = (longest == null || witness.size() > longest.size()) ? witness : longest;
				}
				if (longest != null && claim.size() < longest.size()) {
					String description = "%s had %d values for %s, but already %d after %s".formatted(
							ListHistory.this.id, claim.size(), claim.operation(), longest.size(), longest.operation());
					this.violations.add(new Violation(claim.violation(), description, claim.operation()));
				}
			}
		}

		private void report(Kind kind, String format, Object... arguments) {
			this.violations.add(new Violation(kind, ListHistory.this.id + " " + format.formatted(arguments)));
		}

	}

}
