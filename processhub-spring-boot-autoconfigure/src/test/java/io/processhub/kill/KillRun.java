/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;

import io.processhub.testing.DatabaseServer;
import io.processhub.testing.TcpProxy;
import io.processhub.testing.TcpProxy.Trouble;

/**
 * Kills nodes and the database at random and disturbs the network between them, while
 * every node changes processes all the time. After most faults, all processes must
 * answer, and know every change that was answered.
 */
final class KillRun implements AutoCloseable {

	/**
	 * How long a driver may wait for a connection, and a call for that.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(40);

	private static final int CALM_MILLIS = 500;

	private static final int PAUSE_MILLIS = 8000;

	private static final int TROUBLE_MILLIS = 3000;

	private static final List<Trouble> TROUBLES = List.of(Trouble.SILENCE, Trouble.RESETS, Trouble.SLOWNESS,
			Trouble.REFUSAL);

	private final long begin = System.nanoTime();

	private final DatabaseServer database;

	private final TcpProxy network;

	private final Random random;

	private final Changes changes;

	private final CompletableFuture<Void> started = new CompletableFuture<>();

	private final Nodes nodes;

	private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);

	private final List<String> violations = new ArrayList<>();

	private int kills;

	private volatile String last = "the start";

	/**
	 * Start nodes and processes.
	 * @param database the database, which may be killed
	 * @param types the types of the processes, see {@link Ledgers}
	 * @param classes the classes of the nodes
	 * @param seed the seed of the faults
	 * @param directory where logs go
	 */
	KillRun(DatabaseServer database, List<String> types, SharedClasses classes, long seed, Path directory) {
		this.database = database;
		int port = URI.create(database.url().substring("jdbc:".length())).getPort();
		this.network = new TcpProxy(port);
		this.random = new Random(seed);
		this.changes = new Changes(types, this::violated);
		this.nodes = new Nodes(classes, database.url().replace(":" + port, ":" + this.network.port()), directory,
				(node) -> this.started.thenRun(() -> this.changes.begin(node)));
		try {
			this.nodes.get(0).ready().thenCompose(this.changes::start).join();
			this.started.complete(null);
			while (!this.changes.areUnderWay()) {
				sleep(10);
			}
			check();
		}
		catch (RuntimeException | Error ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Let faults happen.
	 * @param choice the faults to choose from; one that is there twice is twice as
	 * frequent
	 * @param duration for how long; there is one fault at least
	 */
	void kill(List<Fault> choice, Duration duration) {
		double end = seconds() + duration.toSeconds();
		do {
			happen(choice.get(this.random.nextInt(choice.size())));
			// Some faults come before the last one is over
			if (this.random.nextInt(4) > 0) {
				check();
			}
			sleep(this.random.nextInt(CALM_MILLIS));
		}
		while (seconds() < end);
		check();
	}

	/**
	 * Wait until every node has changed a process of each type. A node that has just
	 * restarted is ready before processes have migrated to that node.
	 */
	void awaitChangesOnEveryNode(List<String> types) {
		for (int number = 0; number < Nodes.COUNT; number++) {
			NodeJvm node = this.nodes.get(number);
			for (String type : types) {
				Awaitility.await("a change of a process of the type '%s' on %s".formatted(type, Nodes.name(number)))
					.atMost(PATIENCE)
					.until(() -> node.ask("changed " + type).join().equals("true"));
			}
		}
	}

	/**
	 * Kill all nodes while nothing changes any more, and start them again.
	 */
	void restart() {
		this.changes.end();
		this.last = "the last restart";
		killAll(false);
		check();
	}

	private void happen(Fault fault) {
		List<Integer> ready = this.nodes.ready();
		int node = ready.get(this.random.nextInt(ready.size()));
		Trouble trouble = TROUBLES.get(this.random.nextInt(TROUBLES.size()));
		this.last = String.format(Locale.ROOT, "%s after %d kills and %.1f s",
				(fault == Fault.NETWORK) ? trouble : fault, this.kills, seconds());
		System.out.println(this.last);
		this.faults.merge(fault, 1, Integer::sum);
		switch (fault) {
			case KILL_NODE -> kill(node);
			case KILL_NODES -> killAll(this.random.nextInt(4) == 0);
			case KILL_DATABASE, KILL_DATABASE_AND_NODE -> {
				this.database.kill();
				this.kills++;
				sleep(this.random.nextInt(2 * CALM_MILLIS));
				if (fault == Fault.KILL_DATABASE_AND_NODE) {
					kill(node);
				}
				this.database.restart();
			}
			case PAUSE_NODE -> {
				this.nodes.get(node).signal("STOP");
				sleep(PAUSE_MILLIS + this.random.nextInt(PAUSE_MILLIS));
				this.nodes.get(node).signal("CONT");
			}
			case END_NODE -> {
				// What is in memory alone needs another node to go to
				if (this.nodes.areReady()) {
					this.nodes.get(node).leave();
				}
			}
			case NETWORK -> {
				this.network.have(trouble);
				sleep(TROUBLE_MILLIS + this.random.nextInt(TROUBLE_MILLIS));
				this.network.have(Trouble.NONE);
				if (trouble == Trouble.SILENCE) {
					// The connections of the application have no limit, and the start
					// needs one
					this.nodes.killStarting();
				}
			}
		}
		this.nodes.relaunch();
	}

	private void kill(int node) {
		this.nodes.kill(node);
		this.kills++;
	}

	private void killAll(boolean together) {
		this.nodes.killAll(together);
		this.kills += Nodes.COUNT;
	}

	/**
	 * Wait until all nodes are there and all processes answer, and compare what they know
	 * with what was answered.
	 */
	private void check() {
		double from = seconds();
		double answered = from;
		CompletableFuture<Void> check = this.changes.check(this.nodes::any, System.nanoTime() + PATIENCE.toNanos());
		while (!check.isDone() || !this.nodes.areReady()) {
			this.nodes.relaunch();
			sleep(10);
			answered = check.isDone() ? answered : seconds();
		}
		System.out.printf(Locale.ROOT, "  all processes answer after %.1f s, all nodes are there after %.1f s%n",
				answered - from, seconds() - from);
	}

	private double seconds() {
		return (System.nanoTime() - this.begin) / 1e9;
	}

	private synchronized void violated(String violation) {
		this.violations.add(violation + ", after " + this.last);
		System.out.println("  " + violation);
	}

	private static void sleep(long millis) {
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Return what must not have happened.
	 */
	synchronized List<String> violations() {
		return List.copyOf(this.violations);
	}

	@Override
	public String toString() {
		return String.format(Locale.ROOT, "%d × SIGKILL in %.0f s, faults %s, calls %s, %d violations", this.kills,
				seconds(), this.faults, this.changes, violations().size());
	}

	@Override
	public void close() {
		this.changes.end();
		this.nodes.close();
		try {
			this.network.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
