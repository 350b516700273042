/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonWriter;
import org.springframework.boot.json.WritableJson;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.StateInfo;
import io.processhub.StateProblems;
import io.processhub.core.ProcessHubs;

/**
 * Writes the JSON that is sent to the dashboard page.
 */
final class DashboardJson {

	private static final int MAX_NAMES = 500;

	private static final int MAX_MATCHES = 12;

	private static final JsonWriter<List<String>> LIST = JsonWriter.standard();

	private static final JsonWriter<EventSummary> EVENT = JsonWriter.of((members) -> {
		members.add("time", EventSummary::time).as(Instant::toEpochMilli);
		members.add("kind", EventSummary::kind).as(Enum::name);
		members.add("node", EventSummary::node).as(HubNode::name);
		members.add("nodeId", EventSummary::node).as(HubNode::id);
		members.add("from", EventSummary::from).whenNotNull().as(HubNode::name);
		members.add("fromId", EventSummary::from).whenNotNull().as(HubNode::id);
		members.add("count", EventSummary::count);
		members.add("process", EventSummary::process).whenNotNull();
		members.add("withoutState", EventSummary::withoutState).when((count) -> count > 0);
	});

	private static final JsonWriter<ProcessInstance> INSTANCE = JsonWriter.of((members) -> {
		members.add("node", ProcessInstance::node).as(HubNode::name);
		members.add("nodeId", ProcessInstance::node).as(HubNode::id);
		members.add("role", ProcessInstance::role).as(Enum::name);
		members.add("state", ProcessInstance::state).as(Enum::name);
		// Write a string, because the value exceeds the precision of a JavaScript number
		members.add("epoch", ProcessInstance::epoch).as(String::valueOf);
		members.add("restarts", ProcessInstance::restarts);
	});

	private static final JsonWriter<StateInfo> SAVED = JsonWriter.of((members) -> {
		members.add("saves", StateInfo::saves);
		members.add("size", StateInfo::size);
		// Truncate to whole seconds. The time is computed from the age of the state, so
		// its milliseconds differ in every response, and the page would treat that as a
		// change.
		members.add("time", StateInfo::age).as((age) -> Instant.now().minus(age).getEpochSecond() * 1000);
	});

	private static final JsonWriter<StateProblems> STATE_PROBLEMS = JsonWriter.of((members) -> {
		members.add("count", StateProblems::count);
		members.add("reasons", StateProblems::reasons);
	});

	private static final JsonWriter<ProcessDetails> PROCESS = JsonWriter.of((members) -> {
		members.add("id", ProcessDetails::process).as(ProcessInfo::id);
		members.add("type", ProcessDetails::process).as(ProcessInfo::type);
		members.add("tag", ProcessDetails::process).as(ProcessInfo::tag).whenNotNull();
		members.add("metadata", ProcessDetails::process).as((process) -> new TreeMap<>(process.metadata()));
		members.add("restart", ProcessDetails::process).as((process) -> process.restart().name());
		members.add("shutdownTimeout", ProcessDetails::process).as((process) -> process.shutdownTimeout().toMillis());
		members.add("argumentType", ProcessDetails::argumentType).whenNotNull();
		members.add("saved", ProcessDetails::saved).whenNotNull().as(SAVED::write);
		members.add("instances", ProcessDetails::process).as((process) -> all(INSTANCE, process.instances()));
		members.add("history", ProcessDetails::history).as((history) -> all(EVENT, history));
	});

	private DashboardJson() {
	}

	/**
	 * Write a snapshot of a hub. The cells (process instances) of a node and the list of
	 * events are omitted if they have not changed since the previous snapshot.
	 * @param known the snapshot that the page already has, or {@code null} to write
	 * everything
	 */
	static String write(DashboardHubSnapshot snapshot, @Nullable DashboardHubSnapshot known) {
		JsonWriter<DashboardNodeSnapshot> node = JsonWriter.of((members) -> {
			members.add("id", DashboardNodeSnapshot::node).as(HubNode::id);
			members.add("name", DashboardNodeSnapshot::node).as(HubNode::name);
			members.add("present", DashboardNodeSnapshot::present);
			members.add("drained", DashboardNodeSnapshot::drained).when(Boolean::booleanValue);
			members.add("restarts", DashboardNodeSnapshot::restarts);
			members.add("cells")
				.when((each) -> known == null || each.changed())
				.as((each) -> each.text(snapshot.takenAt()));
		});
		return JsonWriter.<DashboardHubSnapshot>of((members) -> {
			members.add("time", System.currentTimeMillis());
			members.add("local", DashboardHubSnapshot::local).whenNotNull().as(HubNode::id);
			members.add("partitioned", DashboardHubSnapshot::partitioned);
			members.add("stateProblems", DashboardHubSnapshot::problems)
				.when((problems) -> problems.count() > 0)
				.as(STATE_PROBLEMS::write);
			members.add("nodes", (each) -> all(node, each.nodes().values()));
			members.add("events", DashboardHubSnapshot::events)
				.when((events) -> known == null || snapshot.hasNewEvents(known))
				.as((events) -> all(EVENT, events));
		}).writeToString(snapshot);
	}

	static String write(ProcessDetails process) {
		return PROCESS.writeToString(process);
	}

	/**
	 * Write the list of hubs and the features that are enabled.
	 * @param actionsEnabled whether the page may run actions
	 * @param states whether the page may show stored state
	 */
	static String write(ProcessHubs hubs, boolean actionsEnabled, boolean states) {
		return JsonWriter.<ProcessHubs>of((members) -> {
			members.add("primary", hubs.primary().hubId());
			members.add("hubs", ProcessHubs::ids);
			members.add("open", actionsEnabled).when(Boolean::booleanValue);
			members.add("states", states).when(Boolean::booleanValue);
		}).writeToString(hubs);
	}

	/**
	 * Write the process ids of up to {@link #MAX_NAMES} consecutive cells in the grid of
	 * a node. Each cell is one process instance.
	 * @param from the index of the first cell
	 */
	static String writeNames(DashboardNodeSnapshot node, int from) {
		return LIST.writeToString(node.cells().stream().skip(from).limit(MAX_NAMES).map(DrawnInstance::id).toList());
	}

	/**
	 * Write the position of a process in each node's grid of cells, which is sorted by
	 * process id. For a node that does not host the process, this is the index at which
	 * its cell would be inserted.
	 */
	static String writePlaces(DashboardHubSnapshot snapshot, String id) {
		Map<String, Integer> places = new LinkedHashMap<>();
		snapshot.nodes().forEach((node, cells) -> places.put(node, cells.indexOf(id, DrawnInstance.ORDER)));
		return JsonWriter.<Map<String, Integer>>standard().writeToString(places);
	}

	/**
	 * Write the result of a search by id prefix: the number of matching processes, the
	 * first few of their ids, and the range of matching cells in the grid of each node.
	 */
	static String writeMatches(DashboardHubSnapshot snapshot, String prefix) {
		SortedMap<String, String> first = new TreeMap<>(DrawnInstance.ORDER);
		Map<String, List<Integer>> cells = new LinkedHashMap<>();
		snapshot.nodes().forEach((id, node) -> {
			List<DrawnInstance> matches = node.startingWith(prefix);
			// Take at most MAX_MATCHES ids from each node. The lists are sorted, so later
			// ids cannot be among the first MAX_MATCHES overall.
			matches.stream()
				.limit(MAX_MATCHES)
				.forEach((cell) -> first.merge(cell.id(), node.node().name(), "%s, %s"::formatted));
			cells.put(id, List.of(node.indexOf(prefix, String.CASE_INSENSITIVE_ORDER), matches.size()));
		});
		long count = snapshot.nodes()
			.values()
			.stream()
			.flatMap((node) -> node.startingWith(prefix).stream())
			.filter(DrawnInstance::first)
			.count();
		return JsonWriter.<Map<String, String>>of((members) -> {
			members.add("count", count);
			members.add("first",
					(all) -> all.entrySet()
						.stream()
						.limit(MAX_MATCHES)
						.map((match) -> List.of(match.getKey(), match.getValue()))
						.toList());
			members.add("cells", cells);
		}).writeToString(first);
	}

	private static <T> Collection<WritableJson> all(JsonWriter<T> writer, Collection<T> values) {
		return values.stream().map(writer::write).toList();
	}

}
