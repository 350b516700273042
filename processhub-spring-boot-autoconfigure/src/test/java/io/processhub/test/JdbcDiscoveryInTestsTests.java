/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the test kit in an application with the discovery {@code jdbc}.
 */
@ProcessHubTest(properties = { "processhub.store.type=jdbc", "processhub.cluster.discovery=jdbc" })
@ContextConfiguration(classes = JdbcDiscoveryInTestsTests.Processes.class)
@ExtendWith(OutputCaptureExtension.class)
class JdbcDiscoveryInTestsTests {

	private static final String URL = "jdbc:h2:mem:cached-contexts;DB_CLOSE_DELAY=-1";

	@RepeatedTest(2)
	void inMemorySurvivorContinuesWithTheState(@Autowired ProcessHubOperations hub, @Autowired ProcessHubTester tester,
			CapturedOutput output) {
		assertThat(increment(hub)).containsOnly(1L);
		TestHubNode second = tester.startNode("second");
		TestHubNode third = tester.startNode("third");
		assertThat(increment(hub)).containsOnly(2L);
		third.kill();
		assertThat(increment(hub)).containsOnly(3L);
		second.kill();
		assertThat(increment(hub)).containsOnly(4L);
		tester.startNode("left-to-the-reset");
		assertThat(output).doesNotContain("without a quorum");
	}

	@Test
	@Tag("integration")
	void cachedContextsOnOneDatabaseServeAloneAndLeaveNoRows() {
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(URL, "sa", ""));
		String rows = "SELECT CLUSTER_NAME FROM PROCESSHUB_NODE UNION SELECT CLUSTER_NAME FROM PROCESSHUB_MEMBER_LIST";
		List<TestContext> tests = Stream.of(First.class, Second.class)
			.map((type) -> new TestContextManager(type).getTestContext())
			.toList();
		try {
			for (TestContext test : tests) {
				ProcessHubOperations hub = test.getApplicationContext().getBean(ProcessHubOperations.class);
				assertThat(hub.isPartitioned()).isFalse();
				assertThat(hub.nodes()).hasSize(1);
				assertThat(increment(hub)).containsOnly(1L);
			}
			assertThat(jdbc.queryForList(rows)).hasSize(2);
		}
		finally {
			tests.forEach((test) -> test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
		}
		assertThat(jdbc.queryForList(rows)).isEmpty();
	}

	private static List<Long> increment(ProcessHubOperations hub) {
		return IntStream.range(0, 12)
			.mapToObj((id) -> hub.call("hits-" + id, "hit", Long.class, Duration.ofSeconds(30)).join())
			.toList();
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Hits.class)
	static class Processes {

	}

	@HubProcess(value = "hits", onDemand = "hits-*", durable = Durability.CLUSTER)
	static class Hits {

		@ProcessState
		private long hits;

		@OnMessage
		long hit(String message) {
			return ++this.hits;
		}

	}

	@SpringBootTest(classes = Processes.class, webEnvironment = WebEnvironment.NONE,
			properties = { "processhub.store.type=jdbc", "processhub.cluster.discovery=jdbc",
					"spring.datasource.url=" + URL })
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
			ProcessHubAutoConfiguration.class })
	static class First {

	}

	@TestPropertySource(properties = "other=true")
	static class Second extends First {

	}

}
