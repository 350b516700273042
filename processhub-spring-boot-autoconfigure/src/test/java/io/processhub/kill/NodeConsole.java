/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/**
 * Runs a node that reads requests from its standard input, a line each, and writes the
 * answers to its standard output. What it has written is there even if it is killed at
 * once.
 */
public final class NodeConsole {

	static final String READY = "ready";

	static final String FAILED = "!";

	private NodeConsole() {
	}

	/**
	 * Start an application, and answer requests until the input ends.
	 * @param application its configuration
	 * @param args its arguments
	 * @param handler gets the words of each request, of which the first is its number
	 */
	public static void serve(Class<?> application, String[] args,
			BiFunction<ApplicationContext, String[], CompletionStage<?>> handler) throws IOException {
		PrintStream answers = System.out;
		// The log
		System.setOut(System.err);
		ApplicationContext context = new SpringApplicationBuilder(application).web(WebApplicationType.NONE).run(args);
		answers.println(READY);
		BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = requests.readLine(); line != null; line = requests.readLine()) {
			String[] request = line.split(" ");
			try {
				handler.apply(context, request)
					.whenComplete((answer, failure) -> answer(answers, request[0], answer, failure));
			}
			catch (RuntimeException ex) {
				answer(answers, request[0], "", ex);
			}
		}
		System.exit(0);
	}

	private static void answer(PrintStream answers, String request, Object answer, Throwable failure) {
		Throwable cause = (failure != null && failure.getCause() != null) ? failure.getCause() : failure;
		answers.println(request + " " + ((cause != null) ? FAILED + cause.getClass().getSimpleName() : answer));
	}

}
