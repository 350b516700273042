/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.processhub.testing.FreePorts;

/**
 * A cluster of nodes, three as a rule, each in a JVM of its own.
 */
final class Nodes implements AutoCloseable {

	static final int COUNT = 3;

	private final int port;

	private final NodeJvm[] nodes;

	private final SharedClasses classes;

	private final String database;

	private final Path directory;

	private final Consumer<NodeJvm> whenReady;

	private final IntFunction<List<String>> settings;

	/**
	 * Start the nodes.
	 * @param classes their classes
	 * @param database the address of their database
	 * @param directory where logs go
	 * @param whenReady told of each node that has started
	 * @param settings further arguments for the application
	 */
	Nodes(SharedClasses classes, String database, Path directory, Consumer<NodeJvm> whenReady, String... settings) {
		this(COUNT, classes, database, directory, whenReady, (number) -> List.of(settings));
	}

	/**
	 * Start any number of nodes.
	 * @param settings returns further arguments for the node with a number
	 */
	Nodes(int count, SharedClasses classes, String database, Path directory, Consumer<NodeJvm> whenReady,
			IntFunction<List<String>> settings) {
		this.port = FreePorts.firstOf(count);
		this.nodes = new NodeJvm[count];
		this.classes = classes;
		this.database = database;
		this.directory = directory;
		this.whenReady = whenReady;
		this.settings = settings;
		all().forEach(this::launch);
	}

	private void launch(int number) {
		String members = IntStream.range(this.port, this.port + this.nodes.length)
			.mapToObj((each) -> "127.0.0.1:" + each)
			.collect(Collectors.joining(","));
		List<String> arguments = new ArrayList<>(this.settings.apply(number));
		arguments
			.addAll(List.of("--processhub.node-name=" + name(number), "--processhub.cluster.name=kill-" + this.port,
					"--processhub.cluster.members=" + members, "--processhub.cluster.port=" + (this.port + number),
					"--processhub.cluster.port-auto-increment=false", "--spring.datasource.url=" + this.database));
		this.nodes[number] = new NodeJvm(this.classes.command(arguments),
				this.directory.resolve(name(number) + ".log"));
		this.nodes[number].ready().thenAccept(this.whenReady);
	}

	static String name(int number) {
		return "node-" + number;
	}

	NodeJvm get(int number) {
		return this.nodes[number];
	}

	/**
	 * Return any node, be it that it does not run.
	 */
	NodeJvm any() {
		return this.nodes[ThreadLocalRandom.current().nextInt(this.nodes.length)];
	}

	/**
	 * Return the numbers of the nodes that have started, or of all if there are none.
	 */
	List<Integer> ready() {
		List<Integer> ready = all().filter((each) -> this.nodes[each].isReady()).toList();
		return ready.isEmpty() ? all().toList() : ready;
	}

	private Stream<Integer> all() {
		return IntStream.range(0, this.nodes.length).boxed();
	}

	boolean areReady() {
		return Stream.of(this.nodes).allMatch(NodeJvm::isReady);
	}

	/**
	 * SIGKILL.
	 */
	void kill(int number) {
		this.nodes[number].kill();
		this.nodes[number].awaitExit();
	}

	/**
	 * Kill all nodes, and start them again.
	 * @param together whether all start at the same time, and need long to find each
	 * other
	 */
	void killAll(boolean together) {
		all().forEach(this::kill);
		launch(0);
		if (!together) {
			this.nodes[0].ready().handle((ready, failure) -> ready).join();
		}
		relaunch();
	}

	/**
	 * Kill the nodes that have not started yet.
	 */
	void killStarting() {
		Stream.of(this.nodes).filter((node) -> !node.isReady()).forEach(NodeJvm::kill);
	}

	/**
	 * Start the nodes that do not run. Without a database they end by themselves.
	 */
	void relaunch() {
		all().filter((each) -> !this.nodes[each].isAlive()).forEach(this::launch);
	}

	@Override
	public void close() {
		Stream.of(this.nodes).forEach(NodeJvm::kill);
		Stream.of(this.nodes).forEach(NodeJvm::awaitExit);
	}

}
