/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.Protocol;
import io.processhub.state.JournalSettings;
import io.processhub.state.PersistenceSettings;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for journals beside a node of an earlier release, which would not erase them.
 */
class MixedClusterJournalTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	@Test
	void nothingIsRecordedWhileAnOlderNodeIsPresent() {
		TestCluster cluster = new TestCluster();
		cluster.durability = Durability.STORE;
		cluster.onDemand = new OnDemand("p*", null);
		cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		cluster.types = (name) -> name.equals("older") ? List.of() : List.of(TestCluster.TYPE);
		cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(Durability.STORE, type.states().version(), type.states().json(),
					null, null, false, new JournalSettings(Duration.ofDays(1), false)));
		Member member = cluster.join("m1");
		Member older = cluster.begin("older");
		older.protocol = Protocol.OLDEST;
		cluster.await(older.engine.start());
		cluster.await(member.hub.call("p", "add"));
		assertThat(cluster.await(member.hub.journal("p")).items()).isEmpty();
		cluster.await(older.engine.stop(SECOND));
		cluster.advance(SECOND);
		cluster.await(member.hub.call("p", "add"));
		assertThat(cluster.await(member.hub.journal("p")).items()).hasSize(1);
	}

}
