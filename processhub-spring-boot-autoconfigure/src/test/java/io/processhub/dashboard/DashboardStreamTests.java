/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.Thread.State;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;

import com.jayway.jsonpath.JsonPath;
import jakarta.servlet.Servlet;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.ErrorPage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.processhub.testing.NewThreads;

import static io.processhub.dashboard.FakeHub.ONE;
import static io.processhub.dashboard.FakeHub.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * Tests for {@link DashboardFeed} and {@link Viewer}, in a real web server.
 */
@Tag("integration")
@Timeout(60)
class DashboardStreamTests {

	private final NewThreads threads = new NewThreads((name) -> name.startsWith("processhub-dashboard-"));

	private final FakeHub hub = new FakeHub();

	private final DashboardFeed feed = new DashboardFeed(this.hub.hubs);

	private final HttpClient client = HttpClient.newHttpClient();

	private final Tomcat tomcat = new Tomcat();

	private final Servlet errorServlet = mock();

	@BeforeEach
	void start(@TempDir Path directory) throws LifecycleException {
		this.tomcat.setSilent(true);
		this.tomcat.setBaseDir(directory.toString());
		this.tomcat.setPort(0);
		this.tomcat.getConnector().setProperty("address", "127.0.0.1");
		this.tomcat.getConnector().getProtocolHandler().setExecutor(this::runOnContainerThread);
		Context context = this.tomcat.addContext("/app", null);
		Tomcat.addServlet(context, "dashboard", new DashboardServlet(this.hub.hubs, this.feed, true, false, ""))
			.setAsyncSupported(true);
		context.addServletMapping("/processhub/*", "dashboard");
		Tomcat.addServlet(context, "error", this.errorServlet).setAsyncSupported(true);
		context.addServletMapping("/error", "error");
		ErrorPage errorPage = new ErrorPage();
		errorPage.setLocation("/error");
		context.addErrorPage(errorPage);
		this.tomcat.start();
		this.feed.start();
		this.hub.run(ONE, "a", "b");
	}

	@AfterEach
	void stop() throws LifecycleException {
		this.feed.stop();
		this.tomcat.stop();
		this.tomcat.destroy();
	}

	@Test
	void tellsWhatThereIsAndThenWhatChanges() throws Exception {
		Iterator<String> messages = messages(open());
		String all = messages.next();
		assertThat(JsonPath.<String>read(all, "$.nodes[0].cells")).isEqualTo("2r");
		this.hub.run(TWO, "b");
		String change = messages.next();
		assertThat(JsonPath.<String>read(change, "$.nodes[0].cells")).isEqualTo("r");
		assertThat(JsonPath.<String>read(change, "$.nodes[1].cells")).isEqualTo("R");
		assertThat(change).doesNotContain("events");
		this.hub.run(TWO, "c");
		assertThat(JsonPath.<Object>read(messages.next(), "$.nodes[0]")).asString().doesNotContain("cells");
	}

	@Test
	void nothingRunsWhileNobodyLooks() throws Exception {
		assertThat(this.threads.alive()).isEmpty();
		HttpResponse<InputStream> stream = open();
		this.threads.awaitCount(1);
		stream.body().close();
		this.threads.awaitCount(0, Duration.ofSeconds(30));
	}

	@Test
	void disconnectDoesNotReachTheErrorPageOfTheApplication() throws Exception {
		for (int i = 0; i < 10; i++) {
			open().body().close();
		}
		this.threads.awaitCount(0, Duration.ofSeconds(30));
		this.tomcat.getConnector().stop();
		then(this.errorServlet).should(never()).service(any(), any());
	}

	@Test
	void disconnectDoesNotBreakTheNextRequest() throws Exception {
		open().body().close();
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			// The feed notices the disconnect only when it sends a change
			this.hub.run(TWO, "process-" + this.hub.processes.size());
			assertThat(this.threads.alive()).isEmpty();
		});
		Iterator<String> messages = messages(open());
		assertThat(JsonPath.<String>read(messages.next(), "$.nodes[0].cells")).isEqualTo("2r");
		this.hub.run(TWO, "b");
		assertThat(JsonPath.<String>read(messages.next(), "$.nodes[0].cells")).isEqualTo("r");
	}

	@Test
	void streamsEndWithTheFeedAndNoneIsOpenedAfterwards() throws Exception {
		HttpResponse<InputStream> stream = open();
		this.feed.stop();
		assertThat(stream.body().readAllBytes()).asString().startsWith("event: hub\ndata: {");
		assertThat(open().statusCode()).isEqualTo(503);
		this.threads.awaitCount(0);
	}

	@Test
	void viewersAreLimited() throws Exception {
		for (int i = 0; i < 50; i++) {
			assertThat(open().statusCode()).isEqualTo(200);
		}
		assertThat(open().statusCode()).isEqualTo(503);
	}

	@Test
	void hubThatFailsIsShownWhenItWorksAgain() throws Exception {
		Iterator<String> messages = messages(open());
		messages.next();
		// The feed must not call the mock while it is being stubbed
		synchronized (this.feed) {
			given(this.hub.operations.isPartitioned()).willThrow(new IllegalStateException("for this test"))
				.willReturn(true);
		}
		assertThat(JsonPath.<Boolean>read(messages.next(), "$.partitioned")).isTrue();
	}

	/**
	 * Run a task of Tomcat. If a failed write of the feed has caused the task, let the
	 * task overtake the rest of that write, as the scheduler of a busy machine does.
	 */
	private void runOnContainerThread(Runnable task) {
		Thread container = new Thread(task, "container");
		container.start();
		if (Thread.currentThread().getName().startsWith("processhub-dashboard-")) {
			await()
				.until(() -> container.getState() == State.TERMINATED || container.getState() == State.TIMED_WAITING);
		}
	}

	private HttpResponse<InputStream> open() throws IOException, InterruptedException {
		URI uri = URI.create("http://127.0.0.1:%d/app/processhub/events?hub=orders"
			.formatted(this.tomcat.getConnector().getLocalPort()));
		return this.client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofInputStream());
	}

	private static Iterator<String> messages(HttpResponse<InputStream> stream) {
		return new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8)).lines()
			.filter((line) -> line.startsWith("data: {"))
			.map((line) -> line.substring(6))
			.iterator();
	}

}
