/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The stored member list of one hub, in memory and in virtual time.
 */
public class MemberListRow {

	private final LongSupplier millis;

	private long version;

	private String members = "";

	private long heartbeat;

	private boolean readOnly;

	public MemberListRow(LongSupplier millis) {
		this.millis = millis;
	}

	public MemberListStore.Entry read() {
		return (this.version == 0) ? MemberListStore.Entry.NONE : new MemberListStore.Entry(this.version, this.members,
				Duration.ofMillis(this.millis.getAsLong() - this.heartbeat));
	}

	public boolean heartbeat(long version) {
		if (version == this.version) {
			this.heartbeat = this.millis.getAsLong();
		}
		return version == this.version;
	}

	public boolean replace(long expected, long version, String members) {
		if (expected != this.version) {
			return false;
		}
		this.version = version;
		this.members = members;
		this.heartbeat = this.millis.getAsLong();
		return true;
	}

	/**
	 * Let all further writes of the nodes fail.
	 */
	public void makeReadOnly() {
		this.readOnly = true;
	}

	public List<String> memberIds() {
		return ids("member ");
	}

	public List<String> inSyncIds() {
		return ids("in-sync ");
	}

	private List<String> ids(String prefix) {
		return this.members.lines()
			.filter((line) -> line.startsWith(prefix))
			.map((line) -> line.split(" ")[1])
			.toList();
	}

	/**
	 * Return the store of a node that reaches this row through a connection.
	 */
	public MemberListStore through(Connection connection) {
		return new MemberListStore() {

			@Override
			public CompletionStage<Entry> read(String hub) {
				return send(false, MemberListRow.this::read);
			}

			@Override
			public CompletionStage<Boolean> heartbeat(String hub, long version) {
				return write(false, () -> MemberListRow.this.heartbeat(version));
			}

			@Override
			public CompletionStage<Boolean> replace(String hub, long expected, long version, String members) {
				return write(true, () -> MemberListRow.this.replace(expected, version, members));
			}

			private CompletionStage<Boolean> write(boolean replacing, Supplier<Boolean> statement) {
				return MemberListRow.this.readOnly
						? CompletableFuture.failedStage(new IllegalStateException("The database is read-only"))
						: send(replacing, statement);
			}

			private <T> CompletionStage<T> send(boolean replacing, Supplier<T> statement) {
				Request<T> request = new Request<>(replacing, statement, new CompletableFuture<>());
				connection.send(request);
				return request.reply();
			}

		};
	}

	/**
	 * Decides whether and when a request is executed, and its reply delivered.
	 */
	@FunctionalInterface
	public interface Connection {

		void send(Request<?> request);

	}

	/**
	 * A request on its way to the database.
	 *
	 * @param <T> the type of the result
	 */
	public record Request<T>(boolean replacing, Supplier<T> statement, CompletableFuture<T> reply) {

		/**
		 * Execute the statement.
		 * @return a task that delivers the reply
		 */
		public Runnable execute() {
			T result = this.statement.get();
			return () -> this.reply.complete(result);
		}

		public void fail() {
			this.reply.completeExceptionally(new IllegalStateException("The connection was lost"));
		}

	}

}
