/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.autoconfigure.LoopbackCluster;

/**
 * Nodes in this JVM that share a database, and reach its server through a
 * {@link DatabaseRelay}.
 */
public class DatabaseCluster implements AutoCloseable {

	public static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final TestDatabase database;

	private final @Nullable DatabaseRelay relay;

	public DatabaseCluster(TransactionSetup setup, int size, Consumer<AnnotationConfigApplicationContext> beans,
			String... properties) throws IOException {
		this.database = setup.createDatabase();
		this.relay = setup.isEmbedded() ? null : new DatabaseRelay(this.database);
		LoopbackCluster cluster = new LoopbackCluster(size);
		for (int i = 0; i < size; i++) {
			AnnotationConfigApplicationContext node = new AnnotationConfigApplicationContext();
			TestPropertyValues.of(cluster.properties(i))
				.and(this.database.properties((this.relay != null) ? this.relay.url() : this.database.url()))
				.and("processhub.messages.retry.initial-delay=10ms", "processhub.hubs.default.call-timeout=30s")
				.and(properties)
				.applyTo(node);
			beans.accept(node);
			node.refresh();
			this.nodes.add(node);
		}
	}

	public TestDatabase database() {
		return this.database;
	}

	public DatabaseRelay relay() {
		return Objects.requireNonNull(this.relay);
	}

	/**
	 * Return a bean of the first node.
	 */
	public <T> T bean(Class<T> type) {
		return this.nodes.get(0).getBean(type);
	}

	public ConfigurableApplicationContext node(int index) {
		return this.nodes.get(index);
	}

	/**
	 * Move a process to a node.
	 */
	public void move(String id, int node) {
		bean(ProcessHubOperations.class).move(id, this.nodes.get(node).getBean(ProcessHubOperations.class).localNode())
			.join();
	}

	@Override
	public void close() throws IOException {
		this.nodes.forEach(ConfigurableApplicationContext::close);
		if (this.relay != null) {
			this.relay.close();
		}
	}

}
