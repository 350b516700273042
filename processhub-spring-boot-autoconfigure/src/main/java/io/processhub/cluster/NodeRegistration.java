/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.Assert;

import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.NodeTable.Row;

/**
 * Maintains the row of this node in the {@link NodeTable}, caches the rows of all nodes,
 * and removes those of dead nodes. The cache keeps its content while the database is
 * unavailable. A dedicated thread does the work, so that a busy application cannot delay
 * the heartbeat, and a hung database blocks no reader. Thread-safe.
 */
public final class NodeRegistration implements AutoCloseable {

	/**
	 * The age from which a heartbeat does not show that its node is running.
	 */
	public static final Duration STALE_AGE = Duration.ofSeconds(5);

	/**
	 * The time that a running node is given to resume its heartbeats.
	 */
	public static final Duration RECOVERY_TIME = Duration.ofSeconds(20);

	/**
	 * The time for which a starting node must see another cluster before it refuses to
	 * start. The row of a node that has just been killed is stale long before that.
	 */
	public static final Duration REFUSAL_DELAY = STALE_AGE.multipliedBy(3);

	static final Duration REMOVAL_AGE = Duration.ofSeconds(30);

	private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

	private static final Duration MIN_READ_INTERVAL = Duration.ofMillis(50);

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

	private static final Log logger = LogFactory.getLog(NodeRegistration.class);

	private final String id = UUID.randomUUID().toString();

	private final NodeTable table;

	private final int protocolVersion;

	private final LongSupplier nanoTime;

	private final Semaphore readRequested = new Semaphore(0);

	private final CountDownLatch closed = new CountDownLatch(1);

	private volatile CompletableFuture<Snapshot> nextRead = new CompletableFuture<>();

	private volatile @Nullable String certificate;

	private volatile boolean joined;

	private volatile Snapshot snapshot = new Snapshot(List.of(), Duration.ZERO, false);

	private volatile @Nullable Thread thread;

	public NodeRegistration(NodeTable table, int protocolVersion) {
		this(table, protocolVersion, System::nanoTime);
	}

	NodeRegistration(NodeTable table, int protocolVersion, LongSupplier nanoTime) {
		this.table = table;
		this.protocolVersion = protocolVersion;
		this.nanoTime = nanoTime;
	}

	/**
	 * Return the id of this node's row.
	 */
	public String id() {
		return this.id;
	}

	/**
	 * Set the certificate to publish, in PEM format, before the node registers.
	 */
	public void setCertificate(String certificate) {
		Assert.state(this.thread == null, "The node has already registered");
		this.certificate = certificate;
	}

	/**
	 * Set whether this node has joined a cluster. The row is updated before the next
	 * read.
	 */
	public void setJoined(boolean joined) {
		this.joined = joined;
		this.readRequested.release();
	}

	/**
	 * Insert the row, fill the cache, and start the heartbeat. Blocks, and fails if the
	 * database is unavailable.
	 * @param address the address of the member, as {@code host:port}
	 * @param members tests whether the row with an id belongs to a member of this node's
	 * cluster. Such a row is kept, because its node may only have lost the database
	 */
	public void register(String name, String address, String hazelcastVersion, Predicate<String> members) {
		Assert.state(this.thread == null, "The node has already registered");
		Updater updater = new Updater(() -> new Node(this.id, name, List.of(address), this.protocolVersion,
				hazelcastVersion, this.certificate, this.joined), members);
		updater.update();
		Thread started = new Thread(updater, "processhub-node-heartbeat");
		started.setDaemon(true);
		this.thread = started;
		started.start();
	}

	/**
	 * Return the cached rows, including that of this node. Their ages are those of the
	 * last successful read.
	 */
	public List<Row> rows() {
		return this.snapshot.rows();
	}

	public Snapshot snapshot() {
		return this.snapshot;
	}

	/**
	 * Return whether the heartbeat of a row shows that its node is running.
	 */
	public static boolean isRecent(Row row) {
		return row.age().compareTo(STALE_AGE) < 0;
	}

	/**
	 * Read the rows of other clusters, which are not cached. Blocks, and fails if the
	 * database is unavailable.
	 */
	public Map<String, List<Row>> readOtherClusters() {
		return this.table.otherClusters();
	}

	/**
	 * Remove the row of another node, unless its heartbeat is recent. Blocks, and fails
	 * if the database is unavailable.
	 * @return whether the row has been removed
	 */
	public boolean removeIfStale(Row row) {
		return this.table.removeIfStale(row.node().id(), STALE_AGE);
	}

	public @Nullable String databaseUrl() {
		return this.table.url();
	}

	/**
	 * Request a read that begins after this call. Concurrent requests share one read, and
	 * reads are rate-limited. A request before the registration waits for it.
	 * @return completes on the heartbeat thread once the cache is updated, and fails if
	 * the database is unavailable
	 */
	public CompletableFuture<Snapshot> refresh() {
		CompletableFuture<Snapshot> read = this.nextRead.copy();
		this.readRequested.release();
		return read;
	}

	/**
	 * Stop the heartbeat and remove the row. If the database is unavailable, other nodes
	 * remove the row later.
	 */
	@Override
	public synchronized void close() {
		if (this.closed.getCount() == 0) {
			return;
		}
		this.closed.countDown();
		this.readRequested.release();
		Thread running = this.thread;
		try {
			if (running != null) {
				running.join(CLOSE_TIMEOUT.toMillis());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * The result of a read.
	 *
	 * @param rows the rows, in the order of the table
	 * @param availableFor how long this node has been writing heartbeats without an
	 * interruption. Before that, other nodes may have been unable to write theirs
	 * @param interrupted whether there has been such an interruption
	 */
	public record Snapshot(List<Row> rows, Duration availableFor, boolean interrupted) {

		/**
		 * Return whether the heartbeat of a row is recent, or may be stale only because
		 * of a database outage.
		 */
		public boolean mayBeRunning(Row row) {
			return isRecent(row) || (this.interrupted && this.availableFor.compareTo(RECOVERY_TIME) < 0);
		}

	}

	/**
	 * The task of the heartbeat thread.
	 */
	private final class Updater implements Runnable {

		private final NodeTable table = NodeRegistration.this.table;

		private final Supplier<Node> local;

		private final Predicate<String> members;

		private @Nullable Node stored;

		private long lastHeartbeat = now();

		private long availableSince = now();

		private boolean interrupted;

		private boolean failing;

		private boolean removalFailed;

		Updater(Supplier<Node> local, Predicate<String> members) {
			this.local = local;
			this.members = members;
		}

		@Override
		public void run() {
			try {
				while (awaitNextRead()) {
					CompletableFuture<Snapshot> result = NodeRegistration.this.nextRead;
					NodeRegistration.this.nextRead = new CompletableFuture<>();
					update(result);
				}
				this.table.remove(id());
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			catch (RuntimeException ex) {
				logger.debug("Could not remove the row of this node", ex);
			}
			finally {
				NodeRegistration.this.nextRead
					.completeExceptionally(new IllegalStateException("This node has left the cluster"));
			}
		}

		private boolean awaitNextRead() throws InterruptedException {
			CountDownLatch closed = NodeRegistration.this.closed;
			if (!closed.await(MIN_READ_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
				Duration delay = this.failing ? HEARTBEAT_INTERVAL
						: HEARTBEAT_INTERVAL.minus(since(this.lastHeartbeat));
				NodeRegistration.this.readRequested.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS);
				NodeRegistration.this.readRequested.drainPermits();
			}
			return closed.getCount() > 0;
		}

		private void update(CompletableFuture<Snapshot> result) {
			try {
				Snapshot read = update();
				if (this.failing) {
					logger.info("The node table is available again");
				}
				this.failing = false;
				result.complete(read);
				removeDeadRow(read);
			}
			catch (RuntimeException | OutOfMemoryError ex) {
				result.completeExceptionally(ex);
				if (!this.failing) {
					logger.warn("The node table is unavailable, so new nodes cannot join. This node keeps working "
							+ "with the nodes that it knows: " + NestedExceptionUtils.getMostSpecificCause(ex));
				}
				this.failing = true;
			}
		}

		Snapshot update() {
			write();
			List<Row> rows = new ArrayList<>(this.table.list());
			Map<String, Node> nodes = nodesById(rows);
			this.stored = nodes.get(id());
			rows().stream()
				.filter((row) -> !nodes.containsKey(row.node().id()) && this.members.test(row.node().id()))
				.forEach(rows::add);
			detectInterruption();
			Snapshot read = new Snapshot(List.copyOf(rows), since(this.availableSince), this.interrupted);
			NodeRegistration.this.snapshot = read;
			return read;
		}

		private void write() {
			Node node = this.local.get();
			boolean current = this.stored != null && this.stored.joined() == node.joined();
			if (current && since(this.lastHeartbeat).compareTo(HEARTBEAT_INTERVAL) < 0) {
				return;
			}
			if (!current || !this.table.heartbeat(node.id())) {
				this.table.register(node);
			}
			detectInterruption();
			this.lastHeartbeat = now();
		}

		private void detectInterruption() {
			if (this.failing || since(this.lastHeartbeat).compareTo(HEARTBEAT_INTERVAL.multipliedBy(3)) > 0) {
				this.availableSince = now();
				this.interrupted = true;
			}
		}

		/**
		 * Remove one dead row for each read, so that many rows do not delay the
		 * heartbeat.
		 */
		private void removeDeadRow(Snapshot read) {
			if (!NodeRegistration.this.joined || read.availableFor().compareTo(REMOVAL_AGE) < 0) {
				return;
			}
			try {
				read.rows()
					.stream()
					.filter((row) -> row.age().compareTo(REMOVAL_AGE) >= 0 && !this.members.test(row.node().id()))
					.findFirst()
					.ifPresent((row) -> remove(row.node()));
			}
			catch (RuntimeException ex) {
				if (!this.removalFailed) {
					logger.warn("Could not remove a dead node from the node table: " + ex.getMessage());
				}
				this.removalFailed = true;
			}
		}

		private void remove(Node node) {
			if (this.table.removeIfStale(node.id(), REMOVAL_AGE)) {
				logger.info("Removed node '%s' at %s from the node table, because its heartbeats have stopped"
					.formatted(node.name(), String.join(", ", node.addresses())));
				NodeRegistration.this.readRequested.release();
			}
		}

		private Map<String, Node> nodesById(List<Row> rows) {
			return rows.stream().collect(Collectors.toMap((row) -> row.node().id(), Row::node));
		}

		private Duration since(long time) {
			return Duration.ofNanos(now() - time);
		}

		private long now() {
			return NodeRegistration.this.nanoTime.getAsLong();
		}

	}

}
