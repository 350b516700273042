/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.store.CommitReader;
import io.processhub.store.EntryVersion;
import io.processhub.store.JournalStore;
import io.processhub.store.KeyedMessages;
import io.processhub.store.ListedProcess;
import io.processhub.store.MessageStore;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoreTransaction;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.jdbc.StateRows.Row;

/**
 * {@link ProcessStore} that keeps each process in a row of a table. Most statements are
 * the same for every database; PostgreSQL receives frequent batches as one statement. The
 * update counts of drivers are not trusted: if a count is not 1, the row is read to
 * determine the result.
 *
 * @since 0.1.0
 */
public final class JdbcProcessStore implements ProcessStore {

	static final int RUNNING = 0;

	static final int PASSIVATED = 1;

	static final int REMOVED = 2;

	private static final int[] PHASES = { RUNNING, PASSIVATED, REMOVED };

	/**
	 * The maximum number of directory slots whose highest epochs one statement queries.
	 */
	private static final int SLOTS_PER_QUERY = 16;

	static final String SELECT = "SELECT PROCESS_ID, INCARNATION, EPOCH, NODE_NAME, SPEC FROM ";

	private final DataSource applicationDataSource;

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final Clock clock;

	private final String table;

	private final StateRows states;

	private final TakenRows taken;

	private final PostgresqlTakes takes;

	private final PostgresqlBatches batches;

	private final Tombstones tombstones;

	private final PassivatedRows passivated;

	private final OrphanedRows orphaned;

	private final RemovedRows removed;

	private final TransactionWatches watches;

	private final JoinedWrites joined;

	private final MessageRows messageRows;

	private final RequestRows requests;

	private final MessageStore messages;

	private final JournalStore journal;

	/**
	 * Create a store in tables that a {@code SchemaMigrator} has prepared.
	 * @param dataSource the database that has the tables
	 * @param tablePrefix the prefix of the table names
	 * @param clock the clock for the modification times of rows
	 */
	public JdbcProcessStore(DataSource dataSource, String tablePrefix, Clock clock) {
		this(dataSource, dataSource, tablePrefix, clock);
	}

	/**
	 * Create a store that has its own connections.
	 * @param dataSource the data source for the store's own statements
	 * @param applicationDataSource the application's data source for the same database,
	 * in whose transactions state can be saved
	 * @param tablePrefix the prefix of the table names
	 * @param clock the clock for the modification times of rows
	 */
	public JdbcProcessStore(DataSource dataSource, DataSource applicationDataSource, String tablePrefix, Clock clock) {
		this.applicationDataSource = applicationDataSource;
		this.jdbc = new StoreTemplate(dataSource);
		this.transaction = new ReadCommittedTransactions(dataSource, tablePrefix, clock);
		this.clock = clock;
		this.table = tablePrefix + "PROCESS";
		this.tombstones = new Tombstones(this.jdbc, this.table, REMOVED);
		this.states = new StateRows(this.table, clock);
		MessageKeys keys = new MessageKeys(tablePrefix + "MESSAGE", new KeyedMessages(clock));
		this.batches = new PostgresqlBatches(dataSource, this.transaction, tablePrefix, keys, clock);
		this.taken = new TakenRows(this.jdbc, this.table, clock, this.states, this.tombstones);
		this.requests = new RequestRows(tablePrefix + "REQUEST");
		this.takes = new PostgresqlTakes(dataSource, this.transaction, this.table,
				new PostgresqlRequests(dataSource, this.requests.table()), clock);
		this.passivated = new PassivatedRows(this.jdbc, this.transaction, this.table, clock);
		this.orphaned = new OrphanedRows(this.jdbc, this.transaction, this.table, clock);
		this.removed = new RemovedRows(this.jdbc, this.transaction, this.table);
		this.watches = new TransactionWatches(new TransactionMarkers(dataSource, tablePrefix + "TRANSACTION", clock),
				this.transaction.waits(), this.transaction.barrier());
		this.joined = new JoinedWrites(dataSource, tablePrefix + "MESSAGE");
		this.messageRows = new MessageRows(tablePrefix + "MESSAGE", this.states, keys,
				new JournalRows(tablePrefix + "JOURNAL"), this.requests);
		this.messages = new JdbcMessageStore(this.jdbc, this.transaction, applicationDataSource,
				tablePrefix + "MESSAGE", this.messageRows, this.batches, this.watches, this.joined, clock);
		this.journal = new JdbcJournalStore(this, this.jdbc, this.transaction, this.states, this.messageRows);
	}

	@Override
	public List<TakeResult> take(String hub, List<TakeRequest> requests) {
		List<TakeRequest> sorted = requests.stream().sorted(Comparator.comparing(TakeRequest::id)).toList();
		Map<String, TakeResult> results = this.takes.tryTake(hub, sorted)
			.orElseGet(() -> this.transaction.change(hub, sorted.stream().map(TakeRequest::id),
					() -> this.requests.addTo(this.jdbc, hub, this.taken.take(hub, sorted))));
		return requests.stream().map((request) -> Objects.requireNonNull(results.get(request.id()))).toList();
	}

	@Override
	public void updateSpecs(String hub, List<StoredProcess> processes) {
		List<StoredProcess> sorted = processes.stream().sorted(Comparator.comparing(StoredProcess::id)).toList();
		this.transaction.executeWithoutResult((status) -> {
			this.transaction.locks().checkProcesses(hub, sorted.stream().map(StoredProcess::id));
			update(this.jdbc,
					"UPDATE " + this.table + " SET SPEC = ? WHERE PROCESS_ID = ? AND HUB_ID = ? AND PHASE <> " + REMOVED
							+ " AND INCARNATION = ? AND EPOCH <= ?",
					sorted.stream()
						.map((each) -> new Object[] { each.spec(), each.id(), hub, each.incarnation(), each.epoch() })
						.toList());
		});
	}

	@Override
	public List<Boolean> save(String hub, List<StateSave> saves) {
		return this.batches.save(hub, saves.stream().map((save) -> new StateCommit(save, List.of())).toList(),
				CommitReader.NONE, (skipped) -> saveRowByRow(hub, skipped.stream().map(StateCommit::save).toList()));
	}

	private List<Boolean> saveRowByRow(String hub, List<StateSave> saves) {
		List<StateSave> sorted = saves.stream().sorted(Comparator.comparing(StateSave::id)).toList();
		Map<String, Boolean> saved = this.transaction.change(hub, sorted.stream().map(StateSave::id),
				() -> this.states.save(this.jdbc, hub, sorted));
		return saves.stream().map((save) -> saved.getOrDefault(save.id(), false)).toList();
	}

	@Override
	public Map<String, Long> runningEpochs(String hub, Collection<String> ids) {
		Map<String, Long> epochs = new HashMap<>();
		this.transaction.read(() -> this.states.read(this.jdbc, hub, ids, false)).forEach((id, row) -> {
			if (row.phase() == RUNNING) {
				epochs.put(id, row.epoch());
			}
		});
		return epochs;
	}

	@Override
	public Map<String, EntryVersion> versions(String hub, Collection<String> ids) {
		Map<String, EntryVersion> versions = new HashMap<>();
		this.transaction.read(() -> this.states.read(this.jdbc, hub, ids, false))
			.forEach((id, row) -> versions.put(id, row.version()));
		return versions;
	}

	@Override
	public @Nullable StoreTransaction transaction() {
		return JdbcStoreTransaction.on(this.applicationDataSource, this.states, this.messageRows, this.watches,
				this.joined);
	}

	@Override
	public boolean isInTransaction() {
		// Either is enough. After the commit, a listener has no synchronization, but the
		// connection is still bound. A scope without a transaction may hide an outer one
		return TransactionSynchronizationManager.isActualTransactionActive()
				|| TransactionSynchronizationManager.isSynchronizationActive();
	}

	@Override
	public void remove(String hub, List<RemoveRequest> requests) {
		removeAndConfirm(hub, requests);
	}

	@Override
	public List<RemoveRequest> removeAndConfirm(String hub, List<RemoveRequest> requests) {
		List<RemoveRequest> confirmed = new ArrayList<>();
		List<RemoveRequest> sorted = requests.stream().sorted(Comparator.comparing(RemoveRequest::id)).toList();
		long now = this.clock.millis();
		this.transaction.executeWithoutResult((status) -> {
			this.transaction.locks().checkProcesses(hub, sorted.stream().map(RemoveRequest::id));
			update(this.jdbc,
					"UPDATE " + this.table + RemovedRows.REMOVE
							+ "WHERE PROCESS_ID = ? AND HUB_ID = ? AND (INCARNATION = ? OR EPOCH < ?)",
					sorted.stream()
						.filter((request) -> request.epoch() == 0)
						.map((request) -> new Object[] { RemovedRows.NO_SPEC, RemovedRows.wakeAtOf(now), now,
								request.id(), hub, request.incarnation(), request.below() })
						.toList());
			List<RemoveRequest> ended = sorted.stream().filter((request) -> request.epoch() == 0).toList();
			Map<String, Row> rows = ended.isEmpty() ? Map.of()
					: this.states.read(this.jdbc, hub, ended.stream().map(RemoveRequest::id).toList(), false);
			Map<String, Long> others = new HashMap<>();
			ended.forEach((request) -> {
				Row row = rows.get(request.id());
				if (row != null && row.incarnation() != request.incarnation()) {
					others.put(request.id(), request.incarnation());
				}
				else if (row != null && row.phase() == REMOVED) {
					confirmed.add(request);
				}
			});
			this.tombstones.add(hub, others, now);
			List<String> gone = new ArrayList<>(
					delete(hub, sorted.stream().filter((request) -> request.epoch() != 0).toList()));
			ended.stream()
				.filter((request) -> isRemovedBy(request, rows.get(request.id())))
				.forEach((request) -> gone.add(request.id()));
			cancelRequests(this.jdbc, hub, gone);
		});
		return confirmed;
	}

	/**
	 * Delete rows without leaving tombstones.
	 * @return the ids of the deleted rows
	 */
	private List<String> delete(String hub, List<RemoveRequest> requests) {
		if (requests.isEmpty()) {
			return List.of();
		}
		Map<String, Row> rows = this.states.lock(this.jdbc, hub, requests.stream().map(RemoveRequest::id).toList());
		List<String> ids = requests.stream()
			.filter((request) -> rows.get(request.id()) instanceof Row row && row.incarnation() == request.incarnation()
					&& row.epoch() == request.epoch())
			.map(RemoveRequest::id)
			.toList();
		update(this.jdbc, "DELETE FROM " + this.table + " WHERE PROCESS_ID = ? AND HUB_ID = ?",
				ids.stream().map((id) -> new Object[] { id, hub }).toList());
		return ids;
	}

	/**
	 * Return whether a removal has matched and therefore locked a row. A new process may
	 * take any other tombstone at any time.
	 */
	private static boolean isRemovedBy(RemoveRequest request, @Nullable Row row) {
		return row != null && row.phase() == REMOVED
				&& (row.incarnation() == request.incarnation() || row.epoch() < request.below());
	}

	@Override
	public List<Boolean> sleep(String hub, List<SleepRequest> requests) {
		return this.passivated.passivate(hub, requests);
	}

	@Override
	public Set<String> sleepIf(String hub, Collection<String> ids,
			Function<ListedProcess, @Nullable SleepRequest> decision) {
		return this.orphaned.passivateIf(hub, ids, decision);
	}

	@Override
	public List<StoredProcess> asleep(String hub, Collection<String> ids) {
		return this.transaction.read(() -> this.passivated.find(hub, ids));
	}

	@Override
	public boolean contains(String hub, String id) {
		Row row = this.transaction.read(() -> this.states.read(this.jdbc, hub, List.of(id), false)).get(id);
		return row != null && row.phase() < REMOVED;
	}

	@Override
	public List<StoredProcess> due(String hub, Instant until, int limit) {
		return this.transaction.read(() -> this.passivated.due(hub, until, limit));
	}

	@Override
	public Set<String> removeAsleep(String hub, Collection<String> ids) {
		return this.passivated.remove(hub, ids, (ended) -> cancelRequests(this.jdbc, hub, ended));
	}

	@Override
	public List<StoredProcess> removeIf(String hub, Collection<String> ids,
			BiPredicate<StoredProcess, Boolean> condition) {
		return removeIf(hub, ids, condition, (jdbc, ended) -> {
		});
	}

	List<StoredProcess> removeIf(String hub, Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition,
			BiConsumer<JdbcTemplate, List<String>> beforeCommit) {
		Function<JdbcTemplate, List<StoredProcess>> removal = (jdbc) -> {
			List<StoredProcess> found = this.removed.removeIf(jdbc, hub, ids, condition, this.clock.millis());
			List<String> foundIds = found.stream().map(StoredProcess::id).toList();
			cancelRequests(jdbc, hub, foundIds);
			beforeCommit.accept(jdbc, foundIds);
			return found;
		};
		return (transaction() instanceof JdbcStoreTransaction open) ? removal.apply(open.forWrite())
				: this.transaction.change(hub, ids.stream(), () -> removal.apply(this.jdbc));
	}

	/**
	 * End the requests from and to processes that the current transaction has removed.
	 */
	private void cancelRequests(JdbcTemplate jdbc, String hub, Collection<String> ids) {
		if (!ids.isEmpty()) {
			// The transaction of a projection keeps its planner settings
			if (jdbc == this.jdbc) {
				new IndexedAccess(this.transaction).applyTo(jdbc);
			}
			this.requests.onRemoved(jdbc, hub, ids);
		}
	}

	@Override
	public StoredState lockState(String hub, String id) {
		if (!(transaction() instanceof JdbcStoreTransaction open)) {
			throw new IllegalStateException("There is no transaction on the DataSource of the process store");
		}
		Row row = this.states.lock(open.forWrite(), hub, List.of(id), true).get(id);
		return (row != null) ? row.state() : StoredState.NONE;
	}

	static void update(JdbcTemplate jdbc, String statement, List<Object[]> arguments) {
		if (!arguments.isEmpty()) {
			jdbc.batchUpdate(statement, arguments);
		}
	}

	static StoredProcess process(ResultSet row, int number) throws SQLException {
		return new StoredProcess(row.getString(1), row.getLong(2), row.getLong(3), row.getString(4), row.getBytes(5));
	}

	@Override
	public void forgetRemoved(String hub, Duration age) {
		this.removed.purge(hub, this.clock.millis() - age.toMillis());
		if (!this.transaction.isPostgresql()) {
			this.watches.markers().deleteAbandoned(this.jdbc, this.transaction);
		}
	}

	@Override
	public List<StoredProcess> processes(String hub, int fromSlot, int toSlot) {
		return this.transaction.read(() -> this.jdbc.query(
				SELECT + this.table + " WHERE HUB_ID = ? AND PHASE = " + RUNNING + " AND SLOT BETWEEN ? AND ?",
				JdbcProcessStore::process, hub, fromSlot, toSlot));
	}

	@Override
	public Map<Integer, Long> epochs(String hub, Collection<Integer> slots) {
		List<Integer> all = List.copyOf(slots);
		return this.transaction.read(() -> {
			Map<Integer, Long> epochs = new HashMap<>();
			for (int from = 0; from < all.size(); from += SLOTS_PER_QUERY) {
				epochs(hub, all.subList(from, Math.min(from + SLOTS_PER_QUERY, all.size())), epochs);
			}
			return epochs;
		});
	}

	/**
	 * Query the highest epochs with one {@code SELECT} for each slot and phase, so that
	 * each reads a single index entry regardless of the number of rows.
	 */
	private void epochs(String hub, List<Integer> slots, Map<Integer, Long> epochs) {
		List<String> parts = new ArrayList<>();
		List<Object> arguments = new ArrayList<>();
		for (int i = 0; i < slots.size(); i++) {
			for (int phase : PHASES) {
				parts.add("SELECT " + i + ", MAX(EPOCH) FROM " + this.table
						+ " WHERE SLOT = ? AND HUB_ID = ? AND PHASE = " + phase);
				arguments.add(slots.get(i));
				arguments.add(hub);
			}
		}
		this.jdbc.query(String.join(" UNION ALL ", parts), (row) -> {
			long epoch = row.getLong(2);
			if (!row.wasNull()) {
				epochs.merge(slots.get(row.getInt(1)), epoch, Math::max);
			}
		}, arguments.toArray());
	}

	@Override
	public List<ListedProcess> list(String hub, String prefix, String after, int limit) {
		// With some collations, PostgreSQL cannot derive the start of the index range
		// from the LIKE pattern, so the prefix is also given as a lower bound
		return this.transaction.read(() -> this.jdbc.query(
				"SELECT PROCESS_ID, INCARNATION, EPOCH, NODE_NAME, SPEC, PHASE, WAKE_AT, CASE WHEN PHASE = " + RUNNING
						+ " OR WAKE_AT IS NOT NULL THEN BOOK END, UPDATED_AT FROM " + this.table
						+ " WHERE PROCESS_ID > ? AND PROCESS_ID >= ? "
						+ "AND PROCESS_ID LIKE ? ESCAPE '!' AND HUB_ID = ? AND PHASE < " + REMOVED
						+ " ORDER BY PROCESS_ID LIMIT " + limit,
				(row, number) -> new ListedProcess(process(row, number), row.getInt(6) == PASSIVATED,
						MessageRows.time(row, 7), row.getBytes(8), Instant.ofEpochMilli(row.getLong(9))),
				after, prefix, prefix.replaceAll("[!%_]", "!$0") + "%", hub));
	}

	@Override
	public StoredState state(String hub, String id) {
		Row row = this.transaction.read(() -> this.states.read(this.jdbc, hub, List.of(id), true)).get(id);
		return (row != null) ? row.state() : StoredState.NONE;
	}

	@Override
	public Map<String, StoredState> states(String hub, List<String> ids) {
		return this.transaction.read(() -> this.states.read(this.jdbc, hub, ids, true))
			.entrySet()
			.stream()
			.filter((row) -> row.getValue().phase() < REMOVED)
			.collect(Collectors.toMap(Map.Entry::getKey, (row) -> row.getValue().state()));
	}

	@Override
	public MessageStore messages() {
		return this.messages;
	}

	@Override
	public JournalStore journal() {
		return this.journal;
	}

	@Override
	public InstantSource clock() {
		return () -> this.transaction.read(() -> Instant.ofEpochMilli(Objects.requireNonNull(
				this.jdbc.queryForObject("SELECT " + Dialect.of(this.jdbc).currentTimeMillis(), Long.class))));
	}

}
