/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.test.slice.SliceApplication;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests that the run-time classes in a state are checked at every save, not at samples,
 * and that the refusal reaches the caller.
 */
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import({ EverySaveCheckTests.ClusterTill.class, EverySaveCheckTests.StoredTill.class })
class EverySaveCheckTests {

	@Autowired
	private ProcessHubOperations hub;

	@ParameterizedTest
	@ValueSource(strings = { "cluster-till", "stored-till" })
	void subclassIsKeptOrRefusedAfterAnyNumberOfSaves(String type) {
		for (int saves = 0; saves < 8; saves++) {
			Till till = this.hub.client(Till.class, ProcessSpec.of(type + saves, type));
			for (int i = 0; i < saves; i++) {
				till.sell(new Ticket());
			}
			till.sell(new ReducedTicket());
			assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(till::sellAnonymousTicket)
				.withMessageContaining("'last'");
			// The process has restarted from its last save
			assertThat(till.last()).isExactlyInstanceOf(ReducedTicket.class);
		}
	}

	@Test
	void callerOnAnotherNodeFindsTheRefusal(@Autowired ProcessHubTester tester) {
		tester.startNode("second");
		this.hub.start(ProcessSpec.of("till", "stored-till")).join().orThrow();
		this.hub.move("till", "second").join();
		Till till = this.hub.client(Till.class, "till");
		assertThat(refusedPath(till::sellAnonymousTicket)).isEqualTo("last");
		assertThat(refusedPath(till::clerks)).isEqualTo("[0]");
		assertThat(refusedPath(till::commit)).isEqualTo("part");
	}

	private static String refusedPath(ThrowingCallable call) {
		ValueRefusedException refusal = ValueRefusedException.find(catchThrowable(call));
		assertThat(refusal).isNotNull();
		return refusal.getPath();
	}

	interface Till {

		void sellAnonymousTicket();

		List<Object> clerks();

		/**
		 * Fail as a transactional handler does whose state is refused at the commit.
		 */
		void commit();

		void sell(Ticket ticket);

		Ticket last();

	}

	static class Ticket {

		int cents = 1000;

	}

	static class ReducedTicket extends Ticket {

		int percent = 30;

	}

	@HubProcess(value = "cluster-till", durable = Durability.CLUSTER)
	static class ClusterTill implements Till {

		@ProcessState
		private Ticket last = new Ticket();

		@Override
		public void sell(Ticket ticket) {
			this.last = ticket;
		}

		@Override
		public void sellAnonymousTicket() {
			sell(new Ticket() {
			});
		}

		@Override
		public List<Object> clerks() {
			return List.of(Thread.currentThread());
		}

		@Override
		public void commit() {
			throw new ValueRefusedException(Thread.class, "it is not data", "Keep its name").inField("part");
		}

		@Override
		public Ticket last() {
			return this.last;
		}

	}

	@HubProcess(value = "stored-till", durable = Durability.STORE)
	static class StoredTill extends ClusterTill {

	}

}
