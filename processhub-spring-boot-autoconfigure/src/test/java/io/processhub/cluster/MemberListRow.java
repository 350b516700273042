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

import org.jspecify.annotations.Nullable;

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
		return ids(this.members, "member ");
	}

	public List<String> inSyncIds() {
		return ids(this.members, "in-sync ");
	}

	private static List<String> ids(String members, String prefix) {
		return members.lines().filter((line) -> line.startsWith(prefix)).map((line) -> line.split(" ")[1]).toList();
	}

	/**
	 * Return the store of a node that reaches this row through a connection.
	 */
	public MemberListStore through(Connection connection) {
		return new MemberListStore() {

			@Override
			public CompletionStage<Entry> read(String hub) {
				return send(null, MemberListRow.this::read);
			}

			@Override
			public CompletionStage<Boolean> heartbeat(String hub, long version) {
				return write(null, () -> MemberListRow.this.heartbeat(version));
			}

			@Override
			public CompletionStage<Boolean> replace(String hub, long expected, long version, String members) {
				return write(members, () -> MemberListRow.this.replace(expected, version, members));
			}

			private CompletionStage<Boolean> write(@Nullable String replacement, Supplier<Boolean> statement) {
				return MemberListRow.this.readOnly
						? CompletableFuture.failedStage(new IllegalStateException("The database is read-only"))
						: send(replacement, statement);
			}

			private <T> CompletionStage<T> send(@Nullable String replacement, Supplier<T> statement) {
				Request<T> request = new Request<>(replacement, statement, new CompletableFuture<>());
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
	 * @param replacement the list that the request writes, if any
	 */
	public record Request<T>(@Nullable String replacement, Supplier<T> statement, CompletableFuture<T> reply) {

		public boolean replacing() {
			return this.replacement != null;
		}

		public List<String> proposedMemberIds() {
			return (this.replacement != null) ? ids(this.replacement, "member ") : List.of();
		}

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
