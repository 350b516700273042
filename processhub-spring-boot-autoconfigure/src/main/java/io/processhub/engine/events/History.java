/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.HubEvent;
import io.processhub.HubEvent.Kind;
import io.processhub.HubNode;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.strategy.HubView;

/**
 * Keeps the recent events of processes and nodes. Process events are derived from
 * registry changes, so every node knows the events of the whole cluster.
 */
public final class History {

	/**
	 * The time window within which changes of the same kind are grouped into one event.
	 */
	private static final long GROUPING_WINDOW_NANOS = 1_000_000_000;

	private static final int MAX_EVENTS = 1_000;

	/**
	 * The maximum total number of process ids in all retained events.
	 */
	private static final int MAX_IDS = 100_000;

	private static final int MAX_GONE = 100;

	private final HubContext context;

	private final Nodes nodes;

	/**
	 * The retained events, oldest first.
	 */
	private final Deque<Event> events = new ArrayDeque<>();

	/**
	 * The most recently departed nodes, by node id.
	 */
	private final Map<String, DepartedNode> gone = new LinkedHashMap<>();

	private int ids;

	public History(HubContext context, Nodes nodes) {
		this.context = context;
		this.nodes = nodes;
	}

	public void joined(HubNode node) {
		add(Kind.NODE_JOINED, node.id(), null, null);
	}

	/**
	 * Record the departure of a node.
	 * @param lost whether the node was lost rather than shut down in an orderly way
	 */
	synchronized void gone(HubNode node, boolean lost) {
		this.gone.put(node.id(), new DepartedNode(node, lost));
		if (this.gone.size() > MAX_GONE) {
			this.gone.remove(this.gone.keySet().iterator().next());
		}
		add(lost ? Kind.NODE_LOST : Kind.NODE_LEFT, node.id(), null, null);
		if (lost) {
			// Reclassify recent moves from the lost node as takeovers. Other nodes may
			// have detected the loss first and taken its processes over. This node still
			// considered it alive then, and recorded those moves as rebalancing
			long now = this.context.now();
			Iterator<Event> latest = this.events.descendingIterator();
			while (latest.hasNext()) {
				Event event = latest.next();
				if (now - event.at > GROUPING_WINDOW_NANOS) {
					break;
				}
				if (event.kind == Kind.REBALANCED && node.id().equals(event.from)) {
					event.kind = Kind.TAKEN_OVER;
				}
			}
		}
	}

	/**
	 * Record the event that a registry change represents, if any.
	 * @param before the previous record of the instance, or {@code null} if it is new
	 * @param now the new record, or {@code null} if the instance was removed
	 */
	public void registryChanged(@Nullable ProcessRecord before, @Nullable ProcessRecord now) {
		if (before == null || now == null || before.incarnation() != now.incarnation()) {
			return;
		}
		if (!before.node().equals(now.node())) {
			add(move(before.node()), now.node(), before.node(), now.process());
		}
		else if (now.state() == ProcessState.FAILED && before.state() != ProcessState.FAILED) {
			add(Kind.FAILED, now.node(), null, now.process());
		}
		else if (now.restarts() > before.restarts()) {
			add(Kind.RESTARTED, now.node(), null, now.process());
		}
	}

	/**
	 * Record that processes have started without their previous state, which was lost
	 * with their node.
	 */
	public synchronized void startedWithoutState(Collection<String> processes) {
		for (String process : processes) {
			Iterator<Event> latest = this.events.descendingIterator();
			while (latest.hasNext()) {
				Event event = latest.next();
				if (event.from != null && event.processes.contains(process)) {
					event.withoutState.add(process);
					break;
				}
			}
		}
	}

	/**
	 * Return the kind of event for processes that move away from a node.
	 */
	private synchronized Kind move(String from) {
		HubView view = this.nodes.cluster().view();
		if (isAmong(view.targets(), from)) {
			return Kind.REBALANCED;
		}
		DepartedNode gone = this.gone.get(from);
		// The move is an orderly handover if the source node is still a member or has
		// shut down normally. Membership takes precedence over a recorded loss, because a
		// lost node may have rejoined
		boolean inOrder = isAmong(view.nodes(), from) || (gone != null && !gone.lost);
		return inOrder ? Kind.HANDED_OVER : Kind.TAKEN_OVER;
	}

	private static boolean isAmong(List<HubNode> nodes, String id) {
		for (HubNode node : nodes) {
			if (node.id().equals(id)) {
				return true;
			}
		}
		return false;
	}

	private synchronized void add(Kind kind, String node, @Nullable String from, @Nullable String process) {
		long now = this.context.now();
		Event event = null;
		if (process != null) {
			Iterator<Event> latest = this.events.descendingIterator();
			while (event == null && latest.hasNext()) {
				Event candidate = latest.next();
				if (now - candidate.at > GROUPING_WINDOW_NANOS) {
					break;
				}
				event = candidate.isLike(kind, node, from) ? candidate : null;
			}
		}
		if (event == null) {
			event = new Event(now, kind, node, from);
			this.events.add(event);
		}
		if (process != null && event.add(process)) {
			this.ids++;
		}
		while (this.events.size() > MAX_EVENTS || (this.ids > MAX_IDS && this.events.size() > 1)) {
			this.ids -= this.events.remove().processes.size();
		}
	}

	/**
	 * Return the recent events of the hub, newest first.
	 * @param now the current wall-clock time
	 */
	public synchronized List<HubEvent> all(Instant now) {
		return select(now, (event) -> true, null);
	}

	/**
	 * Return the recent events of a process, newest first. The returned events list only
	 * that process.
	 * @param now the current wall-clock time
	 */
	public synchronized List<HubEvent> of(String process, Instant now) {
		return select(now, (event) -> event.processes.contains(process), List.of(process));
	}

	private List<HubEvent> select(Instant now, Predicate<Event> wanted, @Nullable List<String> processes) {
		long nanos = this.context.now();
		List<HubEvent> selected = new ArrayList<>();
		Iterator<Event> latest = this.events.descendingIterator();
		while (latest.hasNext()) {
			Event event = latest.next();
			if (wanted.test(event)) {
				int withoutState = (processes != null) ? Collections.frequency(event.withoutState, processes.get(0))
						: event.withoutState.size();
				selected.add(new HubEvent(event.time(now, nanos), event.kind, node(event.node),
						(event.from != null) ? node(event.from) : null, (processes != null) ? processes : event.ids(),
						withoutState));
			}
		}
		return selected;
	}

	/**
	 * Return a node that is present or has recently departed.
	 * @return the node, or {@code null} if this node does not know its name
	 */
	synchronized @Nullable HubNode findNode(String id) {
		DepartedNode gone = this.gone.get(id);
		return (gone != null) ? gone.node : this.nodes.cluster().nodesById().get(id);
	}

	private HubNode node(String id) {
		DepartedNode gone = this.gone.get(id);
		return (gone != null) ? gone.node : this.nodes.node(id);
	}

	/**
	 * A node that has departed, and whether it was lost.
	 */
	private record DepartedNode(HubNode node, boolean lost) {
	}

	/**
	 * An event of a node, or of a group of processes at about the same time.
	 */
	private static final class Event {

		private final long at;

		private final String node;

		private final @Nullable String from;

		private final Set<String> processes = new LinkedHashSet<>();

		private final Set<String> withoutState = new HashSet<>();

		/**
		 * A cached copy of the process ids, discarded when a process is added. It avoids
		 * copying for a dashboard that polls twice a second.
		 */
		private @Nullable List<String> ids;

		private Kind kind;

		/**
		 * The wall-clock time of the event, calculated on first access.
		 */
		private @Nullable Instant time;

		private Event(long at, Kind kind, String node, @Nullable String from) {
			this.at = at;
			this.kind = kind;
			this.node = node;
			this.from = from;
		}

		private boolean add(String process) {
			this.ids = null;
			return this.processes.add(process);
		}

		private List<String> ids() {
			List<String> known = this.ids;
			if (known == null) {
				known = List.copyOf(this.processes);
				this.ids = known;
			}
			return known;
		}

		private Instant time(Instant now, long nanos) {
			Instant known = this.time;
			if (known == null) {
				known = now.minusNanos(nanos - this.at);
				this.time = known;
			}
			return known;
		}

		private boolean isLike(Kind kind, String node, @Nullable String from) {
			return this.kind == kind && this.node.equals(node)
					&& ((from == null) ? this.from == null : from.equals(this.from));
		}

	}

}
