/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ListenAddress}.
 */
class ListenAddressTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			jdbc:postgresql://db-1.example:5432,db_2/app?ssl=true         | db-1.example db_2
			jdbc:postgresql://[fd00::1]:5432,[::1]/app                    | fd00::1 ::1
			jdbc:postgresql:app?sslrootcert=file://certificates/ca        | ''
			jdbc:postgresql:///app?socketFactory=com.example.Factory      | ''
			jdbc:mysql:replication://user:secret@a:3306,b/app             | a b
			jdbc:mysql://user:secret@[a:3306,b:3306]/app                  | a b
			jdbc:mysql://(host=a,port=1),(port=2,host=b)/app              | a b
			jdbc:mariadb://address=(host=fd00::1)(port=3306)/app          | fd00::1
			jdbc:h2:tcp://a:9092/~/app;MODE=MySQL                         | a
			""")
	void hostsAreReadFromUrl(String url, String hosts) {
		assertThat(String.join(" ", ListenAddress.hosts(url))).isEqualTo(hosts);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			jdbc:postgresql://v4/app                   | 192.0.2.1              | 192.0.2.1
			jdbc:postgresql://v6/app                   | 2001:db8:0:0:0:0:0:1   | 2001:db8:0:0:0:0:0:1
			jdbc:postgresql://unknown,localhost,v4/app | 192.0.2.1              | 192.0.2.1
			jdbc:postgresql://localhost/app            | 127.0.0.1              | 192.0.2.9
			jdbc:postgresql:///app                     | 127.0.0.1              | 192.0.2.9
			jdbc:h2:tcp://v4/app                       | 192.0.2.1              | 192.0.2.1
			jdbc:h2:mem:app                            | 127.0.0.1              | 127.0.0.1
			jdbc:h2:~/app;AUTO_SERVER=TRUE             | 127.0.0.1              | 127.0.0.1
			""")
	void addressFollowsRouteToDatabase(String url, String onHost, String inContainer) throws UnknownHostException {
		Map<String, List<InetAddress>> routes = Map.of("v4", List.of(InetAddress.getByName("192.0.2.1")), "v6",
				List.of(InetAddress.getByName("2001:db8::1")), "localhost", List.of(InetAddress.getByName("::1")),
				"unknown", List.of());
		InetAddress container = InetAddress.getByName("192.0.2.9");
		assertThat(ListenAddress.choose(url, routes::get, () -> null)).isEqualTo(onHost);
		assertThat(ListenAddress.choose(url, routes::get, () -> container)).isEqualTo(inContainer);
	}

}
