/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetterSummary;
import io.processhub.diagnostics.DeadLetterSummary.Group;
import io.processhub.diagnostics.FailureCause;
import io.processhub.diagnostics.SelectionDigest;
import io.processhub.engine.backlog.MessageGroups.ScanPosition;
import io.processhub.store.MessageStore;

/**
 * Groups dead letters by cause during a single scan. Not thread-safe.
 */
final class CauseCounter {

	static final int PAGE = 2500;

	/**
	 * The number of patterns of one message and exception above which the texts evidently
	 * contain values that are not masked. Such dead letters form a single group.
	 */
	private static final int MAX_PATTERNS = 50;

	private static final int MAX_GROUPS = 100;

	private static final int MAX_LETTERS = 20;

	private final Map<FailureCause, Map<FailureCause, Group>> groupsByException = new HashMap<>();

	private final List<MessageInfo> letters = new ArrayList<>();

	private final LongStream.Builder ids = LongStream.builder();

	private final DeadLetterFilter filter;

	private ScanPosition position = ScanPosition.START;

	CauseCounter(DeadLetterFilter filter) {
		this.filter = filter;
	}

	/**
	 * Count the next page. Blocks.
	 * @return whether the scan has reached its end
	 */
	boolean countPage(MessageStore store, String hub) {
		List<MessageInfo> page = this.position.read(store, hub, MessageStatus.FAILED, this.filter.process(), PAGE);
		page.stream().filter(this.filter::matches).forEach(this::add);
		if (page.size() < PAGE) {
			return true;
		}
		this.position = ScanPosition.after(page.get(PAGE - 1));
		return false;
	}

	private void add(MessageInfo letter) {
		this.ids.add(letter.id());
		if (this.letters.size() < MAX_LETTERS) {
			this.letters.add(letter);
		}
		FailureCause exact = FailureCause.of(letter);
		FailureCause general = exact.withAnyText();
		Map<FailureCause, Group> groups = this.groupsByException.computeIfAbsent(general, (key) -> new HashMap<>());
		FailureCause cause = groups.containsKey(general) ? general : exact;
		groups.merge(cause, new Group(cause, SelectionDigest.of(letter.id()), letter), Group::plus);
		if (groups.size() > MAX_PATTERNS) {
			Group merged = groups.values()
				.stream()
				.reduce(new Group(general, SelectionDigest.EMPTY, letter), Group::plus);
			groups.clear();
			groups.put(general, merged);
		}
	}

	DeadLetterSummary finish(boolean complete) {
		List<Group> groups = this.groupsByException.values()
			.stream()
			.flatMap((each) -> each.values().stream())
			.sorted(Comparator.comparingLong((Group group) -> -group.selection().count())
				.thenComparingLong((group) -> group.oldest().id()))
			.toList();
		SelectionDigest all = groups.stream()
			.map(Group::selection)
			.reduce(SelectionDigest.EMPTY, SelectionDigest::plus);
		return new DeadLetterSummary(all.withSummary(all.hash()), complete,
				groups.stream()
					.limit(MAX_GROUPS)
					.map((group) -> new Group(group.cause(), group.selection().withSummary(all.hash()), group.oldest()))
					.toList(),
				this.letters);
	}

	/**
	 * Return the ids of the counted dead letters. Can be called only once.
	 */
	long[] sortedIds() {
		return this.ids.build().sorted().toArray();
	}

}
