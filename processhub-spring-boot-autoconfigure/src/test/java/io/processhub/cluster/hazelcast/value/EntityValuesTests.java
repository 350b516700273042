/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.MessageSerializationException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for entities that Hibernate has loaded as values between nodes.
 */
@Tag("integration")
class EntityValuesTests {

	private static SessionFactory sessions;

	private final PayloadCodec codec = HazelcastClusterCodec.create("hub", SampleValues.ALLOWED, null);

	@BeforeAll
	static void createEntities() {
		sessions = new Configuration().addAnnotatedClass(Owner.class)
			.addAnnotatedClass(Pet.class)
			.setProperty("hibernate.connection.url", "jdbc:h2:mem:" + UUID.randomUUID())
			.setProperty("hibernate.hbm2ddl.auto", "create")
			.buildSessionFactory();
		sessions.inTransaction((session) -> {
			Owner owner = new Owner();
			Pet pet = new Pet();
			pet.owner = owner;
			Pet stray = new Pet();
			stray.id = 2;
			stray.tricks.add("sit");
			List.of(owner, pet, stray).forEach(session::persist);
		});
	}

	@AfterAll
	static void close() {
		sessions.close();
	}

	@Test
	void loadedCollectionArrivesAsAList() {
		byte[] bytes = sessions.fromSession((session) -> this.codec.encode(session.find(Pet.class, 2)));
		assertThat(((Pet) this.codec.decode(bytes)).tricks).isEqualTo(List.of("sit"));
	}

	@Test
	void lazyCollectionIsRefused() {
		assertRefused(sessions.fromSession((session) -> session.find(Owner.class, 1)), "pets", "lazy association");
	}

	@Test
	void lazyProxyIsRefused() {
		assertRefused(sessions.fromSession((session) -> session.find(Pet.class, 1)), "owner", "lazy proxy");
	}

	@Test
	void twoWayAssociationIsRefused() {
		sessions.inSession((session) -> assertRefused(session.find(Owner.class, 1), "pets[0].owner", "two-way"));
	}

	private void assertRefused(Object entity, String path, String reason) {
		assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> this.codec.encode(entity))
			.withMessageContainingAll("'" + path + "'", reason, "return a record");
	}

	@Entity(name = "Owner")
	static class Owner {

		@Id
		int id = 1;

		@OneToMany(mappedBy = "owner")
		List<Pet> pets = new ArrayList<>();

	}

	@Entity(name = "Pet")
	static class Pet implements Serializable {

		private static final long serialVersionUID = 1L;

		@Id
		int id = 1;

		@ManyToOne(fetch = FetchType.LAZY)
		@Nullable Owner owner;

		@ElementCollection
		List<String> tricks = new ArrayList<>();

	}

}
