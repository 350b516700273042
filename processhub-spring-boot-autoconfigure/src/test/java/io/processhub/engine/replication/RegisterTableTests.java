/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.engine.replication.RegisterTable.Register;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RegisterTable}.
 */
class RegisterTableTests {

	private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

	private final RegisterTable table = new RegisterTable(START, "cart"::equals);

	@Test
	void termIsPromisedOnce() {
		assertThat(accepts(RegisterCommand.prepare("a", 5))).isTrue();
		assertThat(accepts(RegisterCommand.prepare("a", 5))).isFalse();
		assertThat(this.table.execute(RegisterCommand.prepare("a", 4)).promised()).isEqualTo(5);
	}

	@Test
	void promiseFencesThePreviousTerm() {
		acquire(5);
		RegisterReply promise = this.table.execute(RegisterCommand.prepare("a", 6));
		assertThat(promise.holders()).isEqualTo(holders(5));
		assertThat(promise.copy()).isEqualTo(copy(5, 0).header());
		assertThat(List.of(RegisterCommand.write("a", copy(5, 1)), RegisterCommand.confirm("a", 5),
				RegisterCommand.publish("a", holders(5))))
			.noneMatch(this::accepts);
	}

	@Test
	void delayedWriteDoesNotReplaceALaterOne() {
		acquire(5);
		accepts(RegisterCommand.write("a", copy(5, 2)));
		accepts(RegisterCommand.write("a", copy(5, 1)));
		assertThat(this.table.execute(RegisterCommand.read("a", 5, copy(5, 2).header())).copy().state())
			.containsExactly(2);
	}

	@Test
	void newerHolderSetReleasesTheCopy() {
		acquire(5);
		this.table.learn("a", holders(4));
		assertThat(this.table.find("a").copy()).isNotNull();
		this.table.learn("a", holders(6));
		assertThat(this.table.find("a").copy()).isNull();
	}

	@Test
	void deletedRegisterStillFences() {
		acquire(5);
		assertThat(accepts(RegisterCommand.delete("a", 4))).isFalse();
		assertThat(accepts(RegisterCommand.delete("a", 5))).isTrue();
		assertThat(this.table.digests()).containsOnly(0);
		assertThat(List.of(RegisterCommand.write("a", copy(5, 1)), RegisterCommand.prepare("a", 5),
				RegisterCommand.publish("a", holders(4))))
			.noneMatch(this::accepts);
	}

	@Test
	void holderSetOfATypeThatIsNotReplicatedIsRejected() {
		assertThat(accepts(RegisterCommand.publish("a", new HolderSet(5, "other", List.of("n1"), List.of(1L), 1))))
			.isFalse();
		assertThat(this.table.find("a")).isNull();
	}

	@Test
	void nodeThatStartsLaterAndWorksAloneStaysBelowTheTermsOfTheCluster() {
		RegisterTable later = new RegisterTable(START + 1000, (type) -> true);
		long highest = LongStream.range(0, 1_000_000).map((i) -> later.nextTerm()).max().orElseThrow();
		assertThat(highest).isLessThan(this.table.nextTerm());
	}

	@ParameterizedTest
	@ValueSource(longs = { Long.MIN_VALUE, 0, Long.MAX_VALUE })
	void termsCanBeSentWhateverTheClockShows(long start) {
		RegisterCommand command = RegisterCommand.prepare("a", new RegisterTable(start, (type) -> true).nextTerm());
		WireWriter writer = new WireWriter(32);
		RegisterCommand.writeAll(writer, List.of(command));
		assertThat(RegisterCommand.readAll(new WireReader(writer.toByteArray()))).containsExactly(command);
	}

	@Test
	void registerThatHasChangedSinceItWasFoundUnusedIsNotDeleted() {
		acquire(5);
		Register unused = this.table.find("a");
		accepts(RegisterCommand.write("a", copy(5, 1)));
		assertThat(this.table.delete("a", unused)).isFalse();
		assertThat(this.table.find("a").copy().state()).containsExactly(1);
	}

	@Test
	void nextTermExceedsEveryTermThatTheNodeHasSeen() {
		long term = this.table.nextTerm();
		accepts(RegisterCommand.prepare("a", term + 10));
		assertThat(this.table.nextTerm()).isGreaterThan(term + 10);
		this.table.learn("b", holders(term + 20));
		assertThat(this.table.nextTerm()).isGreaterThan(term + 20);
		this.table.raiseFloor(term + 30);
		assertThat(this.table.nextTerm()).isGreaterThan(term + 30);
	}

	@Test
	void digestsDependOnlyOnTheNewestHolderSets() {
		acquire(5);
		acquire(6);
		accepts(RegisterCommand.prepare("b", 7));
		RegisterTable other = new RegisterTable(START, "cart"::equals);
		other.learn("a", holders(6));
		assertThat(this.table.digests()).isEqualTo(other.digests());
	}

	private void acquire(long term) {
		assertThat(List.of(RegisterCommand.prepare("a", term), RegisterCommand.write("a", copy(term, 0)),
				RegisterCommand.publish("a", holders(term))))
			.allMatch(this::accepts);
	}

	private boolean accepts(RegisterCommand command) {
		return this.table.execute(command).accepted();
	}

	private static HolderSet holders(long term) {
		return new HolderSet(term, "cart", List.of("n1", "n2"), List.of(1L), 1);
	}

	private static StateCopy copy(long term, int sequence) {
		return StateCopy.of(term, 7, sequence, new byte[] { (byte) sequence });
	}

}
