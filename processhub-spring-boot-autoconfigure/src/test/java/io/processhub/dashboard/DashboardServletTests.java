/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import io.processhub.HubEvent;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.ProcessRole;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.RestartPolicy;
import io.processhub.StateInfo;
import io.processhub.dashboard.FakeHub.FakeProcess;

import static io.processhub.dashboard.FakeHub.ONE;
import static io.processhub.dashboard.FakeHub.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

/**
 * Tests for {@link DashboardServlet}.
 */
class DashboardServletTests {

	private final FakeHub hub = new FakeHub();

	private final DashboardServlet servlet = new DashboardServlet(this.hub.hubs, new DashboardFeed(this.hub.hubs), true,
			false, "");

	@ParameterizedTest
	@CsvSource(nullValues = "none", value = { "none, hubs/", "/, ./" })
	void pageFindsItsFilesWithAndWithoutASlashAtTheEnd(String pathInfo, String base) throws IOException {
		MockHttpServletRequest request = new MockHttpServletRequest("GET", "/app/admin/hubs");
		request.setServletPath("/admin/hubs");
		request.setPathInfo(pathInfo);
		MockHttpServletResponse response = new MockHttpServletResponse();
		this.servlet.service(request, response);
		assertThat(response.getContentType()).isEqualTo("text/html;charset=UTF-8");
		assertThat(response.getContentAsString()).contains("<base href=\"" + base + "\">");
	}

	@ParameterizedTest
	@CsvSource({ "/dashboard.js, text/javascript", "/dashboard.css, text/css", "/icon.svg, image/svg+xml" })
	void filesHaveTheirTypes(String path, String type) throws IOException {
		MockHttpServletResponse response = get(path);
		assertThat(response.getStatus()).isEqualTo(200);
		assertThat(response.getContentType()).isEqualTo(type + ";charset=UTF-8");
		assertThat(response.getContentAsString()).isNotEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "/", "/dashboard.js", "/hubs", "/nothing" })
	void everyAnswerIsProtected(String path) throws IOException {
		MockHttpServletResponse response = get(path);
		assertThat(response.getHeader("Content-Security-Policy")).startsWith("default-src 'none'; script-src 'self'")
			.contains("frame-ancestors 'none'")
			.doesNotContain("unsafe");
		assertThat(response.getHeader("X-Content-Type-Options")).isEqualTo("nosniff");
		assertThat(response.getHeader("Referrer-Policy")).isEqualTo("no-referrer");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/nothing", "/nothing.js", "/../DashboardServlet.class", "/page/index.html", "/process",
			"/names" })
	void otherPathsAreNotFound(String path) throws IOException {
		assertThat(get(path).getStatus()).isEqualTo(404);
		assertThat(get(path, "hub", "orders").getStatus()).isEqualTo(404);
	}

	@ParameterizedTest
	@ValueSource(strings = { "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "TRACE" })
	void onlyReads(String method) throws IOException {
		MockHttpServletResponse response = new MockHttpServletResponse();
		this.servlet.service(new MockHttpServletRequest(method, "/processhub"), response);
		assertThat(response.getStatus()).isEqualTo(405);
		assertThat(response.getHeader("Allow")).isEqualTo("GET, HEAD");
	}

	@Test
	void processesAreMovedAndNodesDrainedIfTheApplicationAllowsIt() throws IOException {
		given(this.hub.operations.move("a", "2")).willReturn(CompletableFuture.completedFuture(null));
		given(this.hub.operations.drain("2")).willReturn(CompletableFuture.completedFuture(null));
		given(this.hub.operations.undrain("2")).willReturn(
				CompletableFuture.failedFuture(new ProcessUnavailableException("orders", null, "Node 2 has left")));
		assertThat(post("/move", true, "hub", "orders", "id", "a", "node", "2").getContentAsString())
			.isEqualTo("Done.");
		assertThat(post("/drain", true, "hub", "orders", "node", "2").getStatus()).isEqualTo(200);
		MockHttpServletResponse failed = post("/undrain", true, "hub", "orders", "node", "2");
		assertThat(failed.getStatus()).isEqualTo(409);
		assertThat(failed.getContentAsString()).isEqualTo("Node 2 has left");
		assertThat(post("/rebalance", true, "hub", "orders").getStatus()).isEqualTo(404);
		assertThat(post("/drain", true, "hub", "others", "node", "2").getStatus()).isEqualTo(404);
	}

	@Test
	void pagesOfOtherSitesCannotMoveProcesses() throws IOException {
		assertThat(post("/move", false, "hub", "orders", "id", "a", "node", "2").getStatus()).isEqualTo(403);
		verify(this.hub.operations, never()).move(anyString(), anyString());
	}

	private MockHttpServletResponse post(String path, boolean fromPage, String... parameters) throws IOException {
		MockHttpServletRequest request = new MockHttpServletRequest("POST", "/processhub" + path);
		request.setPathInfo(path);
		for (int i = 0; i < parameters.length; i += 2) {
			request.addParameter(parameters[i], parameters[i + 1]);
		}
		if (fromPage) {
			request.addHeader("X-ProcessHub", "dashboard");
		}
		MockHttpServletResponse response = new MockHttpServletResponse();
		new DashboardServlet(this.hub.hubs, new DashboardFeed(this.hub.hubs), false, false, "").service(request,
				response);
		return response;
	}

	@Test
	void hubsAreListed() throws IOException {
		assertThat(get("/hubs").getContentAsString()).isEqualTo("{\"primary\":\"orders\",\"hubs\":[\"orders\"]}");
	}

	@Test
	void processIsShownWithoutTheValueOfItsArgument() throws IOException {
		ProcessSpec spec = new ProcessSpec("<b>", "device", "secret", RestartPolicy.TRANSIENT, Duration.ofSeconds(3),
				"fleet", Map.of(), Set.of());
		this.hub.processes.put("<b>", new FakeProcess("<b>", Map.of("owner", "\"me\""),
				List.of(new ProcessInstance(TWO, ProcessRole.ACTIVE, 1L << 60, ProcessState.RUNNING, 2)), spec));
		this.hub.history
			.add(new HubEvent(Instant.ofEpochMilli(5), HubEvent.Kind.TAKEN_OVER, TWO, ONE, List.of("<b>"), 1));
		assertThat(get("/process", "hub", "orders", "id", "<b>").getContentAsString()).isEqualTo(
				"""
						{"id":"<b>","type":"device","tag":"fleet","metadata":{"owner":"\\"me\\""},"restart":"TRANSIENT",\
						"shutdownTimeout":3000,"argumentType":"String","instances":[{"node":"node-2","nodeId":"2",\
						"role":"ACTIVE","state":"RUNNING","epoch":"1152921504606846976","restarts":2}],"history":[{"time":5,"kind":"TAKEN_OVER",\
						"node":"node-2","nodeId":"2","from":"node-1","fromId":"1","count":1,"process":"<b>","withoutState":1}]}""");
	}

	@Test
	void processShowsItsSavedState() throws IOException {
		this.hub.run(ONE, "a");
		given(this.hub.operations.stateInfo("a"))
			.willReturn(CompletableFuture.completedFuture(Optional.of(new StateInfo(3, 1200, Duration.ofSeconds(90)))));
		assertThat(get("/process", "hub", "orders", "id", "a").getContentAsString())
			.containsPattern("\"saved\":\\{\"saves\":3,\"size\":1200,\"time\":\\d+000}");
	}

	@Test
	void processWhoseArgumentCannotBeReadIsShown() throws IOException {
		ProcessInfo process = mock(ProcessInfo.class);
		given(process.id()).willReturn("a");
		given(process.restart()).willReturn(RestartPolicy.TRANSIENT);
		given(process.shutdownTimeout()).willReturn(Duration.ofSeconds(3));
		given(process.spec()).willThrow(new MessageSerializationException("orders", "a", "Unknown class"));
		this.hub.processes.put("a", process);
		assertThat(get("/process", "hub", "orders", "id", "a").getContentAsString()).contains("\"id\":\"a\"",
				"\"restart\":\"TRANSIENT\",\"shutdownTimeout\":3000,");
	}

	@Test
	void searchSaysWhereProcessesAre() throws IOException {
		this.hub.run(ONE, "a", "twin-1", "twin-2");
		this.hub.run(TWO, "twin-10", "z");
		assertThat(get("/search", "hub", "orders", "prefix", "twin-1").getContentAsString()).isEqualTo("""
				{"count":2,"first":[["twin-1","node-1"],["twin-10","node-2"]],"cells":{"1":[1,1],"2":[0,1]}}""");
	}

	@ParameterizedTest
	@ValueSource(strings = { "lampe", "LAMPE", " Lampe ", "lAmpe-" })
	void searchTakesCapitalsAndBlanksAsPeopleTypeThem(String typed) throws IOException {
		this.hub.run(ONE, "Kiosk", "Lampe-1", "M", "lampe-2", "z");
		this.hub.run(TWO, "LAMPE-3");
		assertThat(get("/search", "hub", "orders", "prefix", typed).getContentAsString()).isEqualTo(
				"""
						{"count":3,"first":[["Lampe-1","node-1"],["lampe-2","node-1"],["LAMPE-3","node-2"]],"cells":{"1":[1,2],"2":[0,1]}}""");
	}

	@Test
	void cellOfAProcessIsFoundAmongThoseThatDifferInCapitals() throws IOException {
		this.hub.run(ONE, "LAMPE", "lampe", "Lampe", "a");
		assertThat(get("/places", "hub", "orders", "id", "lampe").getContentAsString()).isEqualTo("{\"1\":3,\"2\":0}");
	}

	@Test
	void searchFindsProcessesWithSeveralInstancesOnce() throws IOException {
		this.hub.put("a", new ProcessInstance(TWO, ProcessRole.ACTIVE, 7, ProcessState.RUNNING, 0),
				new ProcessInstance(ONE, ProcessRole.ACTIVE, 7, ProcessState.RUNNING, 0));
		assertThat(get("/search", "hub", "orders", "prefix", "a").getContentAsString()).isEqualTo("""
				{"count":1,"first":[["a","node-1, node-2"]],"cells":{"1":[0,1],"2":[0,1]}}""");
	}

	@Test
	void searchShowsTheFirstOfMany() throws IOException {
		IntStream.range(10, 40).forEach((i) -> this.hub.run((i % 3 == 0) ? ONE : TWO, "twin-" + i));
		String found = get("/search", "hub", "orders", "prefix", "twin").getContentAsString();
		assertThat(JsonPath.<Integer>read(found, "$.count")).isEqualTo(30);
		assertThat(JsonPath.<List<String>>read(found, "$.first[*][0]"))
			.isEqualTo(IntStream.range(10, 22).mapToObj((i) -> "twin-" + i).toList());
	}

	@Test
	void cellsHaveNames() throws IOException {
		this.hub.run(ONE, "a", "b", "c");
		assertThat(get("/names", "hub", "orders", "node", "1", "from", "1").getContentAsString())
			.isEqualTo("[\"b\",\"c\"]");
		assertThat(get("/names", "hub", "orders", "node", "1", "from", "-1").getContentAsString())
			.isEqualTo("[\"a\",\"b\",\"c\"]");
	}

	private MockHttpServletResponse get(String path, String... parameters) throws IOException {
		MockHttpServletRequest request = new MockHttpServletRequest("GET", "/processhub" + path);
		request.setServletPath("/processhub");
		request.setPathInfo(path);
		for (int i = 0; i < parameters.length; i += 2) {
			request.addParameter(parameters[i], parameters[i + 1]);
		}
		MockHttpServletResponse response = new MockHttpServletResponse();
		this.servlet.service(request, response);
		return response;
	}

}
