/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lets accounts send durable messages to each other.
 */
final class TransferWorkload extends DeliveryWorkload {

	private static final int ACCOUNTS = 8;

	private final List<String> ids;

	TransferWorkload(List<Node> nodes, String prefix) {
		super(nodes);
		this.ids = IntStream.range(0, ACCOUNTS).mapToObj((index) -> prefix + index).toList();
	}

	@Override
	public List<Client> clients(Node node) {
		return Collections.nCopies(2, new Client(Duration.ofMillis(800), (random) -> {
			int sender = random.nextInt(ACCOUNTS);
			int recipient = (sender + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
			schedule(node, "transfer", this.ids.get(sender), this.ids.get(recipient));
		}));
	}

	@Override
	public Collection<String> ids() {
		return this.ids;
	}

}
