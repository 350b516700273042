/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;

import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Converts between {@link Flow.Publisher} and the stream types that methods declare. Any
 * multi-value reactive type for which Spring has an adapter is supported.
 */
public final class Publishers {

	private static final boolean REACTIVE_STREAMS = ClassUtils.isPresent("org.reactivestreams.FlowAdapters",
			Publishers.class.getClassLoader());

	private static final ClassValue<Boolean> STREAMS = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return type == Flow.Publisher.class || (REACTIVE_STREAMS && type.getTypeParameters().length == 1
					&& !type.getName().startsWith("java.") && Adapters.isStream(type));
		}

	};

	private Publishers() {
	}

	/**
	 * Return whether a return type makes a method a streaming method.
	 */
	public static boolean isStream(Class<?> type) {
		return STREAMS.get(type);
	}

	/**
	 * Convert the return value of a streaming method to a publisher.
	 * @throws IllegalStateException if the value is {@code null} or not a stream
	 */
	public static Flow.Publisher<?> from(@Nullable Object returned) {
		Assert.state(returned != null, "A streaming method must not return null");
		return (returned instanceof Flow.Publisher<?> publisher) ? publisher : Adapters.from(returned);
	}

	/**
	 * Convert a publisher to the type that a method declares.
	 * @param type a {@linkplain #isStream stream type}
	 */
	public static Object as(Class<?> type, Flow.Publisher<?> publisher) {
		return (type == Flow.Publisher.class) ? publisher : Adapters.as(type, publisher);
	}

	/**
	 * Return whether a publisher is one of Reactor's direct multicast sinks, which drop
	 * the items that a subscriber has not requested. A sink behind operators is not
	 * recognized, because an operator may buffer the items.
	 */
	public static boolean dropsUnrequestedItems(Flow.Publisher<?> publisher) {
		return REACTIVE_STREAMS && Adapters.isDirectSink(publisher);
	}

	/**
	 * Isolates the code that requires Reactive Streams on the class path.
	 */
	private static final class Adapters {

		static boolean isStream(Class<?> type) {
			ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
			return adapter != null && adapter.isMultiValue() && adapter.getReactiveType() == type;
		}

		static Flow.Publisher<?> from(Object returned) {
			return FlowAdapters.toFlowPublisher(adapter(returned.getClass()).toPublisher(returned));
		}

		static Object as(Class<?> type, Flow.Publisher<?> publisher) {
			return adapter(type).fromPublisher(FlowAdapters.toPublisher(publisher));
		}

		static boolean isDirectSink(Flow.Publisher<?> publisher) {
			// The class is not public
			String name = FlowAdapters.toPublisher(publisher).getClass().getName();
			return name.equals("reactor.core.publisher.SinkManyBestEffort");
		}

		private static ReactiveAdapter adapter(Class<?> type) {
			ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
			Assert.state(adapter != null, () -> "A " + type.getName() + " is not a stream type");
			return adapter;
		}

	}

}
