/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

import io.processhub.history.Fault.NetworkFault;
import io.processhub.history.Fault.NodeFault;
import io.processhub.history.FaultSchedule.Step;
import io.processhub.history.Violation.Kind;
import io.processhub.kill.SharedClasses;

/**
 * The nodes, their network and their database, and the injection of faults into them.
 */
final class Cluster implements AutoCloseable {

	private final HistorySettings settings;

	private final Path directory;

	private final Network network;

	private final Database database;

	private final SharedClasses classes;

	private final AtomicInteger starts = new AtomicInteger();

	private final Map<Integer, String> names = new ConcurrentHashMap<>();

	private final List<Node> nodes = new ArrayList<>();

	/**
	 * Start the database and the nodes.
	 */
	Cluster(HistorySettings settings, Path directory, Journal journal) throws IOException {
		this.settings = settings;
		this.directory = directory;
		this.network = new Network(settings.nodes());
		this.classes = new SharedClasses(HistoryApplication.class, workDirectory("classes"));
		this.database = new Database(settings.hasPromotions(), journal);
		for (int number = 1; number <= settings.nodes(); number++) {
			String name = Fault.nameOf(number);
			this.nodes.add(new Node(name, command(number), directory.resolve(name + ".log"), journal,
					this.database.lostCommits()));
		}
		this.nodes.forEach(Node::start);
	}

	private Path workDirectory(String name) throws IOException {
		return Files.createDirectories(this.directory.resolve("work").resolve(name));
	}

	private Supplier<List<String>> command(int number) throws IOException {
		List<String> options = List.of("-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData",
				"-Djava.io.tmpdir=" + workDirectory(Fault.nameOf(number)));
		return () -> this.network.on(number,
				this.classes.command(options, Commands.concat(setupArguments(number),
						"--processhub.cluster.name=history", "--processhub.cluster.port=" + Network.CLUSTER_PORT,
						"--processhub.cluster.direct-port=" + Network.MESSAGE_PORT,
						"--processhub.cluster.port-auto-increment=false",
						"--processhub.cluster.backup-count=" + this.settings.backupCount(),
						"--processhub.cluster.failure-detection.preset=balanced",
						// A call must time out before its request does
						"--processhub.hubs.default.call-timeout=5s", "--spring.datasource.url=" + this.database.url(),
						"--logging.level.io.processhub=info", "--logging.level.com.hazelcast.internal.cluster=info")));
	}

	private List<String> setupArguments(int number) {
		String suffix = (this.settings.setup() == Setup.DATABASE) ? "-" + this.starts.incrementAndGet() : "";
		this.names.put(number, Fault.nameOf(number) + suffix);
		String name = "--processhub.node-name=" + this.names.get(number);
		if (this.settings.setup() == Setup.DATABASE) {
			return List.of(name, "--processhub.cluster.discovery=jdbc");
		}
		String members = IntStream.rangeClosed(1, this.settings.nodes())
			.mapToObj(Network::address)
			.collect(Collectors.joining(","));
		String quorum = "--processhub.hubs.default.partition-tolerance.";
		return List.of(name, "--processhub.cluster.interface=" + Network.address(number),
				"--processhub.cluster.members=" + members, "--processhub.cluster.ssl.mode=off",
				quorum + "strategy=static-quorum", quorum + "quorum-size=" + (this.settings.nodes() / 2 + 1));
	}

	List<Node> nodes() {
		return this.nodes;
	}

	/**
	 * Return the name under which each node was last started.
	 */
	List<String> nodeNames() {
		return List.copyOf(this.names.values());
	}

	DataSource dataSource() {
		return new DriverManagerDataSource(this.database.url());
	}

	void apply(Step step) {
		if (step.fault() instanceof NetworkFault fault) {
			if (step.starts()) {
				this.network.block(fault.blocks());
			}
			else {
				this.network.unblock(fault.blocks());
			}
		}
		else if (step.fault() instanceof NodeFault fault && fault.node() == Fault.DATABASE_HOST) {
			this.database.apply(step);
		}
		else if (step.fault() instanceof NodeFault fault) {
			Node node = this.nodes.get(fault.node() - 1);
			if (fault.type() == FaultType.PAUSE) {
				node.signal(step.starts() ? "STOP" : "CONT");
			}
			else if (step.starts()) {
				node.end((fault.type() == FaultType.KILL) ? "KILL" : "TERM");
			}
			else {
				node.start();
			}
		}
	}

	/**
	 * Wait until the database and all nodes have applied the changes of their lifecycle,
	 * and return their failures.
	 */
	List<Violation> awaitChanges() {
		return Stream
			.concat(this.database.awaitChanges().stream(),
					this.nodes.stream().flatMap((node) -> node.awaitChanges().stream()))
			.toList();
	}

	/**
	 * Check that every node has the quorum, sees all nodes, and has restored its backups.
	 */
	List<Violation> checkMembership() {
		String complete = HistoryApplication.status(this.nodes.size(), this.nodes.size(), false, true);
		return this.nodes.stream()
			.map((node) -> node.ask("status"))
			.filter((status) -> !complete.equals(status.reply()))
			.map((status) -> new Violation(Kind.UNAVAILABLE, "the cluster is not complete: " + status))
			.toList();
	}

	long lostCommits() {
		return this.database.lostCommits().commits();
	}

	long blockedPackets() {
		return this.network.blockedPackets();
	}

	@Override
	public void close() throws IOException {
		this.nodes.forEach((node) -> node.end("KILL"));
		awaitChanges();
		this.database.close();
		FileSystemUtils.deleteRecursively(this.directory.resolve("work"));
	}

}
