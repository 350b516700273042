/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.time.Duration;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Import;

import io.processhub.comparison.load.Cart;
import io.processhub.comparison.load.CartLoads;
import io.processhub.comparison.load.Carts;
import io.processhub.comparison.load.LoadContext;

/**
 * Carts in Pekko Cluster Sharding on one node, with durable state that the JDBC plugin
 * stores as JSON.
 */
@Import({ LoadContext.class, CartLoads.class })
class PekkoApplication implements Carts {

	private static final EntityTypeKey<Change> CARTS = EntityTypeKey.create(Change.class, "cart");

	private static final String CONFIGURATION = """
			pekko.actor.provider = cluster
			pekko.actor.serialization-bindings { "%s" = jackson-json }
			pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
			pekko.cluster.sharding.passivation.strategy = none
			pekko.persistence.state.plugin = jdbc-durable-state-store
			# Only SchemaUtils reads this key
			jdbc-durable-state-store.dao = none
			jdbc-durable-state-store.slick {
			  profile = "slick.jdbc.PostgresProfile$"
			  db { url = "%s", user = "%s", driver = org.postgresql.Driver }
			}
			""";

	private final ClusterSharding sharding;

	PekkoApplication(@Value("${spring.datasource.url}") String url,
			@Value("${spring.datasource.username}") String user) {
		ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "comparison", ConfigFactory
			.load(ConfigFactory.parseString(CONFIGURATION.formatted(Cart.class.getName(), url, user))));
		SchemaUtils.createIfNotExists("jdbc-durable-state-store", system).toCompletableFuture().join();
		Cluster cluster = Cluster.get(system);
		cluster.manager().tell(Join.create(cluster.selfMember().address()));
		this.sharding = ClusterSharding.get(system);
		this.sharding.init(Entity.of(CARTS, (context) -> new CartEntity(context.getEntityId())));
	}

	@Override
	public long change(String id, int lines) {
		return this.sharding.entityRefFor(CARTS, id)
			.<Long>ask((replyTo) -> new Change(lines, replyTo), Duration.ofMinutes(2))
			.toCompletableFuture()
			.join();
	}

	@Override
	public String cartsQuery() {
		return "SELECT persistence_id, convert_from(state_payload, 'UTF8') FROM durable_state";
	}

	private record Change(int lines, ActorRef<Long> replyTo) {

	}

	private static final class CartEntity extends DurableStateBehavior<Change, Cart> {

		CartEntity(String id) {
			super(PersistenceId.ofUniqueId(id));
		}

		@Override
		public Cart emptyState() {
			return Cart.empty();
		}

		@Override
		public CommandHandler<Change, Cart> commandHandler() {
			return (cart, change) -> Effect().persist(cart.change(change.lines()))
				.thenReply(change.replyTo(), Cart::changes);
		}

	}

}
