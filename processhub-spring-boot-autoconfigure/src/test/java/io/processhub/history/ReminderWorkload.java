/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Sets a reminder in one new process after another, and activates some of them again
 * before the reminder is due.
 */
final class ReminderWorkload extends DeliveryWorkload {

	private static final int LONGEST_DELAY_SECONDS = 20;

	private static final int RECENT = 15;

	private final String prefix;

	private final AtomicInteger count = new AtomicInteger();

	ReminderWorkload(List<Node> nodes, String prefix) {
		super(nodes);
		this.prefix = prefix;
	}

	@Override
	public List<Client> clients(Node node) {
		return List.of(new Client(Duration.ofMillis(1500), (random) -> {
			int existing = this.count.get();
			if (existing > 0 && random.nextInt(3) == 0) {
				node.ask("activate", this.prefix + random.nextInt(Math.max(0, existing - RECENT), existing));
			}
			else {
				schedule(node, "remind", this.prefix + this.count.getAndIncrement(),
						random.nextInt(2, LONGEST_DELAY_SECONDS));
			}
		}));
	}

	@Override
	public Collection<String> ids() {
		return IntStream.range(0, this.count.get()).mapToObj((index) -> this.prefix + index).toList();
	}

}
