/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.rows.RowRemover.Incarnation;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Resumes stopped processes whose rows are back because the database has lost commits.
 * Such a row looks like that of a stop that has not reached the store yet, and that
 * {@link TombstonedRows} completes. Only the node that has removed the row knows the
 * difference, so all nodes are asked first. If that node is gone or has forgotten the
 * removal, the stop is repeated.
 */
public final class ReturnedRows {

	private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final StoreRequests store;

	private final LostCommits lostCommits;

	private final BiFunction<List<StoredSpec>, Long, CompletionStage<?>> activate;

	/**
	 * Create a new {@code ReturnedRows}.
	 * @param activate starts processes from their rows, with a deadline
	 */
	public ReturnedRows(HubContext context, Nodes nodes, Requests requests, StoreRequests store,
			LostCommits lostCommits, BiFunction<List<StoredSpec>, Long, CompletionStage<?>> activate) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.store = store;
		this.lostCommits = lostCommits;
		this.activate = activate;
	}

	/**
	 * Resume those of the given processes whose rows had been removed.
	 * @param stopped the records that were made from running rows, although the directory
	 * has their tombstones
	 * @return completes with the other records; fails if a node does not reply
	 */
	CompletionStage<List<ProcessRecord>> resume(List<ProcessRecord> stopped) {
		if (stopped.isEmpty()) {
			return CompletableFuture.completedStage(stopped);
		}
		return findRemoved(stopped.stream().map((each) -> new Incarnation(each.id(), each.incarnation())).toList())
			.thenCompose((removed) -> start(stopped.stream().filter((each) -> removed.contains(each.id())).toList())
				.thenApply((started) -> stopped.stream().filter((each) -> !removed.contains(each.id())).toList()));
	}

	private CompletionStage<Set<String>> findRemoved(List<Incarnation> rows) {
		Set<String> removed = ConcurrentHashMap.newKeySet();
		removed.addAll(removedHere(rows));
		Cluster cluster = this.nodes.cluster();
		List<CompletableFuture<?>> replies = new ArrayList<>();
		for (HubNode node : cluster.others()) {
			String member = cluster.member(node.id());
			if (member != null) {
				replies.add(this.requests
					.ask(member, MessageKind.FIND_REMOVED, 32 * rows.size(), REPLY_TIMEOUT,
							(writer) -> writer.writeAll(rows,
									(out, row) -> out.writeString(row.id()).writeLong(row.number())))
					.thenAccept((reply) -> removed.addAll(reply.readAll(WireReader::readString))));
			}
		}
		return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new)).thenApply((all) -> removed);
	}

	/**
	 * Handle the request of another node.
	 * @return writes the reply
	 */
	public Consumer<WireWriter> requested(WireReader body) {
		List<String> removed = removedHere(body.readAll((in) -> new Incarnation(in.readString(), in.readLong())));
		return (writer) -> writer.writeAll(removed, WireWriter::writeString);
	}

	private List<String> removedHere(List<Incarnation> rows) {
		return rows.stream().filter(this.store.remover()::hasRemoved).map(Incarnation::id).toList();
	}

	/**
	 * Start the processes whose rows are unchanged. Any other row was removed only after
	 * it had been read. The next scan repeats a start that fails.
	 */
	private CompletionStage<?> start(List<ProcessRecord> removed) {
		if (removed.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		List<String> ids = removed.stream().map(ProcessRecord::id).toList();
		return this.store.attempt((store) -> store.runningEpochs(this.context.hubId(), ids)).thenCompose((epochs) -> {
			// The epoch of a record that is made from a row is one below that of the row
			List<StoredSpec> returned = removed.stream()
				.filter((record) -> Objects.equals(epochs.get(record.id()), record.epoch() + 1))
				.map(ProcessRecord::spec)
				.toList();
			returned.forEach((spec) -> this.lostCommits.report(spec.id()));
			return returned.isEmpty() ? CompletableFuture.<Void>completedStage(null)
					: this.activate.apply(returned, this.context.now() + START_TIMEOUT.toNanos()).thenRun(() -> {
					});
		});
	}

}
