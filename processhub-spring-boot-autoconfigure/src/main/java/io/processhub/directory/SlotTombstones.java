/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.zip.CRC32;

import io.processhub.ProcessState;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Tombstones for the processes that were recently removed from a slot. They prevent a
 * stale copy of the slot from bringing a removed process back. The number of tombstones
 * is bounded, and the oldest are evicted first.
 */
final class SlotTombstones {

	/**
	 * The maximum number of tombstones in a slot.
	 */
	static final int CAPACITY = 512;

	/**
	 * The bit mask that turns the token of a superseded start into its marker.
	 */
	static final long SUPERSEDED = 0x6A09E667F3BCC908L;

	/**
	 * The bit mask that turns an incarnation into the marker that it has superseded a
	 * start.
	 */
	static final long SUPERSEDING = 0x3C6EF372FE94F82BL;

	private static final int STOPS_PER_ID = 61;

	// No process id has one of these prefixes, because ids do not begin with a blank

	private static final String REPLACED = " replaced ";

	private static final String SUCCESSOR = " successor ";

	private static final String SUCCESSOR_STOPPED = " successor stopped ";

	private static final String SUPERSEDING_STOPPED = " superseding stopped ";

	private final Set<Tombstone> removed = new LinkedHashSet<>();

	void add(String id, long incarnation) {
		add(Tombstone.of(id, incarnation));
	}

	/**
	 * Record that a permanently failed process has been started again as a new
	 * incarnation. Only the failed record is obsolete: an ordinary tombstone would also
	 * delete the stored state, which the new incarnation inherits.
	 */
	void addReplaced(ProcessRecord failed, long successor) {
		add(REPLACED + failed.process(), failed.incarnation());
		add(SUCCESSOR + failed.process(), successor);
		if (contains(failed.process(), failed.incarnation() ^ SUPERSEDING)) {
			add(failed.process(), successor ^ SUPERSEDING);
		}
	}

	/**
	 * Extend the stop of a process to the incarnations that it has replaced or
	 * superseded, if any.
	 */
	void addPredecessorsOf(ProcessRecord stopped) {
		if (contains(SUCCESSOR + stopped.process(), stopped.incarnation())) {
			add(SUCCESSOR_STOPPED + stopped.process(), 0);
		}
		if (contains(stopped.process(), stopped.incarnation() ^ SUPERSEDING)) {
			// A stop applies only to the markers before it. Stops of one id use different
			// tombstones, because a merge moves a shared one to its earliest position
			Tombstone stop = stopsOf(stopped.process()).get(Math.floorMod(stopped.incarnation(), STOPS_PER_ID));
			this.removed.remove(stop);
			add(stop);
		}
	}

	/**
	 * Return whether a record is obsolete because its incarnation has been replaced or
	 * superseded. A record from before the failure stays valid until the successor is
	 * stopped, because its instance may still run on the other side of a network
	 * partition.
	 */
	boolean isReplaced(ProcessRecord record) {
		boolean replaced = contains(REPLACED + record.process(), record.incarnation())
				&& (record.state() == ProcessState.FAILED || contains(SUCCESSOR_STOPPED + record.process(), 0));
		return replaced || isSuperseded(record.process(), record.incarnation());
	}

	/**
	 * Return whether a start request has found the process of another request, and that
	 * process has been stopped since.
	 */
	boolean isSuperseded(String id, long token) {
		if (!contains(id, token ^ SUPERSEDED)) {
			return false;
		}
		Tombstone marker = Tombstone.of(id, token ^ SUPERSEDED);
		List<Tombstone> stops = stopsOf(id);
		return this.removed.stream().dropWhile((each) -> !marker.equals(each)).anyMatch(stops::contains);
	}

	private static List<Tombstone> stopsOf(String id) {
		return LongStream.range(0, STOPS_PER_ID)
			.mapToObj((number) -> Tombstone.of(SUPERSEDING_STOPPED + id, number))
			.toList();
	}

	private void add(Tombstone removal) {
		if (this.removed.add(removal) && this.removed.size() > CAPACITY) {
			this.removed.remove(this.removed.iterator().next());
		}
	}

	/**
	 * Return whether the incarnation that a record belongs to is known to have been
	 * removed. The removal of another process with the same id does not count.
	 */
	boolean contains(ProcessRecord record) {
		return contains(record.process(), record.incarnation());
	}

	boolean contains(String id, long incarnation) {
		return this.removed.contains(Tombstone.of(id, incarnation));
	}

	/**
	 * Add the tombstones of another copy of the slot, and keep the newest of both copies.
	 */
	void addAll(SlotTombstones other) {
		List<RankedTombstone> merged = rankAgainst(other);
		merged.addAll(other.rankAgainst(this));
		merged.sort(Comparator.comparing(RankedTombstone::period)
			.thenComparing(RankedTombstone::age, Comparator.reverseOrder()));
		this.removed.clear();
		merged.forEach((ranked) -> add(ranked.tombstone()));
	}

	/**
	 * Rank the tombstones by their position relative to those that the other copy also
	 * has, because tombstones have no timestamps.
	 */
	private List<RankedTombstone> rankAgainst(SlotTombstones other) {
		Set<Long> digests = other.removed.stream().map(Tombstone::digest).collect(Collectors.toSet());
		List<RankedTombstone> ranked = new ArrayList<>();
		Period unshared = Period.BEFORE_SHARED;
		for (Tombstone tombstone : this.removed) {
			boolean shared = digests.contains(tombstone.digest());
			if (shared) {
				unshared = Period.AFTER_SHARED;
			}
			ranked.add(new RankedTombstone(tombstone, shared ? Period.SHARED : unshared,
					this.removed.size() - ranked.size()));
		}
		return ranked;
	}

	void writeDigestsTo(WireWriter writer) {
		writer.writeAll(this.removed, (to, tombstone) -> to.writeLong(tombstone.digest()));
	}

	void writeChecksumsTo(WireWriter writer) {
		writer.writeAll(this.removed, (to, tombstone) -> to.writeInt(tombstone.checksum()));
	}

	/**
	 * Add the tombstones with the given digests. Their checksums are at the end of the
	 * serialized slot.
	 */
	void readFrom(List<Long> digests, WireReader reader) {
		if (reader.readCount() != digests.size()) {
			throw new WireException("Expected the checksums of " + digests.size() + " tombstones");
		}
		digests.forEach((digest) -> add(new Tombstone(digest, reader.readInt())));
	}

	/**
	 * The removal of one incarnation of a process.
	 *
	 * @param digest the digest of the incarnation and of the hash code of the id
	 * @param checksum distinguishes ids with the same hash code. Such ids have the same
	 * digest if one request has started them
	 */
	private record Tombstone(long digest, int checksum) {

		static Tombstone of(String id, long incarnation) {
			CRC32 checksum = new CRC32();
			checksum.update(id.getBytes(StandardCharsets.UTF_8));
			return new Tombstone(Slots.digest(id, incarnation), (int) checksum.getValue());
		}

	}

	private record RankedTombstone(Tombstone tombstone, Period period, int age) {

	}

	private enum Period {

		BEFORE_SHARED, SHARED, AFTER_SHARED

	}

}
