/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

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

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the run-time classes in a state are checked at every save, not at samples.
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
			assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(() -> till.sell(new Ticket() {
			})).withMessageContaining("'last'");
			// The process has restarted from its last save
			assertThat(till.last()).isExactlyInstanceOf(ReducedTicket.class);
		}
	}

	interface Till {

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
		public Ticket last() {
			return this.last;
		}

	}

	@HubProcess(value = "stored-till", durable = Durability.STORE)
	static class StoredTill extends ClusterTill {

	}

}
