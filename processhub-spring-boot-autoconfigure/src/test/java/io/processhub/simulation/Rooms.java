/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessSpec;
import io.processhub.directory.ProcessRecord;

/**
 * Processes that nobody starts or stops: some are there when they are called, sleep soon
 * and remind themselves, others are declared as a set. Users move processes by hand and
 * drain nodes.
 */
final class Rooms {

	/**
	 * The ids of the processes that are there when they are called.
	 */
	static final String PATTERN = "room-*";

	private static final String TAG = "declared";

	private static final int ROOMS = 12;

	private static final long WISH = 1L << 60;

	private static final int DELAY_SHIFT = 40;

	private static final int MAX_DELAY_MILLIS = 16_000;

	private static final long NUMBER_MASK = (1L << DELAY_SHIFT) - 1;

	/**
	 * Far above the messages of the other work.
	 */
	private static final long FIRST_MESSAGE = 1L << 30;

	private final SimulatedCluster cluster;

	private final SimulatedWorld world;

	/**
	 * The reminders that processes have said to have set, by the messages that they
	 * bring.
	 */
	private final Map<Long, Reminder> reminders = new LinkedHashMap<>();

	private final Map<String, Integer> declared = new TreeMap<>();

	private long messages = FIRST_MESSAGE;

	Rooms(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.world = cluster.world();
	}

	/**
	 * Return whether a process is one of these.
	 */
	static boolean isOwn(String id) {
		return id.startsWith("room-") || id.startsWith("feed-");
	}

	/**
	 * Return whether a message asks its process to set a reminder.
	 */
	static boolean isWish(long message) {
		return (message & WISH) != 0;
	}

	static Duration delay(long wish) {
		return Duration.ofMillis((wish & ~WISH) >>> DELAY_SHIFT);
	}

	/**
	 * Return the message that a reminder brings.
	 */
	static Long reminder(long wish) {
		return wish & NUMBER_MASK;
	}

	/**
	 * Do something with these processes in place of another action.
	 * @return whether it was done
	 */
	boolean act(SimulatedMember member, Action action) {
		switch (action.kind()) {
			case CALL -> {
				if (action.second() % 2 == 0) {
					call(member, "room-" + action.second() % ROOMS, action.length());
					return true;
				}
			}
			case START -> {
				if (action.second() % 3 == 0) {
					member.hub().ensure(TAG, feeds(action.second() % 7, action.length()));
					return true;
				}
			}
			case SEND -> {
				if (action.second() % 16 == 0) {
					moveOrDrain(member, action);
					return true;
				}
			}
			default -> {
			}
		}
		return false;
	}

	private void call(SimulatedMember caller, String id, int dice) {
		boolean wish = dice % 3 == 0;
		long delay = this.world.random(Concern.WORKLOAD).nextInt(MAX_DELAY_MILLIS);
		long number = this.messages++;
		long message = wish ? WISH | (delay << DELAY_SHIFT) | number
				: (dice == 1) ? SimulatedTwin.READ | number : number;
		long since = this.world.now();
		caller.hub().call(id, message).whenComplete((answer, failure) -> {
			if (failure == null && caller.isAlive()) {
				this.cluster.ledger().answered().replied(id, message, since, answer);
				if (wish) {
					this.reminders.put(number, new Reminder(id, message, this.world.millis() + delay));
				}
			}
		});
	}

	private static List<ProcessSpec> feeds(int from, int count) {
		List<ProcessSpec> feeds = new ArrayList<>();
		for (int i = from; i < from + count; i++) {
			feeds.add(ProcessSpec.of("feed-" + i, SimulationPlan.TYPE, (from + count) % 3));
		}
		return feeds;
	}

	private void moveOrDrain(SimulatedMember member, Action action) {
		if (action.length() % 4 == 0) {
			this.cluster.note("drain of " + member.name());
			member.hub().drain();
			this.world.at(Duration.ofSeconds(action.length()), () -> {
				if (member.isUp()) {
					member.hub().undrain();
				}
			});
			return;
		}
		List<HubNode> nodes = member.hub().nodes();
		if (!nodes.isEmpty()) {
			member.hub().move("p" + action.length(), nodes.get(action.first() % nodes.size()));
		}
	}

	/**
	 * Declare a last set, which is to be there in the end.
	 */
	void declareForGood() {
		declareForGood(feeds(3, 5));
	}

	private void declareForGood(List<ProcessSpec> feeds) {
		feeds.forEach((feed) -> this.declared.put(feed.id(), (Integer) feed.argument()));
		List<SimulatedMember> up = this.cluster.upMembers();
		if (up.isEmpty()) {
			this.world.at(Duration.ofSeconds(1), () -> declareForGood(feeds));
			return;
		}
		try {
			// As a schedule would: a side that comes back may bring others along
			up.get(0)
				.hub()
				.ensure(TAG, feeds)
				.toCompletionStage()
				.whenComplete((result, failure) -> this.world.at(Duration.ofSeconds(2), () -> declareForGood(feeds)));
		}
		catch (HubPartitionedException ex) {
			this.world.at(Duration.ofSeconds(1), () -> declareForGood(feeds));
		}
		catch (ProcessHubException ex) {
			this.cluster.note("the last set was refused: " + ex);
		}
	}

	/**
	 * Return what is wrong when all is quiet.
	 * @param directory what is recorded
	 */
	@Nullable Violation problem(Map<String, ProcessRecord> directory) {
		if (!this.cluster.plan().hasRooms()) {
			return null;
		}
		Set<String> tagged = new TreeSet<>();
		directory.values()
			.stream()
			.filter((record) -> TAG.equals(record.spec().tag()))
			.forEach((record) -> tagged.add(record.process()));
		if (!tagged.equals(this.declared.keySet())) {
			return new Violation("I2", "declared / there: " + this.declared.keySet() + " / " + tagged);
		}
		Ledger ledger = this.cluster.ledger();
		List<Long> missed = this.reminders.entrySet()
			.stream()
			.filter((reminder) -> reminder.getValue().due() < this.world.millis() - 5000
					&& ledger.answered().isExpected(reminder.getValue().id(), reminder.getValue().wish())
					&& ledger.timesHandled(reminder.getKey()) == 0)
			.map(Map.Entry::getKey)
			.toList();
		return missed.isEmpty() ? null : new Violation("D3", "reminders that never came: " + missed);
	}

	/**
	 * A reminder that a process has said to have set.
	 *
	 * @param id the process id
	 * @param wish the message that asked for it
	 * @param due when it is due
	 */
	private record Reminder(String id, long wish, long due) {
	}

}
