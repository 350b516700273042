/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import com.jayway.jsonpath.JsonPath;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.Backlog;
import io.processhub.diagnostics.HubReport;
import io.processhub.diagnostics.MessageStatistics;
import io.processhub.diagnostics.NodeReport;
import io.processhub.diagnostics.ProcessLoad;
import io.processhub.diagnostics.ReportJson;
import io.processhub.engine.messages.MessageNotifier;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * Tests for {@link MessageGroups}, and for the problems that a report derives from its
 * counts.
 */
class MessageGroupsTests {

	private static final String QUEUE = "processhub.task:call:acme";

	private final ManualTime time = new ManualTime();

	private final MessageStatistics statistics = new MessageStatistics(this.time, (figures) -> {
	});

	private final NavigableMap<String, List<MessageInfo>> waiting = new TreeMap<>();

	private final Map<String, ProcessType> types = new HashMap<>();

	private final MessageStore store = mock();

	private MessageGroups groups;

	private long lastId;

	@BeforeEach
	void setUp() {
		given(this.store.listOf(any(), eq(MessageStatus.WAITING), any(), anyLong(), anyInt())).willAnswer((call) -> {
			long after = call.getArgument(3);
			return this.waiting.get(call.<String>getArgument(2))
				.stream()
				.filter((message) -> message.id() > after)
				.limit(call.<Integer>getArgument(4))
				.toList();
		});
		given(this.store.listAfter(any(), eq(MessageStatus.WAITING), any(), anyInt()))
			.willAnswer((call) -> this.waiting.tailMap(call.getArgument(2), false)
				.values()
				.stream()
				.flatMap(List::stream)
				.limit(call.<Integer>getArgument(3))
				.toList());
		MessageTable table = mock();
		given(table.queryForCaller(any())).willAnswer((call) -> CompletableFuture
			.completedStage(call.<BiFunction<MessageStore, String, ?>>getArgument(0).apply(this.store, "test")));
		MessageNotifier notifier = mock(withSettings().stubOnly());
		given(notifier.isStuck("unknown")).willReturn(true);
		declare("call", Duration.ZERO, null);
		declare("hourly", Duration.ofHours(1), null);
		declare("long", Duration.ZERO, Duration.ofMinutes(10));
		this.groups = new MessageGroups(
				new HubContext("test", mock(), this.types, Duration.ZERO, this.time, Runnable::run, new Random(0)),
				table, notifier);
	}

	@Test
	void largeTaskBacklogHidesNeitherOtherTasksNorStuckMessages() {
		add("absent", 7);
		add(QUEUE, 30_000);
		add("processhub.task:call:other", 2000);
		add("processhub.task:calls:", 3);
		add("unknown", 1);
		Map<String, Object> report = report();
		assertThat(task(report, "call")).contains(entry("waiting", 20_000L), entry("capped", List.of("waiting")));
		assertThat(task(report, "calls")).contains(entry("waiting", 3L), entry("capped", List.of()));
		assertThat(JsonPath.<Map<String, Object>>read(report, "$.messages")).contains(entry("waiting", 20_010L),
				entry("stuck", 1L), entry("complete", false));
	}

	@Test
	void largeMessageBacklogDoesNotHideTasks() {
		add("account-1", 30_000);
		add(QUEUE, 3);
		assertThat(task(report(), "call")).contains(entry("waiting", 3L), entry("capped", List.of()));
	}

	@Test
	void hungProviderIsAProblemInTheFirstReport() {
		add(QUEUE, 5);
		this.time.advance(Duration.ofSeconds(61));
		assertThat(problems()).containsExactly("5 tasks are due, but no attempt has ended for at least 60 s.");
		this.waiting.get(QUEUE).remove(0);
		endAttempt();
		assertThat(problems()).isEmpty();
	}

	@Test
	void hungQueueIsAProblemWhileOthersAdvance() {
		add(QUEUE, 5);
		assertThat(problems()).isEmpty();
		this.time.advance(Duration.ofSeconds(61));
		add(QUEUE, 1);
		endAttempt();
		assertThat(problems()).containsExactly("The queue of the key 'acme' has not advanced for at least 60 s.");
		this.waiting.get(QUEUE).remove(1);
		assertThat(problems()).as("after the second task has overtaken the first").isEmpty();
	}

	@Test
	void singleOldTaskIsNotStalledAtFirstBecauseItMayHaveBeenDelayed() {
		add(QUEUE, 1);
		this.time.advance(Duration.ofHours(1));
		assertThat(task(report(), "call")).containsEntry("stalled", false);
		this.time.advance(Duration.ofMinutes(1));
		assertThat(task(report(), "call")).containsEntry("stalled", true);
	}

	@Test
	void rateAndShutdownTimeoutRaiseTheThreshold() {
		add("processhub.task:hourly:", 5);
		add("processhub.task:long:", 5);
		assertThat(problems()).isEmpty();
		this.time.advance(Duration.ofMinutes(9));
		assertThat(problems()).isEmpty();
		this.time.advance(Duration.ofHours(1));
		assertThat(problems()).hasSize(2);
	}

	private void declare(String name, Duration interval, @Nullable Duration shutdownTimeout) {
		TaskType task = new TaskType(name, String.class, HandlerMethod.NONE, (argument, context) -> null, 2, interval,
				String::valueOf);
		this.types.put(task.typeName(), task.queueType(shutdownTimeout));
	}

	private void add(String processId, int count) {
		List<MessageInfo> queue = this.waiting.computeIfAbsent(processId, (id) -> new ArrayList<>());
		for (int i = 0; i < count; i++) {
			queue.add(new MessageInfo(++this.lastId, processId, "Work", null, MessageStatus.WAITING,
					this.time.clock().instant(), null, 0, null, 0));
		}
	}

	private void endAttempt() {
		this.statistics.of("processhub.task:call", "call").handled(this.time.nanoTime(), 1000);
	}

	private Map<String, Object> report() {
		NodeReport node = new NodeReport(this.statistics.window(), 0, 0, 1, 0, 0, Duration.ZERO, 0,
				new ProcessLoad(List.of(), List.of(), List.of()), this.statistics.histories(), List.of(), List.of());
		Backlog backlog = this.groups.count(Duration.ZERO).toCompletableFuture().join();
		return ReportJson
			.of(new HubReport(true, 0, List.of(new HubReport.Node("one", HubReport.Status.UP, node)), backlog));
	}

	private List<String> problems() {
		return JsonPath.read(report(), "$.problems[*].text");
	}

	private static Map<String, Object> task(Map<String, Object> report, String name) {
		return JsonPath.<List<Map<String, Object>>>read(report, "$.tasks[?(@.name == '" + name + "')]").get(0);
	}

}
