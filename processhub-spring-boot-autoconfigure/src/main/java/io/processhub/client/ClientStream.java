/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.UnaryOperator;

import org.springframework.core.ResolvableType;

import io.processhub.supervisor.handler.DeclaredCollections;

/**
 * The publisher that a client returns from a streaming method. It converts items to the
 * declared type. If the stream fails, subscribers receive the exception that the process
 * threw, without the wrapping {@code ProcessCallException}.
 *
 * @param items the items as received from the process
 * @param type the item type that the method declares
 * @param thrown converts a failure to the exception that the process threw
 */
record ClientStream(Flow.Publisher<Object> items, ResolvableType type,
		UnaryOperator<Throwable> thrown) implements Flow.Publisher<Object> {

	@Override
	public void subscribe(Flow.Subscriber<? super Object> subscriber) {
		Objects.requireNonNull(subscriber, "'subscriber' must not be null");
		this.items.subscribe(new Flow.Subscriber<>() {

			@Override
			public void onSubscribe(Flow.Subscription subscription) {
				subscriber.onSubscribe(subscription);
			}

			@Override
			public void onNext(Object item) {
				subscriber.onNext(Objects.requireNonNull(DeclaredCollections.convert(item, type())));
			}

			@Override
			public void onError(Throwable failure) {
				subscriber.onError(thrown().apply(failure));
			}

			@Override
			public void onComplete() {
				subscriber.onComplete();
			}

		});
	}

}
