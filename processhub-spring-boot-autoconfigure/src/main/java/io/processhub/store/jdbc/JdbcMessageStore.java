/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Types;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlParameterValue;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.CommitReader;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.MessageTransaction;
import io.processhub.store.NewMessage;
import io.processhub.store.QueueHead;
import io.processhub.store.QueueRead;
import io.processhub.store.Replacement;
import io.processhub.store.RequestResolution;
import io.processhub.store.RequestStore;
import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;
import io.processhub.store.StateCommit;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredRequest;
import io.processhub.store.UncertainCommitException;

/**
 * {@link MessageStore} that keeps each durable message in a row of a table.
 */
final class JdbcMessageStore implements MessageStore {

	/**
	 * The start of the condition on {@code PHASE} in a statement that selects a row by
	 * its primary key. Adding 0 prevents a database with stale statistics from using an
	 * index on {@code PHASE} instead of the primary key.
	 */
	private static final String AND_PHASE = " AND PHASE + 0 ";

	private static final int MAX_LARGE_PER_READ = 4;

	private final SettledIds settled;

	private final IncrementalPolls polls;

	private final MessageQueues queues;

	private final IndexedAccess access;

	private final CallReplyRows callReplies;

	private final DueMessages due;

	private final PausedTasks pauses;

	private final RequestStore requests;

	private final FailedMessages failed;

	private final MessageRuns runs;

	private final LockTimeouts locks;

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final DataSource applicationDataSource;

	private final String table;

	private final MessageRows rows;

	private final PostgresqlBatches batches;

	private final TransactionWatches watches;

	private final JoinedWrites joined;

	JdbcMessageStore(JdbcTemplate jdbc, ReadCommittedTransactions transaction, DataSource applicationDataSource,
			String table, MessageRows rows, PostgresqlBatches batches, TransactionWatches watches, JoinedWrites joined,
			Clock clock) {
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.applicationDataSource = applicationDataSource;
		this.table = table;
		this.rows = rows;
		this.batches = batches;
		this.watches = watches;
		this.joined = joined;
		this.queues = new MessageQueues(jdbc, table);
		this.callReplies = new CallReplyRows(jdbc, transaction, table);
		this.access = new IndexedAccess(transaction);
		this.due = new DueMessages(jdbc, this.access, table, rows.requests().table());
		this.pauses = new PausedTasks(jdbc, this.access, table);
		this.requests = new JdbcRequestStore(jdbc, this.access, table, rows);
		this.failed = new FailedMessages(jdbc, table, rows);
		this.runs = new MessageRuns(jdbc, table);
		this.locks = transaction.locks();
		this.settled = new SettledIds(jdbc, table);
		this.polls = new IncrementalPolls(jdbc, transaction, table, this.settled, clock);
	}

	@Override
	public void add(String hub, List<NewMessage> messages) {
		// The hub retries an uncertain commit only for messages that are deduplicated
		if (messages.stream().allMatch((each) -> each.key() == null || this.rows.keys().isReplacement(each))) {
			insert(hub, messages, UncertainCommitException::new);
			return;
		}
		CommitReceipt receipt = new CommitReceipt(messages.getLast().sentAt());
		insert(hub, Stream.concat(messages.stream(), Stream.of(receipt.row())).toList(),
				(failure) -> new UncertainCommitException(failure, () -> wasCommitted(hub, receipt)));
	}

	private boolean wasCommitted(String hub, CommitReceipt receipt) {
		insert(hub, List.of(receipt.fence()), UnaryOperator.identity());
		return this.access.read(() -> receipt.exists(this.jdbc, this.table, hub));
	}

	private void insert(String hub, List<NewMessage> messages, UnaryOperator<RuntimeException> ifUncertain) {
		AtomicBoolean committing = new AtomicBoolean();
		try {
			if (this.transaction.isPostgresql() && messages.stream().noneMatch(this.rows.keys()::isReplacement)) {
				// With auto-commit, every broken connection would leave the outcome
				// unknown
				this.transaction.executeAndCommit(() -> {
					this.batches.add(hub, messages);
					committing.set(true);
				});
				return;
			}
			this.access.change(() -> {
				this.locks.checkChanges(hub, messages::stream);
				this.rows.add(this.jdbc, hub, messages);
				committing.set(true);
				return true;
			});
		}
		catch (RuntimeException ex) {
			throw committing.get() ? ifUncertain.apply(ex) : ex;
		}
	}

	@Override
	public @Nullable MessageTransaction transaction() {
		return TransactionEnd.isOpen()
				? JdbcMessageTransaction.on(this.applicationDataSource, this.rows, this.watches, this.joined) : null;
	}

	@Override
	public List<Boolean> save(String hub, List<StateCommit> commits) {
		return save(hub, commits, CommitReader.NONE);
	}

	@Override
	public List<Boolean> save(String hub, List<StateCommit> commits, CommitReader reader) {
		return this.batches.save(hub, commits, reader, (skipped) -> this.access.change(() -> {
			this.locks.checkProcesses(hub, skipped.stream().map((commit) -> commit.save().id()));
			this.locks.checkChanges(hub,
					() -> skipped.stream()
						.flatMap((commit) -> commit.changes().stream())
						.map(StateCommit.Change::change));
			return this.rows.save(this.jdbc, hub, skipped);
		}));
	}

	@Override
	public Map<String, Slice<StoredMessage>> read(String hub, List<String> processIds, int limit) {
		List<QueueRead> reads = processIds.stream().map((id) -> new QueueRead(id, 0, limit)).toList();
		return this.transaction.read(() -> this.queues.read(hub, reads, reads.size()));
	}

	@Override
	public Map<String, Slice<StoredMessage>> readAll(String hub, List<QueueRead> reads) {
		return this.transaction.read(() -> this.queues.read(hub, reads, MAX_LARGE_PER_READ));
	}

	@Override
	public long settledId(long committedId) {
		return this.transaction.isPostgresql() ? this.transaction.read(() -> this.settled.advance(committedId)) : 0;
	}

	@Override
	public void remove(String hub, List<HandledMessage> messages) {
		if (this.transaction.isPostgresql()) {
			this.batches.remove(messages);
			return;
		}
		this.access.change(() -> {
			this.locks.checkChanges(hub, messages::stream);
			this.rows.remove(this.jdbc, messages);
			return true;
		});
	}

	@Override
	public void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt) {
		change(hub, message.id(), () -> this.rows.fail(this.jdbc, message, attempts, error, retryAt));
	}

	@Override
	public Slice<String> release(String hub, Instant now, int limit) {
		Slice<String> recipients = this.due.release(hub, now, limit);
		this.polls.onRequeued(hub, recipients.items());
		return recipients;
	}

	@Override
	public boolean isIdle(String hub, Instant now) {
		AtomicBoolean idle = new AtomicBoolean();
		if (this.transaction.isPostgresql() && !this.polls.isActive()) {
			this.transaction.executeSingle(() -> idle.set(this.due.isIdle(hub, now)));
		}
		return idle.get();
	}

	@Override
	public Slice<String> recipients(String hub, String after, int limit) {
		return this.access.read(() -> this.queues.recipients(hub, after, limit));
	}

	@Override
	public Slice<QueueHead> heads(String hub, String after, int limit) {
		Supplier<Slice<QueueHead>> scan = () -> this.access.read(() -> this.queues.heads(hub, after, limit));
		return after.isEmpty() ? this.polls.poll(hub, limit, scan) : scan.get();
	}

	@Override
	public List<MessageInfo> listOf(String hub, MessageStatus status, String processId, long after, int limit) {
		return this.access.read(() -> this.queues.listOf(hub, status, processId, after, limit));
	}

	@Override
	public List<MessageInfo> listAfter(String hub, MessageStatus status, String processId, int limit) {
		return this.access.read(() -> this.queues.listAfter(hub, status, processId, limit));
	}

	@Override
	public Optional<String> repeat(String hub, long id) {
		Optional<String> recipient = change(hub, id, () -> {
			int changed = this.jdbc.update(
					"UPDATE " + this.table
							+ " SET PHASE = ?, DUE_AT = NULL, FAILED_ATTEMPTS = 0 WHERE ID = ? AND HUB_ID = ?"
							+ AND_PHASE + "IN (?, ?)",
					MessageRows.WAITING, id, hub, MessageRows.DELAYED, MessageRows.FAILED);
			return Optional.ofNullable((changed > 0) ? this.jdbc
				.queryForObject("SELECT PROCESS_ID FROM " + this.table + " WHERE ID = ?", String.class, id) : null);
		});
		this.polls.onRequeued(hub, recipient.stream().toList());
		return recipient;
	}

	@Override
	public Set<Long> repeatAll(String hub, MessageStatus status, List<Long> ids) {
		Map<Long, String> recipients = this.access.change(() -> {
			this.locks.checkMessages(hub, ids.stream());
			return this.failed.repeat(hub, MessageQueues.phase(status), ids);
		});
		this.polls.onRequeued(hub, recipients.values());
		return recipients.keySet();
	}

	@Override
	public Set<Long> dropDeadLetters(String hub, List<Long> ids,
			Function<StoredMessage, Optional<NewMessage>> outcomes) {
		return this.access.change(() -> {
			this.locks.checkMessages(hub, ids.stream());
			return this.failed.drop(hub, ids, outcomes);
		});
	}

	@Override
	public boolean drop(String hub, long id) {
		return change(hub, id,
				() -> this.jdbc.update(
						"DELETE FROM " + this.table + " WHERE ID = ? AND HUB_ID = ?" + AND_PHASE + "<> ?", id, hub,
						MessageRows.HANDLED)) > 0;
	}

	@Override
	public List<Boolean> complete(String hub, List<CompletedMessage> messages) {
		return complete(hub, messages, CommitReader.NONE);
	}

	@Override
	public List<Boolean> complete(String hub, List<CompletedMessage> messages, CommitReader reader) {
		return this.batches.complete(hub, messages, reader, () -> this.access.change(() -> {
			this.locks.checkProcesses(hub,
					messages.stream().filter((each) -> each.epoch() != 0).map(CompletedMessage::processId));
			this.locks.checkMessages(hub, messages.stream().map((each) -> each.message().id()));
			return this.rows.complete(this.jdbc, hub, messages);
		}));
	}

	@Override
	public void replaceWithDeadLetter(String hub, StoredMessage replaced, NewMessage message, int attempts,
			String error) {
		change(hub, replaced.id(), () -> this.jdbc.update("UPDATE " + this.table
				+ " SET PHASE = ?, PROCESS_ID = ?, NAME = ?, BODY = ?, FAILED_ATTEMPTS = ?, LAST_ERROR = ?, MESSAGE_KEY = ?, "
				+ "STAMP = ?, " + MessageRows.RESET_RUNS + " WHERE ID = ?" + MessageRows.IF_WAITING
				+ MessageRows.IF_STAMP, MessageRows.FAILED, message.processId(), message.name(), message.body(),
				attempts, error, new SqlParameterValue(Types.VARCHAR, message.key()), MessageRows.newStamp(),
				replaced.id(), replaced.stamp()));
	}

	@Override
	public Slice<StoredMessage> readAfter(String hub, String processId, long after, int limit) {
		return readAll(hub, List.of(new QueueRead(processId, after, limit))).getOrDefault(processId,
				new Slice<>(List.of(), false));
	}

	@Override
	public Optional<StoredMessage> find(String hub, long id) {
		return this.access.read(() -> this.jdbc.query(
				"SELECT MESSAGE_KEY, FAILED_ATTEMPTS, BODY, STAMP FROM " + this.table
						+ " WHERE ID = ? AND HUB_ID = ? AND BODY IS NOT NULL",
				(row, number) -> new StoredMessage(id, row.getString(1), row.getInt(2), row.getBytes(3),
						row.getLong(4)),
				id, hub))
			.stream()
			.findFirst();
	}

	@Override
	public Map<Long, byte[]> findBodies(String hub, Collection<Long> ids, int maxSize) {
		return this.access.read(() -> {
			Map<Long, byte[]> bodies = new HashMap<>();
			RowsById.query(this.jdbc, "SELECT ID, BODY FROM " + this.table, "ID",
					"AND OCTET_LENGTH(BODY) <= " + maxSize, hub, ids,
					(row) -> bodies.put(row.getLong(1), row.getBytes(2)));
			return bodies;
		});
	}

	@Override
	public Set<Long> findExisting(String hub, Collection<Long> ids) {
		return this.access.read(() -> {
			Set<Long> existing = new HashSet<>();
			RowsById.query(this.jdbc, "SELECT ID FROM " + this.table, "ID", "AND BODY IS NOT NULL", hub, ids,
					(row) -> existing.add(row.getLong(1)));
			return existing;
		});
	}

	@Override
	public Optional<Long> findDelayed(String hub, String key) {
		return this.access.read(() -> this.rows.find(this.jdbc, hub, key, MessageRows.IF_DELAYED));
	}

	@Override
	public Optional<Long> findHandled(String hub, String key) {
		return this.access.read(() -> this.rows.find(this.jdbc, hub, key, MessageRows.IF_RETAINED));
	}

	@Override
	public boolean cancel(String hub, String key) {
		return this.access.change(() -> {
			this.locks.checkKeys(hub, Stream.of(key));
			return this.rows.cancel(this.jdbc, hub, key);
		});
	}

	@Override
	public Set<Long> beginRequests(String hub, Map<Long, String> requestIds) {
		return this.requests.beginRequests(hub, requestIds);
	}

	@Override
	public Slice<RequestResolution> resolveRequests(String hub, Instant now, int limit,
			BiFunction<StoredRequest, List<StoredMessage>, RequestResolution> resolver) {
		return this.requests.resolveRequests(hub, now, limit, resolver);
	}

	@Override
	public void markHandlerLost(String hub, String requestId) {
		this.requests.markHandlerLost(hub, requestId);
	}

	@Override
	public List<StoredRequest> listRequests(String hub, String requester, int limit) {
		return this.requests.listRequests(hub, requester, limit);
	}

	@Override
	public int countRequests(String hub, String requester) {
		return this.requests.countRequests(hub, requester);
	}

	@Override
	public Map<String, List<MessageInfo>> listRequestMessages(String hub, Collection<String> requestIds) {
		return this.requests.listRequestMessages(hub, requestIds);
	}

	@Override
	public Set<String> findWithRequests(String hub, Collection<String> processIds) {
		return this.requests.findWithRequests(hub, processIds);
	}

	@Override
	public Map<String, byte[]> findCallReplies(String hub, List<String> keys) {
		return this.callReplies.find(hub, keys);
	}

	@Override
	public void setTaskPaused(String hub, String task, boolean paused) {
		if (paused) {
			this.pauses.add(hub, task);
		}
		else {
			this.pauses.remove(hub, task);
		}
	}

	@Override
	public Set<String> findPausedTasks(String hub, Set<String> tasks) {
		return this.pauses.find(hub, tasks);
	}

	@Override
	public long lastMessageId() {
		return this.access.read(() -> Objects
			.requireNonNullElse(this.jdbc.queryForObject("SELECT MAX(ID) FROM " + this.table, Long.class), 0L));
	}

	@Override
	public Map<Long, RunRecord> findRuns(String hub, Collection<Long> ids) {
		return this.access.read(() -> this.runs.find(hub, ids));
	}

	@Override
	public void updateRuns(String hub, List<RunUpdate> updates) {
		this.access.change(() -> {
			this.locks.checkMessages(hub, updates.stream().map(RunUpdate::id).distinct());
			return this.runs.update(updates);
		});
	}

	@Override
	public void compareAndSetRun(String hub, RunRecord expected, RunUpdate update) {
		change(hub, update.id(), () -> this.runs.compareAndSet(expected, update));
	}

	@Override
	public void prepareReplacement(NewMessage message, Replacement replacement) {
		this.rows.keys().keyed().prepareReplacement(message, replacement);
	}

	@Override
	public void forgetKeys(String hub, Collection<String> processIds) {
		// The condition on DUE_AT is for PostgreSQL, which does not index handled
		// messages by process
		remove(hub, this.transaction.read(() -> {
			List<HandledMessage> handled = new ArrayList<>();
			RowsById.query(this.jdbc, "SELECT ID FROM " + this.table,
					"AND DUE_AT IS NOT NULL AND PHASE = " + MessageRows.HANDLED, hub, processIds,
					(row) -> handled.add(new HandledMessage(row.getLong(1), null)));
			return handled;
		}));
	}

	private <T> T change(String hub, long id, Supplier<T> change) {
		return this.access.change(() -> {
			this.locks.checkMessages(hub, Stream.of(id));
			return change.get();
		});
	}

}
