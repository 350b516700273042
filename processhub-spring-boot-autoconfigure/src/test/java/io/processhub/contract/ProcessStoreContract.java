/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.contract;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.directory.Slots;
import io.processhub.store.EntryVersion;
import io.processhub.store.ListedProcess;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What every {@link ProcessStore} must do. Extend this class to test your own.
 */
public abstract class ProcessStoreContract {

	private static final String HUB = "contract";

	private static final AtomicInteger ids = new AtomicInteger();

	private String id = "";

	@BeforeEach
	void useAnotherProcess() {
		this.id = "Prozess-ü-" + ids.incrementAndGet();
	}

	/**
	 * Return the store. It may contain what other tests have left.
	 */
	protected abstract ProcessStore store();

	@Test
	void newProcessHasNoState() {
		assertThat(take(1, 10)).isEqualTo(new TakeResult(10, false, StoredState.NONE, true));
		assertThat(take(1, 20)).isEqualTo(new TakeResult(20, false, StoredState.NONE));
	}

	@Test
	void nextNodeGetsTheLastState() {
		take(1, 10);
		assertThat(save(10, 1, "a")).isTrue();
		assertThat(save(10, 2, "b")).isTrue();
		TakeResult next = take(1, 20);
		assertThat(next.epoch()).isEqualTo(20);
		assertThat(text(next)).isEqualTo("b");
		assertThat(next.state().calls()).isEqualTo(bytes("calls of b"));
		assertThat(next.state().version()).isEqualTo(3);
	}

	@Test
	void nobodyCanSaveOnceAnotherNodeHasTakenTheProcess() {
		take(1, 10);
		save(10, 1, "a");
		take(1, 20);
		assertThat(save(10, 2, "late")).isFalse();
		assertThat(save(20, 1, "b")).isTrue();
		assertThat(text(take(1, 30))).isEqualTo("b");
	}

	@Test
	void runningEpochIsThatOfTheLastNodeUntilTheProcessIsRemoved() {
		for (long epoch : List.of(10L, 20L)) {
			store().take(HUB, List
				.of(new TakeRequest(this.id, Slots.of(this.id), 1, epoch, "node", bytes("{}"), TakeCause.STARTED)));
			assertThat(store().runningEpochs(HUB, List.of(this.id, "missing"))).isEqualTo(Map.of(this.id, epoch));
		}
		assertThat(store().runningEpochs("other", List.of(this.id))).isEmpty();
		remove(1, 0);
		assertThat(store().runningEpochs(HUB, List.of(this.id))).isEmpty();
	}

	@Test
	void processCannotBeTakenUnderALowerEpoch() {
		take(1, 20);
		save(20, 1, "a");
		assertThat(take(1, 10)).isEqualTo(new TakeResult(20, false, null));
		assertThat(save(20, 2, "b")).isTrue();
	}

	@Test
	void everythingMayBeRepeated() {
		take(1, 10);
		take(1, 10);
		assertThat(save(10, 1, "a")).isTrue();
		assertThat(save(10, 1, "a")).isTrue();
		assertThat(text(take(1, 10))).isEqualTo("a");
		remove(1, 0);
		remove(1, 0);
		assertThat(take(1, 20).removed()).isTrue();
	}

	@Test
	void saveThatArrivesLateDoesNotReplaceALaterOne() {
		take(1, 10);
		save(10, 2, "b");
		save(10, 1, "a");
		assertThat(text(take(1, 20))).isEqualTo("b");
	}

	@Test
	void saveDoesNotOverwriteAnEntryThatLacksItsBase() {
		take(1, 10);
		save(10, 1, "a");
		assertThat(store().save(HUB, List.of(new StateSave(this.id, 10, 3, state("c"), 2)))).containsExactly(false);
		assertThat(store().versions(HUB, List.of(this.id, "missing")))
			.isEqualTo(Map.of(this.id, new EntryVersion(EntryVersion.Status.RUNNING, 10, 1)));
		StateSave next = new StateSave(this.id, 10, 2, state("b"), 1);
		assertThat(store().save(HUB, List.of(next))).containsExactly(true);
		assertThat(store().save(HUB, List.of(next))).as("a retry").containsExactly(true);
		assertThat(text(take(1, 20))).isEqualTo("b");
	}

	@Test
	void passivationAndBackupCopyNeedTheirBase() {
		take(1, 10);
		save(10, 1, "a");
		assertThat(store().sleep(HUB, List.of(new SleepRequest(this.id, 10, null, 2)))).containsExactly(false);
		assertThat(text(takeWithCopy(20, new StateSave(this.id, 10, 3, state("c"), 2)))).isEqualTo("a");
		assertThat(text(takeWithCopy(30, new StateSave(this.id, 25, 3, state("c"), 1)))).isEqualTo("a");
		assertThat(text(takeWithCopy(40, new StateSave(this.id, 10, 3, state("c"), 1)))).isEqualTo("c");
	}

	@Test
	void removalIsConfirmedOnlyIfItLeavesATombstone() {
		take(1, 10);
		RemoveRequest existing = new RemoveRequest(this.id, 1, 0, 0);
		assertThat(store().removeAndConfirm(HUB, List.of(existing, new RemoveRequest("missing", 1, 0, 0))))
			.containsExactly(existing);
	}

	@Test
	void versionHasTheStatusOfAnEntry() {
		take(1, 10);
		assertThat(version().isRunningUnder(10)).isTrue();
		store().sleep(HUB, List.of(new SleepRequest(this.id, 10, null)));
		assertThat(version().status()).isEqualTo(EntryVersion.Status.PASSIVATED);
		remove(1, 0);
		assertThat(version().status()).isEqualTo(EntryVersion.Status.REMOVED);
	}

	@Test
	void removedProcessStaysRemoved() {
		take(1, 10);
		save(10, 1, "a");
		remove(1, 0);
		assertThat(save(10, 2, "b")).isFalse();
		assertThat(take(1, 20)).satisfies((result) -> {
			assertThat(result.removed()).isTrue();
			assertThat(result.state()).isNull();
		});
		assertThat(processes()).extracting(StoredProcess::id).doesNotContain(this.id);
	}

	@Test
	void anotherProcessOfTheSameIdBeginsAnew() {
		take(1, 10);
		save(10, 1, "a");
		remove(1, 0);
		assertThat(take(2, 20)).isEqualTo(new TakeResult(20, false, StoredState.NONE, true));
		remove(1, 0);
		assertThat(save(20, 1, "b")).as("after a late removal of the one before").isTrue();
	}

	/**
	 * One side of a split may still have a process that was stopped on the other one,
	 * started anew, and stopped again.
	 */
	@Test
	void earlierProcessOfTheSameIdDoesNotComeBack() {
		take(1, 10);
		remove(1, 0);
		take(2, 20);
		save(20, 1, "b");
		TakeRequest earlier = request(this.id, 1, 30, TakeCause.CONTINUED);
		assertThat(store().take(HUB, List.of(earlier))).containsExactly(new TakeResult(20, true, null));
		assertThat(text(take(2, 25))).isEqualTo("b");
		remove(2, 0);
		assertThat(store().take(HUB, List.of(earlier)).get(0).removed()).isTrue();
		TakeRequest unfinished = request(this.id, 4, 30, TakeCause.CONTINUED);
		assertThat(store().take(HUB, List.of(unfinished))).as("after its first node was lost")
			.containsExactly(new TakeResult(30, false, StoredState.NONE, true));
		remove(4, 0);
		assertThat(take(3, 40)).isEqualTo(new TakeResult(40, false, StoredState.NONE, true));
	}

	@Test
	void processOfOneSideOfSplitTakesEntryOfOther() {
		take(1, 10);
		take(2, 20);
		save(20, 1, "b");
		TakeRequest moved = request(this.id, 1, 30, TakeCause.CONTINUED);
		assertThat(text(store().take(HUB, List.of(moved)).get(0))).isEqualTo("b");
		assertThat(save(20, 2, "late")).isFalse();
		assertThat(save(30, 1, "c")).isTrue();
		remove(2, 0);
		TakeRequest loser = request(this.id, 2, 40, TakeCause.CONTINUED);
		assertThat(store().take(HUB, List.of(loser))).as("the one that was removed")
			.containsExactly(new TakeResult(30, true, null));
		assertThat(text(take(1, 50))).isEqualTo("c");
	}

	@Test
	void processIsContainedUntilItIsRemoved() {
		assertThat(store().contains(HUB, this.id)).isFalse();
		take(1, 10);
		assertThat(store().contains(HUB, this.id)).isTrue();
		assertThat(store().contains("other", this.id)).isFalse();
		sleep(10, null);
		assertThat(store().contains(HUB, this.id)).isTrue();
		remove(1, 0);
		assertThat(store().contains(HUB, this.id)).isFalse();
	}

	@Test
	void saveWithoutAnEntryCreatesNone() {
		assertThat(store().save(HUB, List.of(new StateSave(this.id, 0, 0, StoredState.NONE)))).containsExactly(false);
		assertThat(store().contains(HUB, this.id)).isFalse();
	}

	@Test
	void processThatSleepsIsWokenWithItsState() {
		take(1, 10);
		save(10, 1, "a");
		assertThat(sleep(10, null)).isTrue();
		assertThat(sleep(10, null)).as("again, because the answer was lost").isTrue();
		assertThat(processes()).extracting(StoredProcess::id).doesNotContain(this.id);
		assertThat(asleep()).hasValueSatisfying((process) -> {
			assertThat(process.epoch()).isEqualTo(10);
			assertThat(process.spec()).isEqualTo(bytes("{}"));
		});
		assertThat(save(10, 2, "late")).isFalse();
		TakeResult woken = take(2, 20);
		assertThat(woken.created()).isFalse();
		assertThat(text(woken)).isEqualTo("a");
		assertThat(asleep()).isEmpty();
		assertThat(processes()).extracting(StoredProcess::id).contains(this.id);
	}

	@Test
	void processMayBeTakenUnderTheEpochThatItSleepsWith() {
		take(1, 10);
		save(10, 1, "a");
		sleep(10, null);
		assertThat(text(take(1, 10))).isEqualTo("a");
		assertThat(asleep()).isEmpty();
		assertThat(save(10, 2, "b")).isTrue();
	}

	@Test
	void processOfAnotherNodeIsNotPutToSleep() {
		take(1, 10);
		take(1, 20);
		assertThat(sleep(10, null)).isFalse();
		assertThat(save(20, 1, "a")).isTrue();
		remove(1, 0);
		assertThat(sleep(20, null)).isFalse();
	}

	@Test
	void conditionalPassivationRaisesTheEpochAndKeepsTheState() {
		Instant wakeAt = Instant.parse("2002-02-03T04:05:06.789Z");
		take(1, 10);
		save(10, 5, "a");
		List<ListedProcess> seen = new ArrayList<>();
		Set<String> passivated = store().sleepIf(HUB, List.of(this.id, "nobody"), (entry) -> {
			seen.add(entry);
			return new SleepRequest(this.id, 20, wakeAt);
		});

		assertThat(passivated).containsExactly(this.id);
		assertThat(seen).singleElement().satisfies((entry) -> {
			assertThat(entry.process().incarnation()).isEqualTo(1);
			assertThat(entry.process().epoch()).isEqualTo(10);
			assertThat(entry.calls()).isEqualTo(bytes("calls of a"));
		});
		assertThat(due(wakeAt)).containsExactly(this.id);
		assertThat(save(10, 6, "late")).isFalse();
		assertThat(take(1, 10)).isEqualTo(new TakeResult(20, false, null));
		assertThat(text(take(1, 20))).isEqualTo("a");
		assertThat(save(20, 1, "b")).isTrue();
		assertThat(text(take(1, 30))).isEqualTo("b");
	}

	@Test
	void conditionalPassivationSkipsDeclinedAndRemovedProcesses() {
		take(1, 10);
		assertThat(store().sleepIf(HUB, List.of(this.id), (entry) -> null)).isEmpty();
		assertThat(save(10, 1, "a")).isTrue();
		remove(1, 0);
		assertThat(store().sleepIf(HUB, List.of(this.id), (entry) -> new SleepRequest(this.id, 20, null))).isEmpty();
		assertThat(asleep()).isEmpty();
	}

	@Test
	void processIsDueWhenItIsToBeWoken() {
		Instant wakeAt = Instant.parse("2001-02-03T04:05:06.789Z");
		take(1, 10);
		sleep(10, wakeAt);
		assertThat(due(wakeAt.minusMillis(1))).isEmpty();
		assertThat(due(wakeAt)).containsExactly(this.id);
		assertThat(store().due(HUB, wakeAt, 0)).isEmpty();
		take(1, 20);
		assertThat(due(wakeAt)).isEmpty();
		remove(1, 0);
	}

	@Test
	void processThatSleepsCanBeRemoved() {
		take(1, 10);
		save(10, 1, "a");
		assertThat(store().removeAsleep(HUB, List.of(this.id, "nobody"))).isEmpty();
		sleep(10, Instant.EPOCH);
		assertThat(store().removeAsleep(HUB, List.of(this.id, "nobody"))).containsExactly(this.id);
		assertThat(due(Instant.EPOCH)).isEmpty();
		assertThat(take(1, 20).removed()).isTrue();
		assertThat(take(2, 30)).isEqualTo(new TakeResult(30, false, StoredState.NONE, true));
	}

	private boolean sleep(long epoch, @Nullable Instant wakeAt) {
		return store().sleep(HUB, List.of(new SleepRequest(this.id, epoch, wakeAt))).get(0);
	}

	private Optional<StoredProcess> asleep() {
		return store().asleep(HUB, List.of(this.id, "nobody")).stream().findFirst();
	}

	private List<String> due(Instant until) {
		return store().due(HUB, until, 10).stream().map(StoredProcess::id).toList();
	}

	@Test
	void removedProcessIsForgottenAfterAWhile() {
		take(1, 10);
		remove(1, 0);
		store().forgetRemoved(HUB, Duration.ofDays(1));
		assertThat(take(1, 20).removed()).isTrue();
		store().forgetRemoved(HUB, Duration.ZERO);
		assertThat(take(1, 20)).isEqualTo(new TakeResult(20, false, StoredState.NONE, true));
	}

	@Test
	void nothingIsKeptOfAProcessThatDidNotComeUp() {
		take(1, 10);
		remove(1, 10);
		assertThat(take(1, 5)).isEqualTo(new TakeResult(5, false, StoredState.NONE, true));
	}

	@Test
	void removalCanDependOnTheEpoch() {
		take(1, 10);
		take(1, 20);
		remove(1, 10);
		assertThat(save(20, 1, "a")).isTrue();
		remove(1, 20);
		assertThat(save(20, 2, "b")).isFalse();
	}

	@Test
	void removalIncludesWhatHasALowerEpoch() {
		take(1, 10);
		take(2, 20);
		store().remove(HUB, List.of(new RemoveRequest(this.id, 1, 0, 20)));
		assertThat(save(20, 1, "a")).isTrue();
		store().remove(HUB, List.of(new RemoveRequest(this.id, 1, 0, 21)));
		assertThat(save(20, 2, "b")).isFalse();
	}

	@Test
	void stateMayBeMissing() {
		take(1, 10);
		save(10, 1, "a");
		store().save(HUB, List.of(new StateSave(this.id, 10, 2, new StoredState(0, null, null))));
		assertThat(take(1, 20).state()).isEqualTo(StoredState.NONE);
	}

	@Test
	void idsAreComparedExactly() {
		take(1, 10);
		List<String> similar = List.of(this.id.toUpperCase(Locale.ROOT), this.id + " ", " " + this.id,
				this.id.replace('ü', 'u'));
		List<TakeResult> results = store().take(HUB, similar.stream().map((other) -> request(other, 1, 5)).toList());
		assertThat(results).allMatch((result) -> StoredState.NONE.equals(result.state()) && result.epoch() == 5);
	}

	@Test
	void hubsHaveProcessesOfTheirOwn() {
		take(1, 10);
		save(10, 1, "a");
		assertThat(store().take("other", List.of(request(this.id, 1, 5)))).first()
			.extracting(TakeResult::state)
			.isEqualTo(StoredState.NONE);
	}

	@Test
	void processesAreFoundByTheirSlots() {
		take(1, 10);
		assertThat(processes()).filteredOn((process) -> process.id().equals(this.id))
			.singleElement()
			.satisfies((found) -> {
				assertThat(found.epoch()).isEqualTo(10);
				assertThat(found.incarnation()).isOne();
				assertThat(found.node()).isEqualTo("node");
				assertThat(found.spec()).isEqualTo(bytes("{}"));
			});
		assertThat(store().processes(HUB, 8, 270)).extracting(StoredProcess::id).doesNotContain(this.id);
	}

	@Test
	void processThatWasRemovedWhileItSleptIsNotWoken() {
		take(1, 10);
		store().sleep(HUB, List.of(new SleepRequest(this.id, 10, Instant.EPOCH)));
		store().removeAsleep(HUB, List.of(this.id));
		TakeRequest woken = request(this.id, 2, 20, TakeCause.WOKEN);
		TakeRequest takenOver = request(this.id, 2, 30, TakeCause.CONTINUED);
		assertThat(store().take(HUB, List.of(woken)).get(0).removed()).isTrue();
		assertThat(store().take(HUB, List.of(woken)).get(0).removed()).as("repeated").isTrue();
		assertThat(store().take(HUB, List.of(takenOver)).get(0).removed()).as("taken over").isTrue();
		assertThat(processes()).extracting(StoredProcess::id).doesNotContain(this.id);
		assertThat(take(3, 40).state()).as("started anew").isEqualTo(StoredState.NONE);
	}

	@Test
	void reminderWakesTheProcessThatSleepsButNotItsSuccessor() {
		take(1, 10);
		save(10, 1, "a");
		sleep(10, Instant.EPOCH);
		TakeRequest woken = request(this.id, 2, 20, TakeCause.WOKEN);
		assertThat(text(store().take(HUB, List.of(woken)).get(0))).isEqualTo("a");
		TakeRequest takenOver = request(this.id, 2, 30, TakeCause.WOKEN);
		assertThat(text(store().take(HUB, List.of(takenOver)).get(0))).isEqualTo("a");
		remove(2, 0);
		take(3, 40);
		save(40, 1, "b");
		TakeRequest late = request(this.id, 2, 50, TakeCause.WOKEN);
		assertThat(store().take(HUB, List.of(late))).containsExactly(new TakeResult(40, true, null));
		assertThat(text(take(3, 50))).isEqualTo("b");
	}

	@Test
	void copyOfTheLastStateCounts() {
		take(1, 10);
		save(10, 1, "saved");
		assertThat(takeWithCopy(20, 10, 2, "copied")).isEqualTo("copied");
		assertThat(text(take(1, 30))).isEqualTo("copied");
	}

	@Test
	void copyCountsIfNobodyHasSavedSinceItWasMade() {
		take(1, 10);
		save(10, 1, "saved");
		take(1, 20);
		assertThat(takeWithCopy(30, 10, 7, "copied")).isEqualTo("copied");
		assertThat(save(30, 2, "next")).isTrue();
		assertThat(text(take(1, 40))).as("whatever the clock of its node says").isEqualTo("next");
	}

	@Test
	void copyCountsIfThereIsNoEntry() {
		assertThat(takeWithCopy(20, 10, 2, "copied")).isEqualTo("copied");
	}

	@Test
	void copyDoesNotReplaceLaterStates() {
		take(1, 10);
		save(10, 5, "saved");
		assertThat(takeWithCopy(20, 10, 4, "old")).isEqualTo("saved");
		assertThat(takeWithCopy(20, 10, 4, "old")).as("repeated").isEqualTo("saved");
		assertThat(takeWithCopy(30, 10, 4, "old")).isEqualTo("saved");
		save(30, 10, "later");
		assertThat(takeWithCopy(40, 10, 9, "old")).isEqualTo("later");
		assertThat(text(take(1, 50))).isEqualTo("later");
	}

	@Test
	void copyDoesNotReplaceAnotherThatWasTakenLater() {
		take(1, 10);
		assertThat(takeWithCopy(20, 10, 10, "later")).isEqualTo("later");
		assertThat(takeWithCopy(20, 10, 10, "later")).as("repeated").isEqualTo("later");
		assertThat(takeWithCopy(30, 5, 9, "old")).isEqualTo("later");
	}

	@Test
	void copyCountsForTheNextInstanceUnderTheSameEpoch() {
		take(1, 10);
		save(10, 1, "saved");
		assertThat(takeWithCopy(10, 10, 3, "copied")).isEqualTo("copied");
		assertThat(save(10, 2, "old")).isTrue();
		assertThat(text(take(1, 20))).isEqualTo("copied");
	}

	private @Nullable String takeWithCopy(long epoch, long copyEpoch, long revision, String copy) {
		StateSave state = new StateSave(this.id, copyEpoch, revision, state(copy));
		TakeRequest request = new TakeRequest(this.id, 7, 1, epoch, "node", bytes("{}"), TakeCause.CONTINUED, state);
		return text(store().take(HUB, List.of(request)).get(0));
	}

	@Test
	void highestEpochsIncludeRemovedProcesses() {
		take(1, Long.MAX_VALUE / 4);
		remove(1, 0);
		assertThat(store().epochs(HUB, List.of(8, 7))).containsExactly(Map.entry(7, Long.MAX_VALUE / 4));
	}

	@Test
	void highestEpochsOfManySlotsAreFound() {
		List<Integer> slots = IntStream.range(100, 200).boxed().toList();
		store().take(HUB,
				slots.stream()
					.map((slot) -> new TakeRequest(this.id + slot, slot, 1, 1000 + slot, "node", bytes("{}"),
							TakeCause.STARTED))
					.toList());
		Map<Integer, Long> epochs = store().epochs(HUB, Slots.all());
		assertThat(slots).allSatisfy((slot) -> assertThat(epochs).containsEntry(slot, 1000L + slot));
		assertThat(epochs).doesNotContainKeys(99, 200);
	}

	@Test
	void batchKeepsItsOrder() {
		List<String> many = IntStream.range(0, 500).mapToObj((i) -> this.id + "/" + (499 - i)).toList();
		store().take(HUB, many.stream().map((each) -> request(each, 1, 10)).toList());
		List<StateSave> saves = many.stream()
			.map((each) -> new StateSave(each, each.endsWith("7") ? 9 : 10, 1, state(each)))
			.toList();
		assertThat(store().save(HUB, saves)).isEqualTo(many.stream().map((each) -> !each.endsWith("7")).toList());
		List<TakeResult> results = store().take(HUB, many.stream().map((each) -> request(each, 1, 20)).toList());
		for (int i = 0; i < many.size(); i++) {
			String expected = many.get(i).endsWith("7") ? null : many.get(i);
			assertThat(text(results.get(i))).isEqualTo(expected);
		}
	}

	@Test
	void largeStateIsKept() {
		take(1, 10);
		String large = "x".repeat(5_000_000);
		save(10, 1, large);
		assertThat(text(take(1, 20))).isEqualTo(large);
	}

	private static TakeRequest request(String id, long incarnation, long epoch) {
		return request(id, incarnation, epoch, TakeCause.STARTED);
	}

	private static TakeRequest request(String id, long incarnation, long epoch, TakeCause cause) {
		return new TakeRequest(id, 7, incarnation, epoch, "node", bytes("{}"), cause);
	}

	private EntryVersion version() {
		return store().versions(HUB, List.of(this.id)).get(this.id);
	}

	private TakeResult takeWithCopy(long epoch, StateSave copy) {
		return store()
			.take(HUB, List.of(new TakeRequest(this.id, 7, 1, epoch, "node", bytes("{}"), TakeCause.CONTINUED, copy)))
			.get(0);
	}

	private TakeResult take(long incarnation, long epoch) {
		return store().take(HUB, List.of(request(this.id, incarnation, epoch))).get(0);
	}

	private boolean save(long epoch, long revision, String state) {
		return store().save(HUB, List.of(new StateSave(this.id, epoch, revision, state(state)))).get(0);
	}

	private static StoredState state(String text) {
		return new StoredState(3, bytes(text), bytes("calls of " + text.substring(0, 1)));
	}

	private void remove(long incarnation, long epoch) {
		store().remove(HUB, List.of(new RemoveRequest(this.id, incarnation, epoch, 0)));
	}

	private List<StoredProcess> processes() {
		return store().processes(HUB, 0, 7);
	}

	private static @Nullable String text(TakeResult result) {
		StoredState state = result.state();
		return (state != null && state.state() != null) ? new String(state.state(), StandardCharsets.UTF_8) : null;
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
