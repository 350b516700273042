/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.stereotype.Component;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.strategy.HubView;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.RedundancyStrategy;

/**
 * A node with as little around it as possible, since it is started again and again.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({ ConfigurationPropertiesAutoConfiguration.class, DataSourceAutoConfiguration.class,
		ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
@Import({ Ledgers.class, LedgerNode.OneWithRole.class })
final class LedgerNode {

	/**
	 * The start of up to 1,000 processes only prepares a test. The default timeout would
	 * measure the speed of JVMs that have just started and share their processors.
	 */
	private static final StartOptions START_OPTIONS = StartOptions.defaults().withTimeout(Duration.ofSeconds(40));

	private LedgerNode() {
	}

	public static void main(String[] args) throws IOException {
		NodeConsole.serve(LedgerNode.class, args,
				(context, request) -> request[1].equals("settled")
						? isSettled(context.getBean(HazelcastInstance.class), Integer.parseInt(request[2]))
						: handle(context.getBean(ProcessHubOperations.class), request));
	}

	private static CompletionStage<Boolean> isSettled(HazelcastInstance member, int size) {
		return CompletableFuture.supplyAsync(
				() -> member.getCluster().getMembers().size() == size && member.getPartitionService().isClusterSafe());
	}

	private static CompletionStage<?> handle(ProcessHubOperations hub, String[] request) {
		String id = request[2];
		return switch (request[1]) {
			case "start" -> hub.start(IntStream.range(0, Integer.parseInt(request[3]))
				.mapToObj((number) -> ProcessSpec.of(id + "-" + number, id))
				.toList(), START_OPTIONS).toCompletionStage().thenAccept(StartResult::orThrow);
			case "move" -> hub.move(id, request[3]);
			case "changed" -> CompletableFuture.completedFuture(Ledger.wasChangedOnThisNode(id));
			case "add" -> hub.call(id, new Ledger.Add(Long.parseLong(request[3])));
			case "fail" -> fail(hub, id, Thrower.valueOf(request[3]));
			case "restarts" -> CompletableFuture.completedFuture(hub.lookup(id).orElseThrow().instance().restarts());
			default -> hub.<Ledger.State>call(id, new Ledger.Read())
				.thenApply((state) -> state.numbers() + ";" + state.twice());
		};
	}

	private static CompletionStage<?> fail(ProcessHubOperations hub, String id, Thrower thrower) {
		if (thrower != Thrower.SEND) {
			return hub.call(id, new Ledger.Fail(thrower));
		}
		hub.send(id, new Ledger.Fail(thrower));
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Like the default, but tells processes of their role.
	 */
	@Component("singularity")
	static final class OneWithRole implements RedundancyStrategy {

		@Override
		public int replicas(HubView view) {
			return 1;
		}

		@Override
		public RedundancySignal signal() {
			return RedundancySignal.ALL;
		}

	}

}
