/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import io.processhub.ProcessHubOperations;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.kill.NodeConsole;

/**
 * The application of each node.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({ ConfigurationPropertiesAutoConfiguration.class, LifecycleAutoConfiguration.class,
		DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
		ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
@Import({ ListProcess.InCluster.class, ListProcess.InStore.class, ListProcess.Passivating.class,
		ListProcess.WithLedger.class, DeliveryProcess.ClusterTimer.class, DeliveryProcess.StoreTimer.class,
		DeliveryProcess.PassivatingTimer.class, DeliveryProcess.Account.class, WorkflowProcess.class,
		WorkflowProcess.Warehouse.class, WorkflowTasks.class })
@EnableTransactionManagement(proxyTargetClass = true)
final class HistoryApplication {

	/**
	 * The JSON for the state of a {@code CLUSTER} process that the node does not know.
	 */
	static final String NOT_REGISTERED = "\"not registered\"";

	private HistoryApplication() {
	}

	public static void main(String[] args) throws IOException {
		// A request that blocks must not delay the others
		ExecutorService callers = Executors.newCachedThreadPool();
		NodeConsole
			.serve(HistoryApplication.class, args,
					(context,
							request) -> CompletableFuture
								.supplyAsync(
										() -> request[1].equals("status") ? status(context)
												: handle(context.getBean(ProcessHubOperations.class), request),
										callers));
	}

	static String status(long members, long activeNodes, boolean partitioned, boolean backedUp) {
		return "members=%d active=%d partitioned=%b backedUp=%b".formatted(members, activeNodes, partitioned, backedUp);
	}

	private static String status(ApplicationContext context) {
		ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
		HazelcastInstance member = context.getBean(HazelcastInstance.class);
		long active = hub.nodes().stream().filter(hub::takesProcesses).count();
		return status(member.getCluster().getMembers().size(), active, hub.isPartitioned(),
				member.getPartitionService().isClusterSafe());
	}

	private static Object handle(ProcessHubOperations hub, String[] request) {
		String id = request[2];
		return switch (request[1]) {
			case "append" -> call(hub, id, new ListProcess.Append(Long.parseLong(request[3])));
			case "read" -> call(hub, id, new ListProcess.Read());
			case "peek" -> call(hub, id, new ListProcess.Peek());
			case "content" -> call(hub, id, new ListProcess.Content());
			case "remind" ->
				call(hub, id, new DeliveryProcess.Remind(Long.parseLong(request[3]), Integer.parseInt(request[4])));
			case "transfer" -> call(hub, id, new DeliveryProcess.Transfer(Long.parseLong(request[3]), request[4]));
			case "begin" -> call(hub, id, new WorkflowProcess.Begin(request[3], Integer.parseInt(request[4])));
			case "activate" -> call(hub, id, new DeliveryProcess.GetState());
			case "inspect" -> inspect(hub, id);
			case "lookup" -> hub.lookup(id).map((process) -> process.instances().toString()).orElse("unknown");
			case "stop" -> hub.stop(id)
				.toCompletionStage()
				.handle((result, failure) -> failure == null)
				.toCompletableFuture()
				.join();
			default -> throw new IllegalArgumentException("Unknown request " + request[1]);
		};
	}

	private static Object call(ProcessHubOperations hub, String id, Object message) {
		return hub.call(id, message).join();
	}

	/**
	 * Read the state without activating the process, which would hide that it was
	 * orphaned.
	 */
	private static Object inspect(ProcessHubOperations hub, String id) {
		if (id.startsWith("cluster-")) {
			return hub.lookup(id).isPresent() ? call(hub, id, new DeliveryProcess.GetState()) : NOT_REGISTERED;
		}
		return hub.storedState(id).join().orElse("{}");
	}

}
