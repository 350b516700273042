/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.test.AutoConfigureTestProcessHub;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link EndpointPath} matches only the requests for the endpoint.
 */
@Tag("integration")
class EndpointPathTests {

	@ParameterizedTest
	@CsvSource({ "servlet, /shop/api, server.servlet.context-path=/shop, spring.mvc.servlet.path=/api",
			"reactive, /shop, spring.webflux.base-path=/shop, spring.mvc.servlet.path=/" })
	void onlyBodiesForTheEndpointAreRewritten(String type, String prefix, String contextPath, String servletPath) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class, Orders.class,
				Cart.class)
			.properties(contextPath, servletPath, "spring.main.web-application-type=" + type, "server.port=0",
					"server.shutdown=immediate", "management.endpoints.web.base-path=/",
					"management.endpoints.web.exposure.include=processhub",
					"management.endpoint.processhub.access=unrestricted")
			.run()) {
			RestClient client = RestClient
				.create("http://localhost:" + context.getEnvironment().getProperty("local.server.port") + prefix);
			assertThat(post(client, "/orders/processhub/1", "{\"argument\": {\"items\": 3}}"))
				.isEqualTo("{argument={items=3}}");
			post(client, "/processhub/default/processes/cart-1", "{\"type\": \"cart\", \"argument\": {\"items\": 3}}");
			assertThat(context.getBean(ProcessHubOperations.class).call("cart-1", "items", Integer.class).join())
				.isEqualTo(3);
		}
	}

	private static String post(RestClient client, String path, String json) {
		return client.post().uri(path).contentType(MediaType.APPLICATION_JSON).body(json).retrieve().body(String.class);
	}

	@EnableAutoConfiguration
	@AutoConfigureTestProcessHub
	static class Application {

	}

	@RestController
	static class Orders {

		@PostMapping("/orders/processhub/1")
		String order(@RequestBody Map<String, Object> body) {
			return body.toString();
		}

	}

	record Content(int items) {
	}

	@HubProcess(value = "cart", argumentType = Content.class)
	static class Cart {

		@OnMessage
		int items(String question, ProcessContext context) {
			return ((Content) context.argument()).items();
		}

	}

}
