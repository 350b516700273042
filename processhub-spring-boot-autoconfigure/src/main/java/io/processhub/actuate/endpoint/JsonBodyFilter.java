/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Allows nested JSON objects and arrays in request bodies for the
 * {@link ProcessHubEndpoint} in Spring WebFlux applications.
 *
 * @since 0.1.0
 */
public final class JsonBodyFilter implements WebFilter {

	private static final int MAX_SIZE = 16 * 1024 * 1024;

	private final EndpointPath path;

	public JsonBodyFilter(PathMappedEndpoints endpoints) {
		this.path = new EndpointPath(endpoints);
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		if (!request.getMethod().equals(HttpMethod.POST)
				|| !this.path.isAncestorOf(request.getPath().pathWithinApplication().value())) {
			return chain.filter(exchange);
		}
		return chain.filter(exchange.mutate().request(new JsonRequest(request)).build());
	}

	private static final class JsonRequest extends ServerHttpRequestDecorator {

		JsonRequest(ServerHttpRequest request) {
			super(request);
		}

		@Override
		public Flux<DataBuffer> getBody() {
			return DataBufferUtils.join(super.getBody(), MAX_SIZE).map(JsonRequest::toText).flux();
		}

		private static DataBuffer toText(DataBuffer buffer) {
			byte[] body = new byte[buffer.readableByteCount()];
			buffer.read(body);
			DataBufferUtils.release(buffer);
			return buffer.factory().wrap(NestedJson.toText(body));
		}

	}

}
