/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.web;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.MailboxFullException;
import io.processhub.NodeOverloadedException;
import io.processhub.NonTransientProcessException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessStartException;
import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.HubProcess;
import io.processhub.test.AutoConfigureTestProcessHub;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What controllers answer when a hub fails them, whatever web server there is.
 */
@SpringBootTest(classes = WebContract.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT)
@AutoConfigureTestProcessHub
abstract class WebContract {

	private final HttpClient client = HttpClient.newHttpClient();

	@Value("${local.server.port}")
	private int port;

	@ParameterizedTest
	@CsvSource({ "/calls/nobody, 404", "/answers/nobody, 404", "/failures/partitioned, 503", "/failures/full, 503",
			"/failures/overloaded, 503", "/failures/unavailable, 503", "/failures/permanent, 500",
			"/failures/late, 504", "/failures/key, 422", "/failures/nested, 503" })
	void failureOfAHubIsAProblemWithItsStatus(String path, int status) {
		HttpResponse<String> response = exchange("GET", path, "*/*");
		assertThat(response.statusCode()).isEqualTo(status);
		assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
		assertThat(JsonPath.<Integer>read(response.body(), "$.status")).isEqualTo(status);
		assertThat(JsonPath.<String>read(response.body(), "$.detail")).contains("process").doesNotContain("node-1");
	}

	@Test
	void unavailableProcessMayHaveHandledTheRequest() {
		assertThat(exchange("GET", "/failures/unavailable", "*/*").body()).contains("may or may not have been handled")
			.doesNotContain("Try again");
	}

	@Test
	void processThatExistsIsAConflict() {
		assertThat(exchange("POST", "/processes/a", "*/*").statusCode()).isEqualTo(200);
		HttpResponse<String> second = exchange("POST", "/processes/a", "application/json");
		assertThat(second.statusCode()).isEqualTo(409);
		assertThat(JsonPath.<String>read(second.body(), "$.detail")).isEqualTo("The process 'a' already exists.");
	}

	@ParameterizedTest
	@CsvSource({ "/failures/handled, 402", "/failures/wrapped, 422", "/failures/start, 500" })
	void whatTheApplicationHandlesIsLeftToIt(String path, int status) {
		assertThat(exchange("GET", path, "*/*").statusCode()).isEqualTo(status);
	}

	@Test
	void hubExceptionThatAHandlerHasWrappedIsTreatedLikeAnyExceptionOfTheApplication() {
		int withoutCause = exchange("GET", "/failures/own-in-handler", "*/*").statusCode();
		assertThat(exchange("GET", "/failures/wrapped-in-handler", "*/*").statusCode()).isEqualTo(withoutCause);
	}

	/**
	 * Return the status with which a browser gets the error page for a missing process.
	 */
	abstract int statusOfErrorPage();

	@Test
	void browserGetsAPage() {
		HttpResponse<String> response = exchange("GET", "/calls/nobody",
				"text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8");
		assertThat(response.statusCode()).isEqualTo(statusOfErrorPage());
		assertThat(response.headers().firstValue("Content-Type"))
			.hasValueSatisfying((type) -> assertThat(type).startsWith("text/html"));
	}

	@Test
	void streamOfAProcessIsServerSentEventsThatJustEndWhenTheHubStops() {
		HttpResponse<String> response = exchange("GET", "/events/clock", "text/event-stream");
		// Spring Framework 7.1 writes the optional space after the field name
		assertThat(response.body().replace("data: ", "data:").lines().filter((line) -> !line.isEmpty()))
			.containsExactly("data:tick", "data:tock");
		assertThat(exchange("GET", "/events/nobody", "text/event-stream").statusCode()).isEqualTo(404);
	}

	private HttpResponse<String> exchange(String method, String path, String accept) {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + this.port + path))
			.method(method, BodyPublishers.noBody())
			.header("Accept", accept)
			.build();
		try {
			return this.client.send(request, BodyHandlers.ofString());
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Plain.class, ClockProcess.class, Controller.class, Advice.class })
	static class Application {

	}

	@HubProcess("plain")
	static class Plain {

	}

	interface Clock {

		Flux<String> sounds();

	}

	@HubProcess(value = "clock", onDemand = "clock")
	static class ClockProcess implements Clock {

		@Override
		public Flux<String> sounds() {
			return Flux.just("tick", "tock");
		}

	}

	@RestController
	static class Controller {

		private final ProcessHubOperations hub;

		Controller(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@GetMapping("/calls/{id}")
		String call(@PathVariable String id) {
			return this.hub.<String>call(id, "question").join();
		}

		@GetMapping("/answers/{id}")
		CompletableFuture<String> answer(@PathVariable String id) {
			return this.hub.call(id, "question");
		}

		@GetMapping(path = "/events/{id}", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
		Flux<String> events(@PathVariable String id) {
			return this.hub.client(Clock.class, id)
				.sounds()
				.concatWith(Mono.delay(Duration.ofMillis(200))
					.then(Mono.error(new HubNotRunningException("default", null, "Stops on node-1"))));
		}

		@PostMapping("/processes/{id}")
		String start(@PathVariable String id) {
			return this.hub.start(ProcessSpec.of(id, "plain")).join().first();
		}

		@GetMapping("/failures/{kind}")
		String fail(@PathVariable String kind) {
			throw switch (kind) {
				case "partitioned" -> new HubPartitionedException("default", null, "No quorum on node-1");
				case "overloaded" -> new NodeOverloadedException("default", "a", "No memory on node-1");
				case "full" -> new MailboxFullException("default", "a", "Full on node-1");
				case "unavailable" -> new ProcessUnavailableException("default", "a", "Gone from node-1");
				case "permanent" -> new NonTransientProcessException("default", "a", "Too large on node-1", null);
				case "late" -> new CallTimeoutException("default", "a", "No answer from node-1");
				case "key" -> new IdempotencyKeyMismatchException("default", "a", "Used on node-1");
				case "wrapped" -> new OrderException(new ProcessUnavailableException("default", "a", "Gone"));
				case "start" -> new ProcessStartException("default", "a", "A bug");
				case "nested" -> fromHandler(new ProcessUnavailableException("default", "b", "Gone"));
				case "own-in-handler" -> fromHandler(new OrderException(new IllegalStateException("Sold out")));
				case "wrapped-in-handler" ->
					fromHandler(new OrderException(new ProcessNotFoundException("default", "b", "Gone")));
				default -> new HandledException();
			};
		}

		private static ProcessCallException fromHandler(RuntimeException thrown) {
			return new ProcessCallException("default", "a", thrown.getClass().getName(), "Failed", thrown);
		}

	}

	@RestControllerAdvice
	static class Advice {

		@ExceptionHandler
		ResponseEntity<String> handle(HandledException ex) {
			return ResponseEntity.status(HttpStatus.PAYMENT_REQUIRED).body("handled");
		}

	}

	static class HandledException extends ProcessUnavailableException {

		private static final long serialVersionUID = 1L;

		HandledException() {
			super("default", "a", "Gone");
		}

	}

	@ResponseStatus(HttpStatus.UNPROCESSABLE_CONTENT)
	static class OrderException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		OrderException(RuntimeException cause) {
			super("No order", cause);
		}

	}

}
