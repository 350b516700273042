/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;

import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;

import io.processhub.core.ProcessHubs;

/**
 * Serves the dashboard in a WebFlux application. As a {@link HandlerMapping}, it runs
 * behind the application's web filters, which therefore apply to the dashboard.
 */
public final class DashboardHandlerMapping implements HandlerMapping, Ordered {

	/**
	 * The order of this mapping, which precedes the mapping of the actuator endpoints
	 * because the dashboard may have the same path as an endpoint.
	 */
	private static final int ORDER = -101;

	private final ApplicationContext context;

	private final DashboardRoutes routes;

	private final String path;

	private final boolean shared;

	/**
	 * Create a new {@code DashboardHandlerMapping}.
	 * @param context the context whose web server serves the dashboard
	 * @param feed the feed that pushes changes to open pages
	 * @param readOnly whether actions are disabled
	 * @param showStates whether the dashboard shows the state of stored processes
	 * @param path the path of the dashboard
	 * @param shared whether the actuator endpoint has the same path
	 */
	public DashboardHandlerMapping(ApplicationContext context, DashboardFeed feed, boolean readOnly, boolean showStates,
			String path, boolean shared) {
		this.context = context;
		this.routes = new DashboardRoutes(context.getBean(ProcessHubs.class), feed, readOnly, showStates);
		this.path = path;
		this.shared = shared;
	}

	@Override
	public int getOrder() {
		return ORDER;
	}

	@Override
	public Mono<Object> getHandler(ServerWebExchange exchange) {
		ServerHttpRequest request = exchange.getRequest();
		String address = request.getPath().pathWithinApplication().value();
		// Ignore requests to a separate management server, which also detects the handler
		// mappings of its parent context
		if (exchange.getApplicationContext() != this.context
				|| !(address.equals(this.path) || address.startsWith(this.path + "/"))) {
			return Mono.empty();
		}
		DashboardRequest converted = new DashboardRequest(request.getMethod().name(), this.path,
				address.substring(this.path.length()), request.getQueryParams()::getFirst,
				request.getHeaders().containsHeader(DashboardActions.HEADER), null);
		if (this.shared && isForEndpoint(converted.path(), request.getHeaders())) {
			return Mono.empty();
		}
		return Mono.just((WebHandler) (current) -> current.getPrincipal()
			.map(converted::withUser)
			.defaultIfEmpty(converted)
			.flatMap((identified) -> handle(identified, current.getResponse())));
	}

	private static boolean isForEndpoint(String path, HttpHeaders headers) {
		return path.isEmpty() ? DashboardRoutes.isForEndpoint(headers.getFirst(HttpHeaders.ACCEPT))
				: !path.equals("/") && !DashboardRoutes.PARTS.contains(path.substring(1));
	}

	private Mono<Void> handle(DashboardRequest request, ServerHttpResponse response) {
		DashboardRoutes.HEADERS.forEach(response.getHeaders()::set);
		response.getHeaders().set(HttpHeaders.ALLOW, this.routes.allowedMethods());
		if (!this.routes.isStream(request)) {
			return blocking(() -> this.routes.reply(request)).flatMap((reply) -> write(response, reply));
		}
		ReactiveViewer viewer = new ReactiveViewer(request.hub());
		return blocking(() -> this.routes.add(viewer))
			.flatMap((added) -> added ? viewer.writeTo(response) : write(response, DashboardRoutes.TOO_MANY_VIEWERS))
			.doFinally((signal) -> viewer.end());
	}

	private static <T> Mono<T> blocking(Callable<T> task) {
		return Mono.fromCallable(task).subscribeOn(Schedulers.boundedElastic());
	}

	private static Mono<Void> write(ServerHttpResponse response, DashboardResponse reply) {
		byte[] content = reply.body().getBytes(StandardCharsets.UTF_8);
		response.setRawStatusCode(reply.status());
		response.getHeaders().setContentType(new MediaType(MediaType.valueOf(reply.type()), StandardCharsets.UTF_8));
		response.getHeaders().setContentLength(content.length);
		return response.writeWith(Mono.fromSupplier(() -> response.bufferFactory().wrap(content)));
	}

	/**
	 * A {@link Viewer} that sends events to a browser page through WebFlux.
	 */
	private static final class ReactiveViewer implements Viewer {

		private final Sinks.Many<byte[]> events = Sinks.many()
			.unicast()
			.onBackpressureBuffer(new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS));

		private final Sinks.Empty<Void> ended = Sinks.empty();

		private final String hub;

		private volatile boolean closed;

		ReactiveViewer(String hub) {
			this.hub = hub;
		}

		Mono<Void> writeTo(ServerHttpResponse response) {
			response.getHeaders().setContentType(new MediaType(MediaType.TEXT_EVENT_STREAM, StandardCharsets.UTF_8));
			return response.writeAndFlushWith(this.events.asFlux()
				.takeUntilOther(this.ended.asMono())
				.map((event) -> Mono.just(response.bufferFactory().wrap(event))));
		}

		@Override
		public String hub() {
			return this.hub;
		}

		@Override
		public boolean isClosed() {
			return this.closed;
		}

		@Override
		public void send(byte[] message) {
			if (this.events.tryEmitNext(message).isFailure()) {
				end();
			}
		}

		@Override
		public void end() {
			this.closed = true;
			this.ended.tryEmitEmpty();
		}

	}

}
