/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import com.hazelcast.config.Config;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

import io.processhub.autoconfigure.StoreDatabase.Location;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.InMemoryNodeTable;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link DeploymentCheck}.
 */
class DeploymentCheckTests {

	private static final String CLOUD = "spring.main.cloud-platform=kubernetes";

	private static final String STRATEGY = "processhub.hubs.default.partition-tolerance.strategy=";

	private final DefaultListableBeanFactory beanFactory = new DefaultListableBeanFactory();

	@Test
	void cloudPlatformWithoutStoreAndDiscoveryIsRefused() {
		assertThatRefusal(check(CLOUD)::checkConfiguration).withMessageContainingAll("KUBERNETES",
				"a cluster of its own", "DataSource", "'processhub.cluster.discovery' to 'none'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "processhub.cluster.discovery=none", "processhub.cluster.discovery=tcp-ip",
			"processhub.cluster.members=127.0.0.1", ClusterName.GENERATED_PROPERTY + "=test-1" })
	void cloudPlatformWithoutStoreIsAcceptedWithStatedDiscoveryOrInATest(String property) {
		assertThatNoException().isThrownBy(check(CLOUD, property)::checkConfiguration);
	}

	@ParameterizedTest
	@CsvSource({ "MEMORY,''", "MEMORY,jdbc", "MEMORY,kubernetes", "FILE,''" })
	void cloudPlatformWithEmbeddedDatabaseIsRefused(Location location, String discovery) {
		withDatabase(location);
		assertThatRefusal(check(CLOUD, "processhub.cluster.discovery=" + discovery)::checkConfiguration)
			.withMessageContainingAll("embedded database", "spring.datasource.url", "to 'none'");
	}

	@ParameterizedTest
	@CsvSource({ "MEMORY,none", "FILE,none", "SERVER,''" })
	void cloudPlatformIsAcceptedWithSharedDatabaseOrOneNode(Location location, String discovery) {
		withDatabase(location);
		assertThatNoException()
			.isThrownBy(check(CLOUD, "processhub.cluster.discovery=" + discovery)::checkConfiguration);
	}

	@ParameterizedTest
	@ValueSource(strings = { "processhub.cluster.discovery=kubernetes", "processhub.cluster.discovery=multicast",
			"processhub.cluster.interface=10.0.*.*", "processhub.cluster.public-address=10.0.0.11" })
	void severalMachinesWithoutTlsAndQuorumAreRefused(String property) {
		assertThatRefusal(check(property)::checkConfiguration).withMessageContainingAll(
				"'processhub.cluster.ssl.bundle'", "'processhub.cluster.ssl.mode' to 'off'",
				"processhub.hubs.default.partition-tolerance.strategy", "'divergence'");
	}

	@ParameterizedTest
	@CsvSource({ "bundle=nodes,majority-quorum", "mode=off,divergence", "bundle=nodes,divergence",
			"mode=off,store-quorum" })
	void severalMachinesAreAcceptedIfTlsAndStrategyAreStated(String ssl, String strategy) {
		assertThatNoException().isThrownBy(check("processhub.cluster.discovery=kubernetes",
				"processhub.cluster.ssl." + ssl, STRATEGY + strategy)::checkConfiguration);
	}

	@Test
	void onlyTheHubWithoutStrategyIsNamed() {
		assertThatRefusal(check("processhub.cluster.discovery=kubernetes", "processhub.cluster.ssl.mode=off",
				STRATEGY + "divergence", "processhub.hubs.other.mailbox-capacity=10")::checkConfiguration)
			.withMessageContaining("hub 'other' has no quorum")
			.withMessageNotContainingAny("hub 'default'", "ssl");
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.2", "localhost", "::1", "[0:0:0:0:0:0:0:1]" })
	void loopbackAddressNeedsNoProtection(String address) {
		assertThatNoException().isThrownBy(check("processhub.cluster.interface=" + address)::checkConfiguration);
	}

	@Test
	void discoveryThroughTheDatabaseBringsItsOwnProtection() {
		withDatabase(Location.SERVER);
		assertThatNoException().isThrownBy(check("processhub.cluster.interface=10.0.*.*")::checkConfiguration);
	}

	@Test
	void memberOfTheApplicationIsRefusedOnlyIfItsClusterSpansMachines() {
		this.beanFactory.registerSingleton("config", new Config());
		DeploymentCheck check = check(CLOUD);
		check.checkConfiguration();
		check.checkCluster(false);
		assertThatRefusal(() -> check.checkCluster(true)).withMessageContaining("has nodes on other machines");
	}

	private void withDatabase(Location location) {
		this.beanFactory.registerSingleton("database", new StoreDatabase.Usable("H2", location));
		this.beanFactory.registerSingleton("nodes", new InMemoryNodeTable());
	}

	private DeploymentCheck check(String... properties) {
		MockEnvironment environment = new MockEnvironment();
		TestPropertyValues.of(properties).applyTo(environment);
		this.beanFactory.registerSingleton("environment", environment);
		return new DeploymentCheck(Binder.get(environment).bindOrCreate("processhub", ProcessHubProperties.class),
				this.beanFactory);
	}

	private static ThrowableAssertAlternative<InvalidHubPropertyException> assertThatRefusal(ThrowingCallable check) {
		return assertThatExceptionOfType(InvalidHubPropertyException.class).isThrownBy(check);
	}

}
