/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.Assert;

import io.processhub.history.Fault.Block;
import io.processhub.history.Fault.Traffic;

/**
 * A network namespace for each node, connected to a bridge in the namespace of this JVM,
 * where the database runs. Each host filters its incoming packets with nftables. Only for
 * use in a {@link Sandbox}, which also removes the namespaces.
 */
final class Network {

	static final int CLUSTER_PORT = 5701;

	static final int MESSAGE_PORT = 5801;

	/**
	 * For each host, the prefix that runs a command in its namespace.
	 */
	private final List<List<String>> hosts = new ArrayList<>();

	/**
	 * Has a block once for each fault that includes it, so that it stays until the last
	 * of them ends.
	 */
	private final List<Block> blocks = new ArrayList<>();

	Network(int nodes) throws IOException {
		this.hosts.add(List.of());
		run(Fault.DATABASE_HOST, "link add name eth0 type bridge", "ip", "-batch", "-");
		configure(Fault.DATABASE_HOST);
		for (int node = 1; node <= nodes; node++) {
			// This process keeps the namespace alive while the node restarts
			Process holder = Commands
				.builder(List.of("unshare", "--net", "sh", "-c", "echo created; exec sleep infinity"))
				.start();
			String output = holder.inputReader().readLine();
			Assert.state("created".equals(output), () -> "No network namespace: " + output);
			this.hosts.add(List.of("nsenter", "--net", "--target", Long.toString(holder.pid())));
			run(Fault.DATABASE_HOST, """
					link add name node%1$d type veth peer name eth0 netns %2$d
					link set node%1$d master eth0 up
					""".formatted(node, holder.pid()), "ip", "-batch", "-");
			configure(node);
		}
	}

	private void configure(int host) {
		run(host, """
				address add %s/24 dev eth0
				link set eth0 up
				link set lo up
				""".formatted(address(host)), "ip", "-batch", "-");
		run(host, """
				add table ip faults
				add counter ip faults blocked
				add chain ip faults input { type filter hook input priority 0; }
				""", "nft", "-f", "-");
	}

	static String address(int host) {
		return "10.45.0." + (100 + host);
	}

	/**
	 * Return a command line that runs a command on a host.
	 */
	List<String> on(int host, List<String> command) {
		return Commands.concat(this.hosts.get(host), command.toArray(String[]::new));
	}

	void block(List<Block> blocks) {
		this.blocks.addAll(blocks);
		blocks.stream().map(Block::to).distinct().forEach(this::replaceRules);
	}

	void unblock(List<Block> blocks) {
		blocks.forEach(this.blocks::remove);
		blocks.stream().map(Block::to).distinct().forEach(this::replaceRules);
	}

	/**
	 * Return how many packets the filters of all hosts have blocked.
	 */
	long blockedPackets() {
		return IntStream.range(0, this.hosts.size())
			.mapToObj((host) -> run(host, "", "nft", "list counter ip faults blocked"))
			.mapToLong((counter) -> Long.parseLong(counter.replaceAll("(?s).*packets (\\d+).*", "$1")))
			.sum();
	}

	private void replaceRules(int host) {
		// A script is atomic, so no packet slips through while the rules change
		StringBuilder script = new StringBuilder("flush chain ip faults input\n");
		this.blocks.stream().filter((block) -> block.to() == host).distinct().forEach((block) -> {
			for (String rule : rules(block.traffic())) {
				script.append("add rule ip faults input ip saddr %s %s\n".formatted(address(block.from()), rule));
			}
		});
		run(host, script.toString(), "nft", "-f", "-");
	}

	private static List<String> rules(Traffic traffic) {
		return switch (traffic) {
			case DROP_ALL -> List.of("counter name blocked drop");
			case RESET_ALL -> List.of("meta l4proto tcp counter name blocked reject with tcp reset");
			case DROP_CLUSTER_PORT -> dropPort(CLUSTER_PORT);
			case DROP_MESSAGE_PORT -> dropPort(MESSAGE_PORT);
		};
	}

	private static List<String> dropPort(int port) {
		return Stream.of("sport", "dport")
			.map((end) -> "tcp %s %d counter name blocked drop".formatted(end, port))
			.toList();
	}

	private String run(int host, String input, String... command) {
		return Commands.run(input, on(host, List.of(command)));
	}

}
