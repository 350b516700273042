/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A {@link NodeConsole} in a JVM of its own. It ends with this one, because its standard
 * input does.
 */
public final class NodeJvm {

	private final Process process;

	private final BufferedWriter requests;

	private final Map<String, CompletableFuture<String>> waiting = new ConcurrentHashMap<>();

	private final AtomicLong count = new AtomicLong();

	private final CompletableFuture<NodeJvm> ready = new CompletableFuture<>();

	public NodeJvm(List<String> command, Path log) {
		try {
			this.process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.requests = this.process.outputWriter();
		Thread reader = new Thread(this::read, "node-" + this.process.pid());
		reader.setDaemon(true);
		reader.start();
	}

	private void read() {
		this.process.inputReader().lines().forEach((line) -> {
			if (line.equals(NodeConsole.READY)) {
				this.ready.complete(this);
				return;
			}
			String[] answer = line.split(" ", 2);
			CompletableFuture<String> asked = this.waiting.remove(answer[0]);
			if (asked == null) {
				return;
			}
			if (answer[1].startsWith(NodeConsole.FAILED)) {
				asked.completeExceptionally(new RequestFailedException(answer[1].substring(1)));
			}
			else {
				asked.complete(answer[1]);
			}
		});
		this.process.onExit().join();
		RequestFailedException gone = new RequestFailedException("node gone");
		this.ready.completeExceptionally(gone);
		this.waiting.forEach((request, answer) -> answer.completeExceptionally(gone));
	}

	/**
	 * Return what completes when the node has started.
	 */
	public CompletableFuture<NodeJvm> ready() {
		return this.ready;
	}

	public boolean isReady() {
		return isAlive() && this.ready.isDone();
	}

	public boolean isAlive() {
		return this.process.isAlive();
	}

	/**
	 * Ask the node, which must be ready.
	 * @param request the request
	 * @return the answer, or a {@link RequestFailedException}
	 */
	public CompletableFuture<String> ask(String request) {
		if (!isReady()) {
			return CompletableFuture.failedFuture(new RequestFailedException("node gone"));
		}
		String number = Long.toString(this.count.incrementAndGet());
		CompletableFuture<String> answer = new CompletableFuture<>();
		this.waiting.put(number, answer);
		try {
			synchronized (this.requests) {
				this.requests.write(number + " " + request + "\n");
				this.requests.flush();
			}
		}
		catch (IOException ex) {
			answer.completeExceptionally(new RequestFailedException("node gone"));
		}
		if (!isAlive()) {
			// It may have ended before the request was there
			answer.completeExceptionally(new RequestFailedException("node gone"));
		}
		return answer;
	}

	/**
	 * SIGKILL. {@link Process#destroyForcibly()} would throw away what the node has
	 * answered.
	 */
	public void kill() {
		this.process.toHandle().destroyForcibly();
	}

	public void awaitExit() {
		this.process.onExit().join();
	}

	/**
	 * Let the node end.
	 */
	void leave() {
		try {
			this.requests.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		awaitExit();
	}

	/**
	 * Send a signal.
	 * @param name the name of the signal
	 */
	public void signal(String name) {
		try {
			new ProcessBuilder("kill", "-" + name, Long.toString(this.process.pid())).start().onExit().join();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * A request was not answered, or with an exception.
	 */
	static final class RequestFailedException extends RuntimeException {

		RequestFailedException(String reason) {
			super(reason, null, false, false);
		}

	}

}
