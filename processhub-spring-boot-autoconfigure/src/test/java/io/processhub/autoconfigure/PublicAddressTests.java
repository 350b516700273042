/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.PublicAddress;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link PublicAddressParser}, and for the member that its result configures.
 */
class PublicAddressTests {

	private static final String PROPERTY = "processhub.cluster.public-address";

	private final MockEnvironment environment = new MockEnvironment();

	@ParameterizedTest
	@CsvSource({ "10.0.0.11,10.0.0.11,true", "' 10.0.0.11:15701 ',10.0.0.11:15701,false",
			"fd00::11,fd00:0:0:0:0:0:0:11,true", "[FD00::11],fd00:0:0:0:0:0:0:11,true",
			"[fd00::11]:15701,[fd00:0:0:0:0:0:0:11]:15701,false" })
	void addressIsPublishedAndItsPortDisablesAutoIncrement(String value, String published, boolean autoIncrement) {
		ServerSocketEndpointConfig endpoint = endpoint(value);
		assertThat(endpoint.getPublicAddress()).isEqualTo(published);
		assertThat(endpoint.getPort()).isEqualTo(5701);
		assertThat(endpoint.isPortAutoIncrement()).isEqualTo(autoIncrement);
	}

	@Test
	void membersOnOtherMachinesNeedNoInterface() {
		this.environment.setProperty("processhub.cluster.members", "10.0.0.11,10.0.0.12:15701");
		assertThat(endpoint("10.0.0.11").getInterfaces().isEnabled()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "  " })
	void emptyValueKeepsTheNodeOnTheLoopbackAddress(String value) {
		assertStaysOnLoopback(endpoint(value));
	}

	@Test
	void standaloneNodeStaysOnTheLoopbackAddress() {
		this.environment.setProperty("processhub.cluster.discovery", "none");
		assertStaysOnLoopback(endpoint("10.0.0.11"));
	}

	@ParameterizedTest
	@CsvSource({ "host-1.example.org,", "host-1.example.org:15701,15701" })
	void hostNameIsResolvedToAnAddressThatOtherMachinesCanReach(String value, @Nullable Integer port) {
		InetAddress machine = InetAddress.ofLiteral("10.0.0.11");
		assertThat(PublicAddressParser.parse(value, (name) -> {
			assertThat(name).isEqualTo("host-1.example.org");
			return new InetAddress[] { InetAddress.ofLiteral("127.0.1.1"), machine };
		})).isEqualTo(new PublicAddress(machine, port));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { ":5701|has no host", "10.0.0.11:|its port", "10.0.0.11:0|its port", "10.0.0.11:65536|its port",
					"10.0.0.11:http|its port", "5701|neither a host name", "10.1|neither a host name",
					"10.0.0.256|neither a host name", "10.0.*.*|neither a host name", "[fd00::11|neither a host name",
					"10.0.0.11:15701:5701|neither a host name", "0.0.0.0|cannot connect", "::|cannot connect",
					"224.0.0.1|cannot connect", "fe80::1|cannot connect", "http://host-1:5701|URL",
					"10.0.0.11/24|network", "10.0.0.11 172.17.0.1|only one", "10.0.0.11,10.0.0.12|only one",
					"${HOST_IP}|placeholder", "host-1|cannot resolve the name 'host-1'" })
	void invalidValueIsRefusedWithItsCause(String value, String cause) {
		assertThatExceptionOfType(InvalidHubPropertyException.class)
			.isThrownBy(() -> PublicAddressParser.parse(value, (name) -> {
				throw new UnknownHostException(name);
			}))
			.withMessageContainingAll(PROPERTY, value, cause);
	}

	@Test
	void loopbackAddressIsRefusedUnlessTheNodeListensThere() {
		assertThatExceptionOfType(InvalidHubPropertyException.class).isThrownBy(() -> endpoint("127.0.0.1:15701"))
			.withMessageContaining("would only reach itself");
		this.environment.setProperty("processhub.cluster.interface", "127.0.0.1");
		assertThat(endpoint("127.0.0.1:15701").getPublicAddress()).isEqualTo("127.0.0.1:15701");
	}

	@Test
	void kubernetesDiscoveryIsRefused() {
		this.environment.setProperty("processhub.cluster.discovery", "kubernetes");
		assertThatExceptionOfType(InvalidHubPropertyException.class).isThrownBy(() -> endpoint("10.0.0.11"))
			.withMessageContaining("finds pods at their own addresses");
	}

	private static void assertStaysOnLoopback(ServerSocketEndpointConfig endpoint) {
		assertThat(endpoint.getPublicAddress()).isNull();
		assertThat(endpoint.getInterfaces().getInterfaces()).containsExactly("127.0.0.1");
	}

	private ServerSocketEndpointConfig endpoint(String value) {
		this.environment.setProperty(PROPERTY, value);
		ClusterSettings settings = ClusterSettingsMapper.map(
				Binder.get(this.environment).bindOrCreate("processhub.cluster", ClusterProperties.class), null,
				List.of(), null);
		Config config = HazelcastClusterConfig.create(settings);
		return (ServerSocketEndpointConfig) config.getAdvancedNetworkConfig()
			.getEndpointConfigs()
			.get(EndpointQualifier.MEMBER);
	}

}
