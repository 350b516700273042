/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import io.processhub.HubNode;
import io.processhub.RestartPolicy;
import io.processhub.engine.HubEngine;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ConfiguredHub}.
 */
class ConfiguredHubTests {

	private static final ProcessType TYPE = new ProcessType("any", RestartPolicy.PERMANENT, null, null, Object::new,
			MessageHandlers.forAll((instance, message, context) -> null));

	private final Logger logger = (Logger) LoggerFactory.getLogger(ConfiguredHub.class);

	private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

	private final ManualTime scheduler = new ManualTime();

	private final HubEngine engine = mock(HubEngine.class);

	private final CompletableFuture<Void> started = new CompletableFuture<>();

	@BeforeEach
	void makeEngine() {
		HubNode local = new HubNode("1", "n1");
		List<HubNode> nodes = List.of(local, new HubNode("2", "n2"));
		given(this.engine.hubId()).willReturn("orders");
		given(this.engine.view()).willReturn(new HubView(1, local, nodes, nodes));
		given(this.engine.start(anyBoolean())).willReturn(this.started);
	}

	@BeforeEach
	void listen() {
		this.logger.setLevel(Level.INFO);
		this.appender.start();
		this.logger.addAppender(this.appender);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.appender);
		this.logger.setLevel(null);
	}

	@Test
	void saysInOneLineWhatHasStarted() {
		hub(true).start();
		assertThat(this.appender.list).isEmpty();
		this.scheduler.advance(Duration.ofMillis(1200), () -> {
		});
		this.started.complete(null);
		assertThat(this.appender.list).singleElement()
			.extracting(ILoggingEvent::getFormattedMessage)
			.isEqualTo("Hub 'orders' started on n1(1) in 1200 ms: 2 nodes, types [invoice, order]; "
					+ "distribution consistent-hashing, redundancy singularity, migration cold-swap, "
					+ "synchronization pubsub, partition-tolerance divergence");
	}

	@Test
	void saysNothingWhenTheStartFails() {
		CompletionStage<Void> started = hub(true).start();
		this.started.completeExceptionally(new IllegalStateException("on purpose"));
		assertThat(started).isCompletedExceptionally();
		assertThat(this.appender.list).isEmpty();
	}

	@Test
	void takesProcessesOnceItIsToldTo() {
		ConfiguredHub hub = hub(false);
		hub.start();
		then(this.engine).should().start(false);
		hub.takeProcesses();
		then(this.engine).should().takeProcesses();
		hub.start();
		then(this.engine).should().start(true);
	}

	private ConfiguredHub hub(boolean acceptsProcesses) {
		return new ConfiguredHub(this.engine, ConfiguredHubs.defaults(), Map.of("order", TYPE, "invoice", TYPE),
				this.scheduler, Duration.ofSeconds(20), acceptsProcesses);
	}

}
