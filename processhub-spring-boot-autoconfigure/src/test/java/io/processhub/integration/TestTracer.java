/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.ThreadLocalCurrentTraceContext;
import brave.propagation.TraceContext;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.brave.bridge.W3CPropagation;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;

import io.processhub.observation.HubObservations;

/**
 * The tracer of one node, put together as Spring Boot does it.
 */
public final class TestTracer implements AutoCloseable {

	final List<MutableSpan> spans = new CopyOnWriteArrayList<>();

	private final Tracing tracing;

	private final Tracer tracer;

	private final ObservationRegistry registry = ObservationRegistry.create();

	public TestTracer() {
		ThreadLocalCurrentTraceContext current = ThreadLocalCurrentTraceContext.newBuilder()
			.addScopeDecorator(MDCScopeDecorator.get())
			.build();
		this.tracing = Tracing.newBuilder()
			.currentTraceContext(current)
			.propagationFactory(new W3CPropagation())
			.supportsJoin(false)
			.traceId128Bit(true)
			.addSpanHandler(new SpanHandler() {

				@Override
				public boolean end(TraceContext context, MutableSpan span, Cause cause) {
					return TestTracer.this.spans.add(span);
				}

			})
			.build();
		this.tracer = new BraveTracer(this.tracing.tracer(), new BraveCurrentTraceContext(current));
		BravePropagator propagator = new BravePropagator(this.tracing);
		this.registry.observationConfig()
			.observationHandler(new FirstMatchingCompositeObservationHandler(
					new PropagatingSenderTracingObservationHandler<>(this.tracer, propagator),
					new PropagatingReceiverTracingObservationHandler<>(this.tracer, propagator),
					new DefaultTracingObservationHandler(this.tracer)));
	}

	public ObservationRegistry registry() {
		return this.registry;
	}

	HubObservations observations() {
		return new HubObservations(this.registry);
	}

	/**
	 * Do something in a new trace.
	 * @return what it returned, and the trace
	 */
	public <T> Traced<T> trace(Supplier<T> task) {
		Span span = this.tracer.nextSpan().name("test").start();
		Tracer.SpanInScope scope = this.tracer.withSpan(span);
		try {
			return new Traced<>(task.get(), span.context().traceId(), span.context().spanId());
		}
		finally {
			scope.close();
			span.end();
		}
	}

	/**
	 * Return the only span with a name.
	 */
	MutableSpan span(String name) {
		List<MutableSpan> named = this.spans.stream().filter((span) -> name.equals(span.name())).toList();
		if (named.size() != 1) {
			throw new IllegalStateException("There are %d spans '%s' in %s".formatted(named.size(), name, this.spans));
		}
		return named.get(0);
	}

	@Override
	public void close() {
		this.tracing.close();
	}

	/**
	 * What was done in a trace.
	 *
	 * @param result what came of it
	 * @param traceId the id of the trace
	 * @param spanId the id of the span around it
	 */
	public record Traced<T>(T result, String traceId, String spanId) {

	}

}
