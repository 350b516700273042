/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.contract;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.MessageStatus;
import io.processhub.store.JournalStore;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateCommit.Change;
import io.processhub.store.StateSave;
import io.processhub.store.StoredJournalEntry;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract of a {@link ProcessStore} that also has a {@link JournalStore}. Extend
 * this class to test your own.
 */
public abstract class JournalStoreContract extends MessageStoreContract {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private static final Instant EXPIRY = NOW.plusSeconds(60);

	private String hub = "";

	@BeforeEach
	void useAnotherJournal() {
		this.hub = "journal-" + UUID.randomUUID();
	}

	@Test
	void retriedAndOvertakenCommitsWriteEachJournalEntryOnce() {
		takeAll("a");
		StateCommit first = journaled("a", 10, 1, "one", "one");
		StateCommit second = journaled("a", 10, 2, "two");
		StateCommit both = new StateCommit(second.save(),
				Stream.concat(first.changes().stream(), second.changes().stream()).toList());
		for (StateCommit commit : List.of(first, first, both, first, both)) {
			assertThat(saveAll(commit)).containsExactly(true);
		}
		assertThat(journalOf("a")).containsExactly("one", "one", "two");
		assertThat(store().messages().listAfter(this.hub, MessageStatus.DELAYED, "", 10)).isEmpty();
	}

	@Test
	void fencedCommitOfABatchWritesNoJournalEntry() {
		takeAll("a", "A");
		StateCommit withMessage = new StateCommit(journaled("a", 10, 1).save(),
				List.of(new Change(1, entry("a", "kept")),
						new Change(1, new NewMessage("b", null, "Text", new byte[1], NOW, null))));
		assertThat(saveAll(journaled("A", 9, 1, "stale"), withMessage)).containsExactly(false, true);
		assertThat(journalOf("A")).isEmpty();
		assertThat(journalOf("a")).containsExactly("kept");
		assertThat(store().messages().recipients(this.hub, "", 10).items()).containsExactly("b");
	}

	@Test
	void journalIsReadInPagesInBothDirections() {
		String id = "東京 '%?";
		takeAll(id);
		saveAll(journaled(id, 10, 1, "1", "2", "3"));
		List<StoredJournalEntry> page = journal().read(this.hub, id, 0, true, 2, NOW);
		assertThat(bodies(page)).containsExactly("3", "2");
		assertThat(page.get(0).time()).isEqualTo(NOW);
		assertThat(bodies(journal().read(this.hub, id, page.get(1).id(), true, 2, NOW))).containsExactly("1");
		assertThat(bodies(journal().read(this.hub, id, page.get(1).id(), false, 2, NOW))).containsExactly("3");
		assertThat(journal().read(this.hub, id, 0, true, 2, EXPIRY)).isEmpty();
		assertThat(journal().read("other", id, 0, true, 2, NOW)).isEmpty();
	}

	@Test
	void appendSkipsRetriesAndTheJournalsOfAbsentProcesses() {
		takeAll("passivated", "removed");
		store().sleep(this.hub, List.of(new SleepRequest("passivated", 10, null)));
		store().remove(this.hub, List.of(new RemoveRequest("removed", 1, 0, 0)));
		List<NewMessage> entries = Stream.of("passivated", "removed", "unknown").map((id) -> entry(id, "1")).toList();
		journal().append(this.hub, entries);
		journal().append(this.hub, List.of(entry("passivated", "2")));
		journal().append(this.hub, entries);
		assertThat(journalOf("passivated")).containsExactly("1", "2");
		assertThat(journalOf("removed")).isEmpty();
		assertThat(journalOf("unknown")).isEmpty();
	}

	@Test
	void failedAttemptIsAddedToTheJournalOnce() {
		takeAll("a");
		MessageStore messages = store().messages();
		messages.add(this.hub, List.of(new NewMessage("task", null, "Text", new byte[1], NOW, null)));
		StoredMessage task = messages.readAfter(this.hub, "task", 0, 1).items().get(0);
		for (int i = 0; i < 2; i++) {
			journal().fail(this.hub, task, 1, "down", null, List.of(entry("a", "failed"), entry("unknown", "failed")));
		}
		assertThat(messages.listAfter(this.hub, MessageStatus.FAILED, "", 1)).hasSize(1);
		assertThat(journalOf("a")).containsExactly("failed");
		assertThat(journalOf("unknown")).isEmpty();
	}

	@Test
	void retentionDeletesOnlyExpiredJournalEntries() {
		startWithLongJournal("a");
		journal().append(this.hub,
				List.of(NewMessage.journalEntry("a", new byte[] { 'x' }, NOW, EXPIRY.plusMillis(1))));
		JournalStore journal = journal();
		repeatWhile(() -> journal.deleteExpired(EXPIRY));
		assertThat(journalOf("a")).containsExactly("x");
		journal.append(this.hub, List.of(NewMessage.journalEntry("a", new byte[1], NOW, EXPIRY.minusMillis(1))));
		repeatWhile(() -> journal.deleteExpired(EXPIRY));
		assertThat(journalOf("a")).containsExactly("x");
	}

	@Test
	void journalOutlivesAStopUntilItIsDeleted() {
		takeAll("a", "b");
		saveAll(journaled("a", 10, 1, "a"), journaled("b", 10, 1, "b"));
		store().remove(this.hub, List.of(new RemoveRequest("a", 1, 0, 0)));
		repeatWhile(() -> journal().delete("other", List.of("a")));
		assertThat(journalOf("a")).containsExactly("a");
		repeatWhile(() -> journal().delete(this.hub, List.of("a", "unknown")));
		assertThat(journalOf("a")).isEmpty();
		assertThat(journalOf("b")).containsExactly("b");
	}

	@Test
	void expiryDeletesTheWholeJournalOfRemovedProcessesOnly() {
		startWithLongJournal("a");
		takeAll("b");
		saveAll(journaled("b", 10, 1, "b"));
		assertThat(journal().removeWithJournalIf(this.hub, List.of("a", "b"),
				(process, passivated) -> process.id().equals("a")))
			.extracting(StoredProcess::id)
			.containsExactly("a");
		assertThat(store().contains(this.hub, "a")).isFalse();
		assertThat(journalOf("a")).isEmpty();
		assertThat(journalOf("b")).containsExactly("b");
	}

	private void startWithLongJournal(String id) {
		takeAll(id);
		String[] texts = IntStream.range(0, 2010).mapToObj(Integer::toString).toArray(String[]::new);
		saveAll(journaled(id, 10, 1, texts));
		assertThat(journalOf(id)).isEqualTo(List.of(texts));
	}

	private static void repeatWhile(BooleanSupplier batch) {
		for (int i = 0; batch.getAsBoolean(); i++) {
			assertThat(i).as("batches").isLessThan(1000);
		}
	}

	protected final String journalHub() {
		return this.hub;
	}

	protected final JournalStore journal() {
		return store().journal();
	}

	/**
	 * Take processes under the epoch 10.
	 */
	protected final void takeAll(String... ids) {
		store().take(this.hub,
				Stream.of(ids)
					.map((id) -> new TakeRequest(id, 1, 1, 10, "node", new byte[1], TakeCause.STARTED))
					.toList());
	}

	protected final List<String> journalOf(String id) {
		return bodies(journal().read(this.hub, id, 0, false, 10_000, NOW));
	}

	protected final List<Boolean> saveAll(StateCommit... commits) {
		return store().messages().save(this.hub, List.of(commits));
	}

	protected static StateCommit journaled(String id, long epoch, long revision, String... texts) {
		return new StateCommit(new StateSave(id, epoch, revision, new StoredState(1, new byte[1], null)),
				Stream.of(texts).map((text) -> new Change(revision, entry(id, text))).toList());
	}

	private static NewMessage entry(String id, String text) {
		return NewMessage.journalEntry(id, text.getBytes(StandardCharsets.UTF_8), NOW, EXPIRY);
	}

	private static List<String> bodies(List<StoredJournalEntry> entries) {
		return entries.stream().map((entry) -> new String(entry.body(), StandardCharsets.UTF_8)).toList();
	}

}
