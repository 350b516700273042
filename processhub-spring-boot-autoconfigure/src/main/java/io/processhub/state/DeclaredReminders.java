/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets the schedule of a process follow its code, by ending the repeating reminders that
 * {@code started} has stopped setting.
 * <p>
 * A reminder that {@code started} has renewed (set while it existed) ends at the first
 * start that leaves it out. A reminder that {@code started} has set only once may be
 * meant to outlive that start, so it ends only if a later start sets its message under a
 * new name, or if the handler of its message is gone. The reminders of the very first
 * start outlive their handler too, because a rolling deployment may move a new process to
 * the previous release.
 * <p>
 * One-time reminders and those that a handler has set last are never ended.
 *
 * @param before the reminders with which the instance was created
 * @param after the reminders when {@code started} has returned
 */
public record DeclaredReminders(Reminders before, Reminders after) {

	/**
	 * The entry in the context of a reminder that records how {@code started} has set it.
	 * The entry and its values are a persistence format.
	 */
	private static final String MARK = "processhub.started";

	private static final String AT_FIRST_START = "first";

	private static final String AT_LATER_START = "later";

	private static final String RENEWED = "renewed";

	/**
	 * Mark the reminders that this start has set. A renamed reminder keeps its due time
	 * as if it had kept its name, so that no run is lost.
	 * @param firstStart whether the process is new
	 * @return the marked reminders by name
	 */
	public Map<String, Reminder> marked(boolean firstStart, long now) {
		Map<String, Reminder> marked = new LinkedHashMap<>();
		this.after.byName().forEach((name, reminder) -> {
			Reminder previous = this.before.get(name);
			if (reminder != previous && reminder.isRepeating()) {
				Map<String, String> context = new TreeMap<>(reminder.context());
				context.put(MARK, firstStart ? AT_FIRST_START : (previous != null) ? RENEWED : AT_LATER_START);
				Reminder declared = reminder.withContext(context);
				marked.put(name,
						(previous != null) ? declared
								: omitted().map(Map.Entry::getValue)
									.filter(reminder::hasSameMessage)
									.findFirst()
									.map((former) -> declared.mergeWithExisting(former, now))
									.orElse(declared));
			}
		});
		return marked;
	}

	/**
	 * Return the names of the reminders that the code has stopped setting.
	 * @param hasHandler tests whether the process can handle the message of a reminder
	 */
	public List<String> obsolete(Predicate<Reminder> hasHandler) {
		return omitted().filter((entry) -> isObsolete(entry.getValue(), hasHandler)).map(Map.Entry::getKey).toList();
	}

	/**
	 * Return the reminders that an earlier start has set, and this start has left out.
	 */
	private Stream<Map.Entry<String, Reminder>> omitted() {
		return this.after.byName()
			.entrySet()
			.stream()
			.filter((entry) -> entry.getValue() == this.before.get(entry.getKey())
					&& entry.getValue().context().containsKey(MARK));
	}

	private boolean isObsolete(Reminder omitted, Predicate<Reminder> hasHandler) {
		return switch (omitted.context().get(MARK)) {
			case RENEWED -> true;
			case AT_LATER_START -> isRenamed(omitted) || !hasHandler.test(omitted);
			case AT_FIRST_START -> isRenamed(omitted);
			case null, default -> false;
		};
	}

	private boolean isRenamed(Reminder omitted) {
		return this.after.byName()
			.entrySet()
			.stream()
			.anyMatch((entry) -> this.before.get(entry.getKey()) == null && entry.getValue().isRepeating()
					&& entry.getValue().hasSameMessage(omitted));
	}

}
