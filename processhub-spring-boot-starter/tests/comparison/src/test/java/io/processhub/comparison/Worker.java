/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.springframework.context.ApplicationContext;

import io.processhub.comparison.contender.Contender;
import io.processhub.comparison.load.Load;
import io.processhub.comparison.load.MeteredSocketFactory;
import io.processhub.comparison.load.Verifiable;
import io.processhub.kill.NodeConsole;

/**
 * Runs the application of one contender, and handles the requests of its
 * {@link Deployment}.
 */
final class Worker {

	private Load load;

	private Worker() {
	}

	public static void main(String[] args) throws IOException {
		try {
			NodeConsole.serve(Contender.valueOf(args[0]).application(), args, new Worker()::reply);
		}
		catch (RuntimeException ex) {
			ex.printStackTrace();
			// The threads of a contender that has partly started would keep the JVM alive
			System.exit(1);
		}
	}

	private CompletableFuture<Object> reply(ApplicationContext context, String[] request) {
		try {
			return CompletableFuture.completedFuture(handle(context, request));
		}
		catch (RuntimeException | Error ex) {
			ex.printStackTrace();
			return CompletableFuture.failedFuture(ex);
		}
	}

	private Object handle(ApplicationContext context, String[] request) {
		return switch (request[1]) {
			case "prepare" -> {
				this.load = Rows.named(request[2]).load().apply(context);
				yield "prepared";
			}
			case "run" -> this.load.run(Duration.parse(request[2])).format();
			case "finish" -> {
				this.load.cleanup().run();
				yield "finished";
			}
			case "round-trips" -> MeteredSocketFactory.roundTrips();
			case "compiler-millis" -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
			case "verify" -> context.getBeanProvider(Verifiable.class)
				.stream()
				.map(Verifiable::verify)
				.collect(Collectors.joining(", "));
			default -> throw new IllegalArgumentException("Unknown request " + request[1]);
		};
	}

}
