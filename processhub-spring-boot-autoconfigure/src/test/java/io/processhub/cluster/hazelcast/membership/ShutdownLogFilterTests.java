/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.TopicConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterLoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ShutdownLogFilter} and {@link ShutdownAnnouncer}.
 */
@Tag("integration")
class ShutdownLogFilterTests {

	private final TestMembers members = new TestMembers(5);

	private final List<String> warnings = new CopyOnWriteArrayList<>();

	private final Logger hazelcast = (Logger) LoggerFactory.getLogger("com.hazelcast");

	@AfterEach
	void close() {
		this.hazelcast.detachAndStopAllAppenders();
		this.members.close();
	}

	@Test
	void eventThatOutlivesItsMemberIsNotReported() {
		ShutdownLogFilter filter = new ShutdownLogFilter();
		String error = "hz.member.event-2 caught an exception while processing:com.hazelcast.spi.impl.eventservice.impl.LocalEventDispatcher@333ba798";
		assertThat(filter.isExpected(error,
				new RetryableHazelcastException("HazelcastInstance[[127.0.0.1]:5701] is not active!")))
			.isTrue();
		assertThat(filter.isExpected(error, new IllegalStateException("A listener has failed"))).isFalse();
	}

	@Test
	void gracefulShutdownIsNotWarnedOfButALaterCrashAtTheSameAddressIs() {
		HazelcastInstance master = start(this.members.config());
		HazelcastInstance second = start(this.members.config());
		HazelcastInstance third = start(this.members.config());
		Config lastConfig = this.members.config();
		Config restartConfig = this.members.config();
		HazelcastInstance last = start(lastConfig);
		this.members.awaitBackups();
		List.of(master, second, third).forEach(this::collectWarnings);
		shutDown(last);
		awaitSize(3, master, second, third);
		shutDown(master);
		awaitSize(2, second, third);
		assertThat(this.warnings).isEmpty();

		HazelcastInstance restarted = start(restartConfig);
		String address = restarted.getCluster().getLocalMember().getAddress().toString();
		this.members.awaitBackups();
		restarted.getLifecycleService().terminate();
		awaitSize(2, second, third);
		assertThat(this.warnings).anyMatch((warning) -> warning.contains("Removing connection to endpoint " + address));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void earlyRequestOfANewMasterIsWarnedOfOnlyAfterACrash(boolean crash) {
		// A lite member leaves without migrations, which the lock below would block
		HazelcastInstance master = start(this.members.config().setLiteMember(true));
		HazelcastInstance unrelated = start(this.members.config().setLiteMember(true));
		HazelcastInstance second = start(this.members.config());
		HazelcastInstance third = start(this.members.config());
		Awaitility.await().until(() -> third.getPartitionService().getPartition(0).getOwner() != null);
		shutDown(unrelated);
		awaitSize(3, master, second, third);
		collectWarnings(third);
		String rejection = "requested our partition table";
		CompletableFuture<LogEvent> rejected = new CompletableFuture<>();
		third.getLoggingService().addLogListener(java.util.logging.Level.WARNING, (event) -> {
			if (event.getLogRecord().getMessage().contains(rejection)) {
				rejected.complete(event);
			}
		});
		// The partition service needs this lock to learn of the new master
		Lock lock = partitionServiceLock(third);
		lock.lock();
		try {
			if (crash) {
				master.getLifecycleService().terminate();
			}
			else {
				shutDown(master);
			}
			assertThat(rejected).succeedsWithin(Duration.ofSeconds(20));
		}
		finally {
			lock.unlock();
		}
		awaitSize(2, second, third);
		if (crash) {
			assertThat(this.warnings).anyMatch((warning) -> warning.contains(rejection));
		}
		else {
			// The lock that this test has held can also delay a heartbeat
			assertThat(this.warnings).allMatch((warning) -> warning.endsWith("could not acquire lock in time."));
		}
	}

	@Test
	void requestsThatAreInFlightDuringAGracefulShutdownAreNotWarnedOf() {
		HazelcastInstance master = start(this.members.config());
		HazelcastInstance second = start(this.members.config());
		this.members.awaitBackups();
		Address leavingAddress = master.getCluster().getLocalMember().getAddress();
		ILogger leaving = master.getLoggingService().getLogger(this.hazelcast.getName());
		ILogger remaining = second.getLoggingService().getLogger(this.hazelcast.getName());
		// Hazelcast logs these messages only in rare races, which a test cannot force
		Runnable logRaces = () -> {
			logLateMessages(remaining, leavingAddress);
			logLateMessages(leaving, second.getCluster().getLocalMember().getAddress());
			leaving.warning("Connection[id=1] closed. Reason: Exception in Connection[id=1]");
			leaving.warning("Partition 134 is not migrating");
			leaving.warning("Future.complete(Object) on completed future. HazelcastInstanceNotActiveException");
		};
		List.of(master, second).forEach(this::collectWarnings);
		logRaces.run();
		assertThat(this.warnings).hasSize(23);

		this.warnings.clear();
		shutDown(master);
		awaitSize(1, second);
		logRaces.run();
		assertThat(this.warnings).isEmpty();
	}

	@Test
	void reportOfSuspectedMembersIsWarnedOfIfAnyOfThemHasNotAnnouncedAShutdown() {
		HazelcastInstance master = start(this.members.config());
		HazelcastInstance second = start(this.members.config());
		this.members.awaitBackups();
		Member leaving = second.getCluster().getLocalMember();
		Member remaining = master.getCluster().getLocalMember();
		shutDown(second);
		awaitSize(1, master);
		collectWarnings(master);
		ILogger logger = master.getLoggingService().getLogger(this.hazelcast.getName());
		logger.warning("Received suspected members: " + List.of(leaving) + " from " + remaining);
		assertThat(this.warnings).isEmpty();
		logger.warning("Received suspected members: " + List.of(leaving, remaining) + " from " + remaining);
		logger.warning("Received suspected members: " + List.of(remaining) + " from " + leaving);
		assertThat(this.warnings).hasSize(2);
	}

	@Test
	void stalledPartitionsDoNotBlockTheAnnouncement() {
		HazelcastInstance member = start(
				this.members.config().addTopicConfig(new TopicConfig("default").setGlobalOrderingEnabled(true)));
		CompletableFuture<Void> resumed = new CompletableFuture<>();
		((ClusterServiceImpl) member.getCluster()).getNodeEngine()
			.getOperationService()
			.getOperationExecutor()
			.executeOnPartitionThreads(resumed::join);
		try {
			assertThat(CompletableFuture.runAsync(() -> ShutdownAnnouncer.announce(member)))
				.succeedsWithin(Duration.ofSeconds(15));
		}
		finally {
			resumed.complete(null);
		}
	}

	@Test
	void applicationsThatCloseInARollingDeploymentAreNotWarnedOf() {
		collectWarningsWith(this.members.clusterName());
		application(0).run((first) -> application(1).run((second) -> {
			assertThatDepartureIsNotWarnedOf(first, second);
			application(2).run((third) -> assertThatDepartureIsNotWarnedOf(third, second));
		}));
		assertThat(this.warnings).isEmpty();
	}

	private static void logLateMessages(ILogger logger, Address peer) {
		logger.warning(
				"Received completed migrations, but its sender doesn't seem to be master! => Sender: " + peer + "!");
		logger.severe("Received partition table update => Sender: " + peer + "!");
		logger.warning("completed migrations from " + peer + ". Ignoring incoming state! ");
		logger.warning("Ignoring shutdown request from " + peer + " because it is not a member");
		logger.warning("Received shutdown request from " + peer + " but this node is not master.");
		logger.warning("Received shutdown response from " + peer + " but it's not the known master");
		logger.warning("Future.complete(Object) on completed future. Request: Invocation{}, offered value: "
				+ "ExceptionalResult{cause=com.hazelcast.core.MemberLeftException: Member " + peer
				+ " - 1 has left cluster!}");
		logger.warning("No Invocation found for normal response with callId=7 sent from " + peer);
		logger.warning("Cannot send response: true to " + peer + ". PublishCompletedMigrationsOperation");
		logger.warning("Not Member! this: [127.0.0.1]:1, caller: " + peer
				+ ", partitionId: -1, operation: com.hazelcast.internal.partition.operation.PartitionStateOperation");
	}

	private static Lock partitionServiceLock(HazelcastInstance member) {
		Object service = ((ClusterServiceImpl) member.getCluster()).getNodeEngine().getPartitionService();
		return (Lock) Objects.requireNonNull(ReflectionTestUtils.getField(service, "partitionServiceLock"));
	}

	private ApplicationContextRunner application(int index) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
			.withPropertyValues("processhub.cluster.name=" + this.members.clusterName(),
					"processhub.cluster.port=" + this.members.port(index),
					"processhub.cluster.members=" + String.join(",", this.members.addresses()));
	}

	private void assertThatDepartureIsNotWarnedOf(ConfigurableApplicationContext leaving,
			ConfigurableApplicationContext remaining) {
		HazelcastInstance member = remaining.getBean(HazelcastInstance.class);
		awaitSize(2, member);
		// The filter does not cover joins, in which Hazelcast warns if a migration
		// overtakes the join
		this.warnings.clear();
		leaving.close();
		awaitSize(1, member);
		assertThat(this.warnings).isEmpty();
	}

	private HazelcastInstance start(Config config) {
		return HazelcastClusterLoggerFactory.applyTo(config, false, () -> this.members.start(config));
	}

	private static void shutDown(HazelcastInstance member) {
		ShutdownAnnouncer.announce(member);
		member.shutdown();
	}

	private void collectWarnings(HazelcastInstance member) {
		collectWarningsWith(member.getCluster().getLocalMember().getAddress() + " [" + this.members.clusterName());
	}

	private void collectWarningsWith(String text) {
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				if (event.getLevel().isGreaterOrEqual(Level.WARN) && event.getFormattedMessage().contains(text)) {
					ShutdownLogFilterTests.this.warnings.add(event.getFormattedMessage());
				}
			}

		};
		appender.start();
		this.hazelcast.addAppender(appender);
	}

	private static void awaitSize(int size, HazelcastInstance... members) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(
					() -> assertThat(members).allMatch((member) -> member.getCluster().getMembers().size() == size
							&& member.getPartitionService().isClusterSafe()));
	}

}
