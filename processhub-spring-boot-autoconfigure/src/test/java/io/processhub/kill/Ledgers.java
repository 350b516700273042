/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.util.concurrent.CountDownLatch;

import org.springframework.context.annotation.Configuration;

import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;

/**
 * The types of ledgers.
 */
@Configuration(proxyBeanMethods = false)
final class Ledgers {

	/**
	 * The type whose processes are in the database alone after a second without a
	 * message.
	 */
	static final String SLEEPS = "sleeper";

	/**
	 * What the types are called that an exception from any handler restarts.
	 */
	static final String RESTARTS = "-restarts";

	static final String LOOPS = "-loops";

	private Ledgers() {
	}

	/**
	 * Throws an exception when it is told to, once its state is saved.
	 */
	private abstract static class Loop extends Ledger implements HubRunnable {

		private final CountDownLatch end = new CountDownLatch(1);

		@Override
		void endLoop() {
			this.end.countDown();
		}

		@Override
		public void run(ProcessContext context) throws InterruptedException {
			this.end.await();
			// With NONE, this throws
			context.checkpoint().join();
			throw new PlannedException();
		}

	}

	@HubProcess(value = "none", durable = Durability.NONE, atomic = false)
	static class None extends Ledger {

	}

	@HubProcess(value = "auto", durable = Durability.PERIODIC, atomic = false)
	static class Auto extends Ledger {

	}

	@HubProcess(value = "cluster", durable = Durability.CLUSTER, atomic = false)
	static class Cluster extends Ledger {

	}

	@HubProcess(value = "store", durable = Durability.STORE, atomic = false)
	static class Store extends Ledger {

	}

	@HubProcess(value = SLEEPS, durable = Durability.STORE, onDemand = SLEEPS + "-*", idle = "1s", atomic = false)
	static class Sleeper extends Ledger {

	}

	@HubProcess(value = "none" + RESTARTS, durable = Durability.NONE, onError = ErrorPolicy.RESTART, atomic = false)
	static class NoneRestarts extends Ledger {

	}

	@HubProcess(value = "auto" + RESTARTS, durable = Durability.PERIODIC, onError = ErrorPolicy.RESTART, atomic = false)
	static class AutoRestarts extends Ledger {

	}

	@HubProcess(value = "cluster" + RESTARTS, durable = Durability.CLUSTER, onError = ErrorPolicy.RESTART,
			atomic = false)
	static class ClusterRestarts extends Ledger {

	}

	@HubProcess(value = "store" + RESTARTS, durable = Durability.STORE, onError = ErrorPolicy.RESTART, atomic = false)
	static class StoreRestarts extends Ledger {

	}

	@HubProcess(value = "none" + LOOPS, durable = Durability.NONE)
	static class NoneLoops extends Loop {

	}

	@HubProcess(value = "auto" + LOOPS, durable = Durability.PERIODIC)
	static class AutoLoops extends Loop {

	}

	@HubProcess(value = "cluster" + LOOPS, durable = Durability.CLUSTER)
	static class ClusterLoops extends Loop {

	}

	@HubProcess(value = "store" + LOOPS, durable = Durability.STORE)
	static class StoreLoops extends Loop {

	}

}
