/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Value;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The loads that change {@link Carts}.
 */
public final class CartLoads implements Verifiable {

	private static final int CARTS = 10_000;

	private static final int LINES_PER_KILOBYTE = 10;

	private final Map<String, Replies> replies = new ConcurrentHashMap<>();

	private final Set<String> createdPrefixes = new HashSet<>();

	private final AtomicLong newCarts = new AtomicLong();

	private final Carts carts;

	private final LoadContext context;

	private final boolean journaled;

	CartLoads(Carts carts, LoadContext context, @Value("${comparison.journal}") String retention) {
		this.carts = carts;
		this.context = context;
		this.journaled = !retention.isEmpty();
	}

	public Load spread(int callers) {
		return spread("cart-", callers);
	}

	public Load atomic(int callers) {
		return spread("atomic-", callers);
	}

	public Load audited(int callers) {
		this.context.jdbc().execute("""
				CREATE TABLE IF NOT EXISTS audit (
					id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, cart TEXT NOT NULL, change BIGINT NOT NULL);
				GRANT INSERT ON audit TO PUBLIC""");
		return spread(Carts.AUDITED, callers);
	}

	public Load hot(int callers) {
		return single("cart-hot", 1, callers);
	}

	public Load large() {
		return single("cart-large", 1000, 1);
	}

	public Load firstCall() {
		return Load.timed(1, () -> change("cart-new-" + this.newCarts.incrementAndGet(), 1));
	}

	private Load single(String id, int kilobytes, int callers) {
		change(id, kilobytes);
		return Load.timed(callers, () -> change(id, kilobytes));
	}

	private Load spread(String prefix, int callers) {
		int count = this.context.size(CARTS);
		if (this.createdPrefixes.add(prefix)) {
			AtomicInteger next = new AtomicInteger();
			Load.repeat(64, count, () -> change(prefix + next.getAndIncrement(), 1));
		}
		return Load.timed(callers, () -> change(prefix + ThreadLocalRandom.current().nextInt(count), 1));
	}

	private void change(String id, int kilobytes) {
		this.replies.merge(id, new Replies(1, this.carts.change(id, kilobytes * LINES_PER_KILOBYTE)), Replies::plus);
	}

	@Override
	public String verify() {
		Map<String, String> stored = new HashMap<>();
		this.context.jdbc()
			.query(this.carts.cartsQuery(), (row, number) -> stored.put(row.getString(1), row.getString(2)));
		assertThat(stored.size()).as("stored carts").isEqualTo(this.replies.size());
		this.replies.forEach((id, received) -> {
			JsonNode cart = JsonMapper.shared().readTree(stored.get(id));
			long count = received.count();
			assertThat(cart.findValues("quantity").stream().mapToLong(JsonNode::asLong).sum())
				.as("stored quantities of %s", id)
				.isEqualTo(count);
			assertThat(received.sum()).as("sum of the replies of %s", id).isEqualTo(count * (count + 1) / 2);
		});
		if (this.createdPrefixes.contains(Carts.AUDITED)) {
			assertThat(this.context.queryNumber("SELECT COUNT(*) FROM audit")).as("audit rows")
				.isEqualTo(changes(Carts.AUDITED));
		}
		if (this.journaled) {
			assertThat(this.context.queryNumber("SELECT COUNT(*) FROM processhub_journal")).as("journal entries")
				.isEqualTo(changes(""));
		}
		return "%d changes of %d carts".formatted(changes(""), stored.size());
	}

	private long changes(String prefix) {
		return this.replies.entrySet()
			.stream()
			.filter((entry) -> entry.getKey().startsWith(prefix))
			.mapToLong((entry) -> entry.getValue().count())
			.sum();
	}

	private record Replies(long count, long sum) {

		Replies plus(Replies other) {
			return new Replies(this.count + other.count, this.sum + other.sum);
		}

	}

}
