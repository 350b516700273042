/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.store.ProcessStore;
import io.processhub.test.AutoConfigureTestProcessHub;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * What the endpoint and the probes answer, whatever web server there is.
 */
@SpringBootTest(classes = EndpointWebContract.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "management.endpoints.web.exposure.include=*",
				"management.endpoint.processhub.access=unrestricted", "management.endpoint.health.show-details=always",
				"processhub.node-name=node-1", "processhub.show-states=true",
				"processhub.messages.retry.max-attempts=1", "processhub.hubs.orders.primary=true",
				"processhub.hubs.guarded.partition-tolerance.strategy=static-quorum",
				"processhub.hubs.guarded.partition-tolerance.quorum-size=2" })
@AutoConfigureTestProcessHub
abstract class EndpointWebContract {

	private static final String PROCESSES = "/processhub/orders/processes";

	private final HttpClient client = HttpClient.newHttpClient();

	@Value("${local.management.port:${local.server.port}}")
	private int port;

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Test
	void overviewNamesTheHubs() {
		start("a", "b");
		String overview = get("/processhub", 200);
		assertThat(JsonPath.<Map<String, Object>>read(overview, "$.hubs.orders")).containsEntry("node", "node-1")
			.containsEntry("processes", 2)
			.containsEntry("partitioned", false);
		assertThat(JsonPath.<Boolean>read(overview, "$.hubs.guarded.partitioned")).isTrue();
	}

	@Test
	void hubHasItsNodesAndWhatHappened() {
		start("a", "b", "c", "d", "e", "f");
		TestHubNode second = this.tester.startNode("node-2");
		second.kill();
		String described = get("/processhub/orders", 200);
		assertThat(JsonPath.<List<String>>read(described, "$.nodes[*].name")).containsExactly("node-1");
		assertThat(JsonPath.<List<String>>read(described, "$.types")).containsExactly("counter", "plain",
				"processhub.task:mail", "text", "wallet");
		assertThat(JsonPath.<String>read(described, "$.strategies.distribution")).isEqualTo("consistent-hashing");
		assertThat(JsonPath.<List<String>>read(described, "$.events[*].kind")).contains("NODE_LOST", "TAKEN_OVER",
				"REBALANCED", "NODE_JOINED");
	}

	@Test
	void processSaysWhereItIsAndWhyItMoved() {
		String[] ids = IntStream.range(0, 20).mapToObj((i) -> "p" + i).toArray(String[]::new);
		start(ids);
		TestHubNode second = this.tester.startNode("node-2");
		String moved = Arrays.stream(ids)
			.filter((id) -> this.hub.lookup(id).orElseThrow().node().name().equals("node-2"))
			.findFirst()
			.orElseThrow();
		assertThat(JsonPath.<List<String>>read(get(PROCESSES + "/" + moved, 200), "$.instances[*].node.name"))
			.containsExactly("node-2");
		second.kill();
		String described = get(PROCESSES + "/" + moved, 200);
		assertThat(JsonPath.<String>read(described, "$.instances[0].node.name")).isEqualTo("node-1");
		assertThat(JsonPath.<List<String>>read(described, "$.history[*].reason")).containsExactly(
				"Taken over by node-1, because node-2 was lost",
				"Moved from node-1 to node-2, because a node had joined or a rebalance was requested");
	}

	@Test
	void processesArePagedAndFiltered() {
		this.hub
			.start(IntStream.range(0, 250)
				.mapToObj((i) -> ProcessSpec.of("p%03d".formatted(i), (i < 10) ? "counter" : "plain")
					.withTag((i % 2 == 0) ? "even" : "odd"))
				.toList(), StartOptions.defaults())
			.join();
		String first = get(PROCESSES, 200);
		assertThat(JsonPath.<Integer>read(first, "$.total")).isEqualTo(250);
		assertThat(JsonPath.<List<String>>read(first, "$.processes[*].id")).hasSize(100).startsWith("p000", "p001");
		assertThat(ids("?page=2")).hasSize(50).startsWith("p200").endsWith("p249");
		assertThat(ids("?page=3")).isEmpty();
		assertThat(ids("?size=2&page=1")).containsExactly("p002", "p003");
		assertThat(ids("?prefix=p01&tag=odd&state=running&node=node-1")).containsExactly("p011", "p013", "p015", "p017",
				"p019");
		assertThat(ids("?type=counter&tag=even")).containsExactly("p000", "p002", "p004", "p006", "p008");
		assertThat(ids("?state=failed")).isEmpty();
		assertThat(reason(get(PROCESSES + "?size=1001", 400))).isEqualTo("'size' must be from 1 to 1000");
		assertThat(reason(get(PROCESSES + "?page=-1", 400))).isEqualTo("'page' must not be negative");
		assertThat(reason(get(PROCESSES + "?state=lost", 400)))
			.isEqualTo("The value 'lost' of 'state' is not valid. Use 'running', 'failed' or 'waiting'");
		assertThat(reason(get(PROCESSES + "?size=many", 400)))
			.isEqualTo("The value 'many' of 'size' is not valid. Use a whole number");
		assertThat(reason(get(PROCESSES + "?stat=failed", 400))).startsWith("There is no parameter 'stat' here.")
			.contains("'state'");
	}

	private List<String> ids(String query) {
		return JsonPath.read(get(PROCESSES + query, 200), "$.processes[*].id");
	}

	@Test
	void stateThatCannotBeHandedOverIsShownAndFailsADrain() {
		TestHubNode second = this.tester.startNode("node-2");
		this.hub.start(ProcessSpec.of("stuck", "plain")).join();
		this.hub.move("stuck", this.hub.localNode()).join();
		this.hub.call("stuck", "break").join();
		assertThat(reason(post("/processhub/orders/drain", "{}", 503))).contains("'stuck'", "Told to break");
		String problems = get("/processhub/orders/state-problems", 200);
		assertThat(JsonPath.<Map<String, Object>>read(problems, "$")).containsEntry("node", "node-1")
			.containsEntry("unserializable", 1)
			.containsEntry("unreadable", 0);
		assertThat(JsonPath.<String>read(problems, "$.reasons.stuck")).contains("Told to break");
		String health = get("/health/processHub/orders", 200);
		assertThat(JsonPath.<Integer>read(health, "$.details.stateProblems.unserializable")).isOne();
		this.hub.stop("stuck").join();
		second.stop();
	}

	@Test
	void nodesAreCounted() {
		start("a", "b", "c");
		assertThat(JsonPath.<List<Map<String, Object>>>read(get("/processhub/orders/nodes", 200), "$.nodes"))
			.singleElement()
			.satisfies((node) -> assertThat(node).containsEntry("name", "node-1").containsEntry("processes", 3));
	}

	@Test
	void whatIsNotThereIsNotFound() {
		assertThat(reason(get("/processhub/none", 404)))
			.isEqualTo("There is no hub 'none' in this application. Its hubs are [orders, guarded]");
		assertThat(reason(get("/processhub/none/nodes", 404))).startsWith("There is no hub 'none'");
		assertThat(reason(get("/processhub/orders/nothing", 404))).isEqualTo(
				"A hub has 'nodes', 'processes', 'stored', 'messages', 'dead-letters', 'bulk-operation', 'failed-reminders', 'requests', 'inspect', 'journal', 'tasks', 'diagnostics' and 'state-problems', but no 'nothing'");
		assertThat(reason(get(PROCESSES + "/nobody", 404))).isEqualTo("There is no process 'nobody' in hub 'orders'");
		assertThat(reason(exchange("DELETE", PROCESSES + "/nobody", null, 404))).contains("'nobody'");
		assertThat(reason(exchange("POST", "/processhub/orders/nothing", null, 404))).contains("'rebalance'");
	}

	@Test
	void processesAreMovedAndNodesDrained() {
		start("a", "b", "c", "d");
		this.tester.startNode("node-2");
		post("/processhub/orders/move", "{\"id\": \"a\", \"node\": \"node-2\"}", 204);
		post("/processhub/orders/move", "{\"id\": \"b\", \"node\": \"node-2\"}", 204);
		assertThat(ids("?node=node-2")).contains("a", "b");
		post("/processhub/orders/drain", "{\"node\": \"node-2\"}", 204);
		assertThat(ids("?node=node-2")).isEmpty();
		assertThat(takesProcesses()).containsExactly(true, false);
		post("/processhub/orders/undrain", "{\"node\": \"node-2\"}", 204);
		assertThat(takesProcesses()).containsExactly(true, true);
		exchange("POST", "/processhub/orders/drain", null, 204);
		assertThat(ids("?node=node-1")).isEmpty();
		exchange("POST", "/processhub/orders/undrain", null, 204);
		assertThat(reason(post("/processhub/orders/drain", "{\"node\": \"nowhere\"}", 400))).contains("'nowhere'",
				"node-1");
		assertThat(reason(post("/processhub/orders/drain", "{\"id\": \"a\"}", 400))).contains("Only 'move'");
		assertThat(reason(post("/processhub/orders/drain", "{\"deadline\": \"soon\"}", 400))).contains("'deadline'",
				"such as 500ms, 10s");
		assertThat(reason(post("/processhub/orders/drain", "{\"deadline\": 30}", 400))).contains("'deadline'",
				"'30' has no unit");
		assertThat(reason(post("/processhub/orders/drain", "{\"deadline\": \"5M\"}", 400)))
			.contains("Write 5m for minutes");
		assertThat(reason(post("/processhub/orders/drain", "{\"deadline\": \"-1s\"}", 400))).contains("negative");
		assertThat(reason(post("/processhub/orders/undrain", "{\"deadline\": \"1s\"}", 400))).contains("Only 'drain'");
		post("/processhub/orders/drain", "{\"deadline\": \" 20s \"}", 204);
		assertThat(takesProcesses()).containsExactly(false, true);
		assertThat(reason(exchange("POST", "/processhub/orders/drain?node=node-2", null, 400)))
			.contains("application/json");
		assertThat(reason(post("/processhub/orders/rebalance", "{\"node\": \"node-2\"}", 400))).contains("all nodes");
		assertThat(reason(post("/processhub/orders/move", "{\"id\": \"a\"}", 400))).contains("'node'");
		assertThat(reason(post("/processhub/orders/move", "{\"id\": \"x\", \"node\": \"node-2\"}", 404)))
			.contains("'x'");
		assertThat(reason(post("/processhub/orders/move", "{\"id\": \"a\", \"node\": \"nowhere\"}", 503)))
			.contains("'nowhere'");
	}

	@Test
	void processIsReset() {
		start("a");
		post("/processhub/orders/reset", "{\"id\": \"a\"}", 204);
		assertThat(ids("")).containsExactly("a");
		assertThat(reason(post("/processhub/orders/reset", "{\"id\": \"x\"}", 404))).contains("x");
		assertThat(reason(post("/processhub/orders/reset", "{\"id\": \"a\", \"node\": \"node-2\"}", 400)))
			.contains("'id'");
	}

	@Test
	void taskIsPausedCancelledAndResumed() {
		post("/processhub/orders/pause-task", "{\"id\": \"mail\"}", 204);
		this.hub.submit("secret").join();
		String tasks = get("/processhub/orders/tasks/mail", 200);
		assertThat(tasks).contains("\"paused\":true").doesNotContain("secret");
		String id = JsonPath.read(tasks, "$.tasks[0].queued[0].id");
		post("/processhub/orders/drop-message", "{\"id\": \"" + id + "\"}", 204);
		post("/processhub/orders/resume-task", "{\"id\": \"mail\"}", 204);
		assertThat(get("/processhub/orders/tasks", 200)).contains("\"paused\":false");
		assertThat(reason(post("/processhub/orders/pause-task", "{\"id\": \"fax\"}", 400))).contains("[mail]");
		assertThat(reason(post("/processhub/orders/pause-task", "{}", 400))).contains("the name of the task");
	}

	private List<Boolean> takesProcesses() {
		return JsonPath.read(get("/processhub/orders/nodes", 200), "$.nodes[*].takesProcesses");
	}

	@Test
	void withoutAnIdNothingIsStartedOrStopped() {
		start("a", "b");
		exchange("DELETE", PROCESSES, null, 400);
		exchange("DELETE", "/processhub/orders", null, 404);
		assertThat(reason(post(PROCESSES + "/", "{\"type\": \"plain\"}", 400))).contains("must not be empty");
		assertThat(this.hub.size()).isEqualTo(2);
	}

	@Test
	void processIsStartedAndStopped() {
		String started = post(PROCESSES + "/c1", """
				{"type": "counter", "tag": "blue", "metadata": "owner=ann, password=hush",
				 "argument": "{\\"firstValue\\": 7, \\"names\\": {\\"a.b\\": \\"c\\"}}"}""", 201);
		assertThat(JsonPath.<String>read(started, "$.tag")).isEqualTo("blue");
		assertThat(JsonPath.<Map<String, String>>read(started, "$.metadata"))
			.isEqualTo(Map.of("owner", "ann", "password", "******"));
		assertThat(started).doesNotContain("firstValue", "hush");
		assertThat(this.hub.<Settings>call("c1", "settings").join()).isEqualTo(new Settings(7, Map.of("a.b", "c")));
		assertThat(reason(post(PROCESSES + "/c1", "{\"type\": \"counter\"}", 409))).contains("c1");
		exchange("DELETE", PROCESSES + "/c1", null, 204);
		assertThat(this.hub.contains("c1")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void deletionIsRefusedIfATrailingSlashMakesItAmbiguous(boolean passivated, @Autowired ManualTime time) {
		this.hub.call("wallet-a/", "1").join();
		time.advance(Duration.ofSeconds(passivated ? 100 : 0));
		assertThat(this.hub.contains("wallet-a/")).isNotEqualTo(passivated);
		this.hub.call("wallet-a", "1").join();
		assertThat(reason(exchange("DELETE", PROCESSES + "/wallet-a/", null, 400))).contains("?id=");
		exchange("DELETE", PROCESSES + "?id=wallet-a%2F", null, 204);
		assertThat(this.hub.contains("wallet-a")).isTrue();
		exchange("DELETE", PROCESSES + "/wallet-a/", null, 204);
		assertThat(this.hub.contains("wallet-a")).isFalse();
	}

	@Test
	void startThatIsNotValidSaysWhy() {
		assertThat(reason(post(PROCESSES + "/x", "{}", 400))).contains("'type'", "counter", "plain");
		assertThat(reason(post(PROCESSES + "/x", "{\"type\": \"nonsense\"}", 400))).contains("nonsense", "counter");
		assertThat(reason(post(PROCESSES + "/x", "{\"type\": \"plain\", \"metadata\": \"x\"}", 400)))
			.startsWith("Write 'metadata' as key=value, not as 'x'.");
		assertThat(reason(post(PROCESSES + "/x",
				"{\"type\": \"counter\", \"argument\": \"{\\\"firstValue\\\": \\\"x\\\"}\"}", 400)))
			.contains("'argument'", "Settings", "The value 'x' of the property 'argument.first-value' is not valid",
					"Use a whole number.")
			.doesNotContain("Origin");
		assertThat(reason(post(PROCESSES + "/x", "{\"type\": \"counter\", \"argument\": \"{oops\"}", 400)))
			.contains("'argument'");
		assertThat(reason(post(PROCESSES + "/x", "{\"type\": \"counter\", \"argument\": \"{\\\"other\\\": 1}\"}", 400)))
			.contains("argument.other");
		assertThat(this.hub.contains("x")).isFalse();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', value = { """
			{"type": "plain", "argumnet": "x", "restart": "TEMPORARY"} | 'argumnet', 'restart' | 'argument'""", """
			{"type": "plain", "id": "other"} | 'other' | 'x'""", """
			[null] | body | object""", """
			{"type": "plain" | body | object""", """
			plain | body | object""", """
			{"type": "plain", "metadata": "formula=a,b"} | 'metadata' | 'b'""", """
			{"type": "plain", "metadata": {"zone": {"name": "south"}}} | 'metadata' | 'zone'""", """
			{"type": "plain", "metadata": {"zone": null}} | 'metadata' | 'zone'""" })
	void fieldThatIsNotUnderstoodIsNamed(String body, String named, String more) {
		assertThat(reason(post(PROCESSES + "/x", body, 400))).contains(named, more);
		assertThat(this.hub.contains("x")).isFalse();
	}

	@Test
	void processIsDescribedWithObjectsAndLists() {
		String started = post(PROCESSES + "/c1", """
				{"type": "counter", "metadata": {"formula": "a,b=c", "k=ey": "x", "size": 3},
				 "argument": {"firstValue": 7, "names": {"a.b": "c"}}}""", 201);
		assertThat(JsonPath.<Map<String, String>>read(started, "$.metadata"))
			.isEqualTo(Map.of("formula", "a,b=c", "k=ey", "x", "size", "3"));
		assertThat(this.hub.<Settings>call("c1", "settings").join()).isEqualTo(new Settings(7, Map.of("a.b", "c")));
		post(PROCESSES + "/t1", "{\"type\": \"text\", \"argument\": \"\"}", 201);
		assertThat(this.hub.<String>call("t1", "argument").join()).isEmpty();
		String listed = post(PROCESSES + "/c2", "{\"type\": \"plain\", \"metadata\": [\"formula=a,b=c\"]}", 201);
		assertThat(JsonPath.<Map<String, String>>read(listed, "$.metadata")).isEqualTo(Map.of("formula", "a,b=c"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "x ", " x", "x\n", "\u00a0x" })
	void idThatLooksLikeAnotherIsRefused(String id) {
		assertThat(reason(post(PROCESSES + "/?id=" + encode(id), "{\"type\": \"plain\"}", 400))).contains("blank");
		assertThat(this.hub.size()).isZero();
	}

	@Test
	void hubWithoutQuorumIsNotAvailable() {
		assertThat(reason(post("/processhub/guarded/processes/x", "{\"type\": \"guard\"}", 503))).contains("quorum");
		assertThat(reason(exchange("POST", "/processhub/guarded/rebalance", null, 503))).contains("quorum");
	}

	@Test
	void hubIsToldToRebalanceAndToForgetItsQuorum() {
		exchange("POST", "/processhub/orders/rebalance", null, 204);
		exchange("POST", "/processhub/orders/reset-quorum", null, 204);
		assertThat(reason(post("/processhub/orders/rebalance", "{\"dryRun\": true}", 400))).contains("'dryRun'");
		assertThat(reason(post(PROCESSES, "{\"type\": \"plain\"}", 404))).contains("'processes/<id>'");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "a b", "a/b/c", "\u00e4\u20ac\ud83d\ude00", "100%", "%41", "a+b", "x?y#z&q=1", "a,b", "a:b@c" })
	void idStandsInThePath(String id) {
		String path = PROCESSES + "/"
				+ Arrays.stream(id.split("/")).map(EndpointWebContract::encode).collect(Collectors.joining("/"));
		check(id, path, path);
	}

	@ParameterizedTest
	@ValueSource(strings = { "a b", "//a//", "..", "a\\b", "a;b=c", "%2F", "a,b", "nodes", "a\tb\nc" })
	void idThatDoesNotFitIntoAPathIsAParameter(String id) {
		check(id, PROCESSES + "?id=" + encode(id), PROCESSES + "/?id=" + encode(id));
	}

	private void check(String id, String path, String writePath) {
		assertThat(JsonPath.<String>read(post(writePath, "{\"type\": \"plain\"}", 201), "$.id")).isEqualTo(id);
		assertThat(this.hub.contains(id)).isTrue();
		assertThat(JsonPath.<String>read(get(path, 200), "$.id")).isEqualTo(id);
		exchange("DELETE", path, null, 204);
		assertThat(this.hub.contains(id)).isFalse();
	}

	@Test
	void readinessFollowsTheQuorum() {
		assertThat(JsonPath.<String>read(get("/health/readiness", 503), "$.status")).isEqualTo("DOWN");
		get("/health/liveness", 200);
		assertThat(JsonPath.<Map<String, Object>>read(get("/health/processHub/guarded", 503), "$.details"))
			.containsEntry("nodes", 1)
			.containsEntry("requiredNodes", 2);
		TestHubNode second = this.tester.startNode("guarded", "node-2");
		get("/health/readiness", 200);
		second.kill();
		get("/health/readiness", 503);
		get("/health/liveness", 200);
	}

	@Test
	void failedMessageIsListedAndRepeated() {
		this.hub.send("wallet-1", "-5", SendOptions.durable().key("rent")).join();
		String failed = await().until(() -> get("/processhub/orders/messages", 200),
				(page) -> page.contains("Overdrawn"));
		Map<String, Object> message = JsonPath.read(failed, "$.messages[0]");
		assertThat(message).containsOnlyKeys("id", "processId", "name", "key", "status", "sentAt", "attempts", "error",
				"reason");
		this.hub.call("wallet-1", "7.000000000000000000010").join();
		String body = "{\"id\": " + message.get("id") + "}";
		post("/processhub/orders/repeat-message", body, 204);
		await().untilAsserted(() -> assertThat(get("/processhub/orders/stored/wallet-1", 200))
			.isEqualTo("{\"balance\":2.000000000000000000010}"));
		assertThat(reason(post("/processhub/orders/repeat-message", body, 404))).contains("no failed or delayed");
	}

	@Test
	void failedReminderIsListedRepeatedAndDropped(@Autowired ManualTime time) {
		this.hub.call("wallet-late", 5).join();
		String body = "{\"id\": \"wallet-late/debit\"}";
		for (String action : List.of("repeat-reminder", "drop-reminder")) {
			time.advance(Duration.ofMillis(500));
			String failed = await().until(() -> get("/processhub/orders/failed-reminders", 200),
					(page) -> page.contains("Overdrawn"));
			assertThat(JsonPath.<Map<String, Object>>read(failed, "$.reminders[0]")).containsOnlyKeys("id", "processId",
					"name", "dueAt", "error");
			post("/processhub/orders/" + action, body, 204);
		}
		assertThat(reason(post("/processhub/orders/repeat-reminder", body, 404))).contains("no failed reminder");
		assertThat(reason(post("/processhub/orders/drop-reminder", "{\"id\": 7}", 400))).contains("cart-7/expiry");
		assertThat(reason(get("/processhub/orders/failed-reminders?cursor=x", 400))).contains("'next'");
		this.hub.stop("wallet-late").join();
	}

	@Test
	void confirmedDeadLettersAreDropped(@Autowired ProcessStore store) {
		this.hub.send("lost", "1", SendOptions.durable()).join();
		long id = store.messages().listOf("orders", MessageStatus.WAITING, "lost", 0, 1).get(0).id();
		store.messages()
			.fail("orders", store.messages().find("orders", id).orElseThrow(), 1, "Broken: No order 17", null);
		assertThat(get("/processhub/orders/messages?status=dead", 200)).contains("lost")
			.isEqualTo(get("/processhub/orders/messages?status=FAILED", 200));
		Map<String, Object> group = JsonPath.read(get("/processhub/orders/dead-letters", 200), "$.groups[0]");
		assertThat(group).containsEntry("pattern", "No order *").containsEntry("count", 1);
		String body = "{\"cause\": \"%s\", \"confirm\": \"%s\", \"rate\": 5}".formatted(group.get("cause"),
				group.get("confirm"));
		String result = post("/processhub/orders/drop-dead-letters", body, 200);
		assertThat(result).contains("\"changed\":1")
			.isEqualTo(get("/processhub/orders/bulk-operation?id=" + JsonPath.read(result, "$.id"), 200));
		assertThat(reason(post("/processhub/orders/drop-dead-letters", body, 409))).contains("Nothing was changed");
		assertThat(get("/processhub/orders/bulk-operation", 200)).isEqualTo("{\"operations\":[]}");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			repeat | {}                              | Set a filter
			repeat | {"mesage": "a"}                 | no parameter
			repeat | {"message": "a", "error": " "}  | is empty
			repeat | {"message": "a", "error": null} | is null
			repeat | {"before": "yesterday"}         | a time
			repeat | {"message": "a", "rate": 0}     | positive
			drop   | {"message": "a"}                | cannot be undone
			drop   | {"confirm": true}               | the same filter
			""")
	void doubtfulSelectionOfDeadLettersIsRefused(String action, String body, String hint) {
		assertThat(reason(post("/processhub/orders/" + action + "-dead-letters", body, 400))).contains(hint);
	}

	@Test
	void messagesArePagedAndDropped() {
		List.of("a&b:c", "d").forEach((id) -> this.hub.send(id, "1", SendOptions.durable()).join());
		String stuck = "/processhub/orders/messages?status=stuck";
		String next = JsonPath.read(get(stuck + "&size=1", 200), "$.next");
		String last = get(stuck + "&cursor=" + encode(next), 200);
		assertThat(last).isEqualTo(get(stuck + "&process=d", 200)).doesNotContain("next");
		String body = "{\"id\": " + JsonPath.read(last, "$.messages[0].id") + "}";
		post("/processhub/orders/drop-message", body, 204);
		post("/processhub/orders/drop-message", body, 404);
		assertThat(JsonPath.<List<String>>read(get(stuck, 200), "$.messages[*].processId")).containsExactly("a&b:c");
	}

	@ParameterizedTest
	@CsvSource({ "asleep=true, wallet-a/1", "asleep=false, wallet-b", "status=passivated, wallet-a/1",
			"status=Awake, wallet-b", "tag=gold, wallet-b", "prefix=wallet-b, wallet-b",
			"type=wallet&size=1, wallet-a/1", "cursor=wallet-a/1, wallet-b" })
	void storedProcessesAreReadWithoutWakingThem(String query, String id, @Autowired ManualTime time) {
		this.hub.call("wallet-a/1", "1").join();
		time.advance(Duration.ofMinutes(2));
		post(PROCESSES + "/wallet-b", "{\"type\": \"wallet\", \"tag\": \"gold\"}", 201);
		String stored = "/processhub/orders/stored";
		assertThat(JsonPath.<List<String>>read(get(stored + "?" + query, 200), "$.processes[?(@.changedAt)].id"))
			.containsExactly(id);
		assertThat(List.of("/wallet-a/1", "?id=wallet-a/1", "/?id=wallet-a/1"))
			.allSatisfy((rest) -> assertThat(get(stored + rest, 200)).isEqualTo("{\"balance\":1}"));
		assertThat(this.hub.contains("wallet-a/1")).isFalse();
	}

	@Test
	void passivatedProcessIsInspectedWithoutActivatingIt(@Autowired ManualTime time) {
		this.hub.call("wallet-a/1", "1").join();
		time.advance(Duration.ofMinutes(2));
		for (String id : List.of("/wallet-a/1", "?id=wallet-a/1")) {
			assertThat(get("/processhub/orders/inspect" + id, 200)).contains("\"status\":\"passivated\"");
			assertThat(get("/processhub/orders/journal" + id, 200)).isEqualTo("{\"entries\":[]}");
		}
		assertThat(reason(get(PROCESSES + "/wallet-a/1", 404))).contains("is passivated", "inspect/<id>");
		assertThat(reason(get("/processhub/orders/inspect", 400))).contains("inspect/<id>");
		assertThat(reason(get("/processhub/orders/journal?id=a&cursor=x", 400))).contains("'cursor'");
		assertThat(this.hub.contains("wallet-a/1")).isFalse();
	}

	@Test
	void openRequestsNeedAProcessId() {
		String requests = "/processhub/orders/requests";
		assertThat(List.of("/wallet-a/1", "?id=wallet-a/1", "/?id=wallet-a/1"))
			.allSatisfy((id) -> assertThat(get(requests + id, 200)).isEqualTo("{\"openRequests\":0,\"requests\":[]}"));
		assertThat(reason(get(requests, 400))).contains("requests/<id>");
		assertThat(reason(get(requests + "?process=a", 400))).contains("Use 'id'");
	}

	@ParameterizedTest
	@CsvSource({ "messages?status=lost, 400, stuck", "messages?cursor=x, 400, cursor", "messages?size=0, 400, size",
			"messages?state=failed, 400, status", "stored?asleep=maybe, 400, true", "stored?page=1, 400, cursor",
			"stored?size=1001, 400, size", "processes?status=failed, 400, state", "stored/nobody, 404, no state",
			"messages/1, 404, repeat-message", "stored?status=dead, 400, passivated",
			"dead-letters?mesage=a, 400, message", "bulk-operation?id=x, 400, id",
			"bulk-operation?id=0123456789abcdef, 404, a day" })
	void wrongRequestToTheStoreIsExplained(String request, int status, String hint) {
		assertThat(reason(get("/processhub/orders/" + request, status))).contains(hint);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "{}", "{\"id\": \"x\"}", "{\"id\": 99999999999999999999}", "{\"id\": 1, \"node\": \"n\"}" })
	void messageIsNamedByItsNumber(String body) {
		assertThat(reason(post("/processhub/orders/drop-message", body, 400))).contains("a number");
	}

	@ParameterizedTest
	@ValueSource(strings = { "messages", "stored", "stored/messages" })
	void processMayBeNamedLikeAPartOfTheHub(String id) {
		post(PROCESSES + "/" + id, "{\"type\": \"plain\"}", 201);
		assertThat(JsonPath.<String>read(get(PROCESSES + "/" + id, 200), "$.id")).isEqualTo(id);
		exchange("DELETE", PROCESSES + "/" + id, null, 204);
	}

	@Test
	void infoNamesTheNodes() {
		assertThat(JsonPath.<String>read(get("/info", 200), "$.processhub.hubs.orders.nodeName")).isEqualTo("node-1");
	}

	private void start(String... ids) {
		this.hub.start(Arrays.stream(ids).map((id) -> ProcessSpec.of(id, "plain")).toList(), StartOptions.defaults())
			.join();
	}

	private static String encode(String text) {
		return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
	}

	private static String reason(String answer) {
		return JsonPath.read(answer, "$.reason");
	}

	private String get(String path, int status) {
		return exchange("GET", path, null, status);
	}

	private String post(String path, String body, int status) {
		return exchange("POST", path, body, status);
	}

	private String exchange(String method, String path, String body, int status) {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://localhost:" + this.port + "/actuator" + path))
			.method(method, (body != null) ? BodyPublishers.ofString(body) : BodyPublishers.noBody());
		if (body != null) {
			request.header("Content-Type", "application/json");
		}
		try {
			HttpResponse<String> response = this.client.send(request.build(), BodyHandlers.ofString());
			assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isEqualTo(status);
			return response.body();
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * The argument of a counter.
	 *
	 * @param firstValue a number
	 * @param names some names
	 */
	public record Settings(int firstValue, Map<String, String> names) {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Counter.class, Plain.class, Text.class, Guard.class, Mailer.class, Wallet.class })
	static class Application {

		@Bean
		SanitizingFunction passwords() {
			return SanitizingFunction.sanitizeValue().ifKeyContains("password");
		}

	}

	@HubProcess(value = "counter", argumentType = Settings.class)
	static class Counter {

		@OnMessage
		Object settings(String question, ProcessContext context) {
			return context.argument();
		}

	}

	@HubProcess(value = "wallet", onDemand = "wallet-*", idle = "1m", durable = Durability.STORE)
	static class Wallet {

		@ProcessState
		private BigDecimal balance = BigDecimal.ZERO;

		@OnMessage
		void add(String amount) {
			this.balance = this.balance.add(new BigDecimal(amount));
			Assert.state(this.balance.signum() >= 0, "Overdrawn");
		}

		@OnMessage
		void debitLater(Integer amount, ProcessContext context) {
			context.remind("debit", Duration.ZERO, "-" + amount);
		}

	}

	static class Mailer {

		@HubTask(name = "mail")
		void send(String text) {
		}

	}

	@HubProcess(value = "plain", durable = Durability.PERIODIC, atomic = false)
	static class Plain implements HandoverAware<String> {

		private boolean broken;

		@OnMessage
		void breakState(String message) {
			this.broken = true;
		}

		@Override
		public String handoverState() {
			Assert.state(!this.broken, "Told to break");
			return "plain";
		}

		@Override
		public void restoreState(String state) {
		}

	}

	@HubProcess(value = "text", argumentType = String.class)
	static class Text {

		@OnMessage
		Object argument(String question, ProcessContext context) {
			return context.argument();
		}

	}

	@HubProcess(value = "guard", hub = "guarded")
	static class Guard {

	}

}
