/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link StartupCall}.
 */
class StartupCallTests {

	private static final Duration LONG = Duration.ofMinutes(1);

	@Test
	void resultAndFailureOfTheStepReachTheCaller() {
		assertThat(new StartupCall<>("a value", () -> 42).call(LONG, LONG)).isEqualTo(42);
		RuntimeException failure = new IllegalArgumentException("refused");
		assertThatThrownBy(() -> new StartupCall<>("a failure", () -> {
			throw failure;
		}).call(LONG, LONG)).isSameAs(failure);
	}

	@Test
	void waitForASilentDatabaseEndsWithAnErrorThatNamesIt() throws IOException {
		try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
			String url = "jdbc:postgresql://127.0.0.1:%d/test?sslmode=disable".formatted(silent.getLocalPort());
			StartupCall<Boolean> call = new StartupCall<>("the database", () -> connect(url));
			assertThatIllegalStateException().isThrownBy(() -> call.call(LONG, Duration.ofSeconds(1)))
				.withMessage("This node could not start: it has waited 1 s for the database");
		}
	}

	@Test
	void resultThatArrivesAfterTheTimeoutIsClosed() {
		CompletableFuture<AutoCloseable> late = new CompletableFuture<>();
		assertThatIllegalStateException()
			.isThrownBy(() -> new StartupCall<>("a resource", late::join).call(LONG, Duration.ofMillis(1)));
		CompletableFuture<Boolean> closed = new CompletableFuture<>();
		late.complete(() -> closed.complete(true));
		assertThat(closed).succeedsWithin(LONG);
	}

	private static boolean connect(String url) {
		try {
			DriverManager.getConnection(url, "test", "").close();
			return true;
		}
		catch (SQLException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

}
