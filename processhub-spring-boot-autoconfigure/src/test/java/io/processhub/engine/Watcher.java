/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;

/**
 * A subscriber that asks for items when it is told to.
 */
final class Watcher extends BaseSubscriber<Long> {

	final List<Long> items = new ArrayList<>();

	@Nullable Throwable error;

	boolean complete;

	private final long first;

	private Watcher(long first) {
		this.first = first;
	}

	/**
	 * Subscribe, and take all items.
	 */
	static Watcher of(Flux<Long> stream) {
		return stream.subscribeWith(new Watcher(Long.MAX_VALUE));
	}

	/**
	 * Subscribe, and take one item for now.
	 */
	static Watcher slow(Flux<Long> stream) {
		return stream.subscribeWith(new Watcher(1));
	}

	@Override
	protected void hookOnSubscribe(Subscription subscription) {
		request(this.first);
	}

	@Override
	protected void hookOnNext(Long item) {
		this.items.add(item);
	}

	@Override
	protected void hookOnError(Throwable failure) {
		this.error = failure;
	}

	@Override
	protected void hookOnComplete() {
		this.complete = true;
	}

}
