/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.Node;
import io.processhub.cluster.hazelcast.MemberNodeContext;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterLoggerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JoinLogFilter}.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class JoinLogFilterTests {

	@AutoClose
	private final TestMembers members = new TestMembers();

	@Test
	void migrationThatArrivesBeforeJoinHasCompletedCausesNoWarning(CapturedOutput output) {
		HazelcastInstance master = start(this.members.config());
		master.getMap("data").put("key", "value");
		CompletableFuture<Boolean> failed = new CompletableFuture<>();
		master.getLoggingService().addLogListener(Level.WARNING, (event) -> {
			if (event.getLogRecord().getMessage().contains("Migration failed")) {
				failed.complete(true);
			}
		});
		start(this.members.config().addListenerConfig(new ListenerConfig(new MemberNodeContext.Callback() {

			@Override
			public void afterClusterServices(Node node) {
				// Hazelcast logs the member list just before it completes the join
				node.getLoggingService().addLogListener(Level.INFO, (event) -> {
					if (event.getLogRecord().getMessage().contains("Members {size:2")) {
						failed.completeOnTimeout(false, 20, TimeUnit.SECONDS).join();
					}
				});
			}

		})));
		assertThat(failed).isCompletedWithValue(true);
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(master.getPartitionService()::isClusterSafe);
		assertThat(output).doesNotContain("MigrationInfo", "startup is", "Not Member!");
	}

	@Test
	void failedMigrationIsReportedWithAnotherCauseOrLongAfterTheJoin() {
		HazelcastInstance instance = this.members.start();
		Member member = instance.getCluster().getLocalMember();
		AtomicLong time = new AtomicLong();
		JoinLogFilter filter = new JoinLogFilter(time::get);
		filter.memberAdded(
				new MembershipEvent(instance.getCluster(), member, MembershipEvent.MEMBER_ADDED, Set.of(member)));
		String migration = "MigrationInfo{source=null, destination=%s - %s}".formatted(member.getAddress(),
				member.getUuid());
		assertThat(filter.isExpected("Migration failed: " + migration, null)).isTrue();
		assertThat(filter.isExpected("Failure while executing " + migration, new OutOfMemoryError())).isFalse();
		time.set(Duration.ofSeconds(10).toNanos());
		assertThat(filter.isExpected("Migration failed: " + migration, null)).isFalse();
	}

	private HazelcastInstance start(Config config) {
		return this.members
			.register(HazelcastClusterLoggerFactory.applyTo(config, true, () -> MemberNodeContext.start(config)));
	}

}
