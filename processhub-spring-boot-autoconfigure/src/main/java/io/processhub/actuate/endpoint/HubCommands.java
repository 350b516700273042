/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.core.ProcessHubTemplate;

/**
 * Implements the write operations of the endpoint.
 */
final class HubCommands {

	static final String RETRY_MESSAGES = "retry-messages";

	private static final String REBALANCE = "rebalance";

	private static final String RESET_QUORUM = "reset-quorum";

	private static final String MOVE = "move";

	private static final String RESET = "reset";

	private static final String RESTART = "restart";

	private static final String DRAIN = "drain";

	private static final String UNDRAIN = "undrain";

	private static final String REPEAT_MESSAGE = "repeat-message";

	private static final String DROP_MESSAGE = "drop-message";

	private static final String REPEAT_REMINDER = "repeat-reminder";

	private static final String DROP_REMINDER = "drop-reminder";

	private static final Set<String> WITH_ID = Set.of(MOVE, RESTART, RESET, REPEAT_MESSAGE, DROP_MESSAGE,
			REPEAT_REMINDER, DROP_REMINDER, TaskRequestHandler.PAUSE, TaskRequestHandler.RESUME);

	private static final Set<String> ACTIONS = Set.of(REBALANCE, RESET_QUORUM, MOVE, RESTART, RESET, DRAIN, UNDRAIN,
			REPEAT_MESSAGE, DROP_MESSAGE, RETRY_MESSAGES, REPEAT_REMINDER, DROP_REMINDER, TaskRequestHandler.PAUSE,
			TaskRequestHandler.RESUME);

	private static final int ACCEPTED = 202;

	private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration MAX_DEADLINE = Duration.ofDays(1);

	private final HubCatalog catalog;

	private final StoreRequestHandler store;

	HubCommands(HubCatalog catalog, StoreRequestHandler store) {
		this.catalog = catalog;
		this.store = store;
	}

	/**
	 * Start a process and wait until it is running.
	 */
	void start(ProcessHubTemplate hub, String id, StartRequest request) {
		Set<String> types = hub.supervisor().types();
		String type = request.type();
		Assert.isTrue(StringUtils.hasText(type), () -> "Set the 'type' of the process to one of " + types);
		Object argument = this.catalog.argument(hub.hubId(), type, request.argument());
		ProcessSpec spec = ProcessSpec.of(id, type, argument)
			.withTag(request.tag())
			.withMetadata(pairs(request.metadata()))
			.withLabels(Objects.requireNonNullElse(request.labels(), List.<String>of()).toArray(String[]::new));
		StartOptions options = StartOptions.defaults();
		hub.start(List.of(spec),
				(request.nodes() != null) ? options.withChildMapping(Map.of(id, request.nodes())) : options)
			.join()
			.orThrow();
	}

	private static Map<String, String> pairs(@Nullable List<String> metadata) {
		Map<String, String> pairs = new LinkedHashMap<>();
		for (String pair : (metadata != null) ? metadata : List.<String>of()) {
			int separator = pair.indexOf('=');
			if (pair.startsWith("{")) {
				pairs.putAll(object(pair));
				continue;
			}
			Assert.isTrue(separator > 0,
					() -> ("Write 'metadata' as key=value, not as '%s'. If a value has a comma, write an object: "
							+ "{\"key\": \"value\"}")
						.formatted(pair));
			pairs.put(pair.substring(0, separator).trim(), pair.substring(separator + 1).trim());
		}
		return pairs;
	}

	private static Map<String, String> object(String json) {
		Map<String, String> pairs = new LinkedHashMap<>();
		try {
			JsonParserFactory.getJsonParser().parseMap(json).forEach((key, value) -> {
				Assert.isTrue(value != null && !(value instanceof Map) && !(value instanceof Collection),
						() -> "The value of '%s' in 'metadata' must be text".formatted(key));
				pairs.put(key, String.valueOf(value));
			});
		}
		catch (JsonParseException ex) {
			throw new IllegalArgumentException("The 'metadata' is not a JSON object: '%s'".formatted(json), ex);
		}
		return pairs;
	}

	/**
	 * Return whether the action of a request is supported. Also returns {@code true} for
	 * {@code null}, which stands for a request without an action.
	 */
	static boolean isKnown(@Nullable Object action) {
		return action == null || ACTIONS.contains(String.valueOf(action))
				|| DeadLetterRequestHandler.ACTIONS.contains(String.valueOf(action));
	}

	/**
	 * Return whether the action accepts parameters in the request body.
	 */
	static boolean takesBody(@Nullable Object action) {
		return WITH_ID.contains(String.valueOf(action)) || DRAIN.equals(action) || UNDRAIN.equals(action)
				|| RETRY_MESSAGES.equals(action) || DeadLetterRequestHandler.ACTIONS.contains(String.valueOf(action));
	}

	/**
	 * Run an action on the whole hub, a node, a process or a durable message.
	 * @param id the id of the process to move, restart or reset, or of the durable
	 * message or reminder
	 * @param node the name or id of a node; for a drain or undrain, {@code null} means
	 * the node that serves the request
	 * @param deadline how long a drain lets processes postpone their move before it moves
	 * them anyway
	 * @return a response with status 204 if the action has completed, 202 if it is still
	 * in progress, or an error status
	 */
	WebEndpointResponse<Object> run(ProcessHubTemplate hub, String action, @Nullable String id, @Nullable String node,
			@Nullable Duration deadline) {
		Assert.isTrue(deadline == null || DRAIN.equals(action) || !ACTIONS.contains(action),
				"Only 'drain' takes a 'deadline'. Leave it out");
		Assert.isTrue(!ACTIONS.contains(action) || id == null || WITH_ID.contains(action),
				() -> "Only 'move', 'restart', 'reset' and the actions on one message, reminder or task take an 'id'. Leave it out");
		return switch (action) {
			case REBALANCE -> await(runOnAllNodes(hub.hubId(), node, hub::rebalance));
			case RESET_QUORUM -> await(runOnAllNodes(hub.hubId(), node, hub::resetQuorum));
			case MOVE -> await(move(hub, id, node));
			case RESTART -> await(hub.supervisor().restart(processId(id, node)));
			case RESET -> await(hub.reset(processId(id, node)));
			case TaskRequestHandler.PAUSE, TaskRequestHandler.RESUME ->
				new TaskRequestHandler(this.store).change(hub, action, id, node);
			case DRAIN -> drain(hub, node, deadline);
			case UNDRAIN -> await((node != null) ? hub.undrain(node) : hub.undrain());
			case REPEAT_MESSAGE -> this.store.repeat(hub, messageId(id, node));
			case DROP_MESSAGE -> this.store.drop(hub, messageId(id, node));
			case REPEAT_REMINDER -> this.store.changeReminder(reminderId(id, node), hub::repeatReminder);
			case DROP_REMINDER -> this.store.changeReminder(reminderId(id, node), hub::dropReminder);
			default -> EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND,
					"The actions of a hub are 'rebalance', 'move', 'restart', 'reset', 'drain', 'undrain', 'reset-quorum', "
							+ "'pause-task', 'resume-task', 'repeat-dead-letters', 'drop-dead-letters', 'stop-bulk-operation', "
							+ "'repeat-reminder', 'drop-reminder', 'repeat-message', 'drop-message' and 'retry-messages'. To start a process, send a POST to 'processes/<id>'");
		};
	}

	private static WebEndpointResponse<Object> drain(ProcessHubOperations hub, @Nullable String node,
			@Nullable Duration deadline) {
		if (deadline == null) {
			return await((node != null) ? hub.drain(node) : hub.drain());
		}
		Assert.isTrue(deadline.compareTo(MAX_DEADLINE) <= 0, "The 'deadline' must not be longer than a day");
		return await((node != null) ? hub.drain(node, deadline) : hub.drain(deadline), deadline.plus(ACTION_TIMEOUT));
	}

	private static CompletableFuture<Void> runOnAllNodes(String hub, @Nullable String node,
			Supplier<CompletableFuture<Void>> action) {
		Assert.isTrue(node == null, () -> "This is done to all nodes of hub '%s'. Leave 'node' out".formatted(hub));
		return action.get();
	}

	private static CompletableFuture<Void> move(ProcessHubOperations hub, @Nullable String id, @Nullable String node) {
		if (id == null || node == null) {
			throw new IllegalArgumentException("Set the 'id' of the process, and the 'node' to move it to");
		}
		return hub.move(id, node);
	}

	private static String reminderId(@Nullable String id, @Nullable String node) {
		if (id == null || node != null) {
			throw new IllegalArgumentException("Set the 'id' of the reminder, and nothing else");
		}
		return id;
	}

	private static String processId(@Nullable String id, @Nullable String node) {
		if (id == null || node != null) {
			throw new IllegalArgumentException("Set the 'id' of the process, and nothing else");
		}
		return id;
	}

	private static long messageId(@Nullable String id, @Nullable String node) {
		if (id == null || !id.matches("\\d{1,18}") || node != null) {
			throw new IllegalArgumentException("Set the 'id' of the message, which is a number, and nothing else");
		}
		return Long.parseLong(id);
	}

	private static WebEndpointResponse<Object> await(CompletableFuture<Void> action) {
		return await(action, ACTION_TIMEOUT);
	}

	private static WebEndpointResponse<Object> await(CompletableFuture<Void> action, Duration timeout) {
		int status = action.thenApply((done) -> WebEndpointResponse.STATUS_NO_CONTENT)
			.completeOnTimeout(ACCEPTED, timeout.toMillis(), TimeUnit.MILLISECONDS)
			.join();
		return new WebEndpointResponse<>(status);
	}

	/**
	 * The parameters of a request to start a process.
	 *
	 * @param type the process type
	 * @param argument the argument as text
	 * @param tag the tag of the process
	 * @param metadata the metadata entries as {@code key=value}
	 * @param nodes the names of the nodes to run on, if the hub uses guided (manual)
	 * placement
	 * @param labels the labels that the node of the process must have
	 */
	record StartRequest(@Nullable String type, @Nullable String argument, @Nullable String tag,
			@Nullable List<String> metadata, @Nullable List<String> nodes, @Nullable List<String> labels) {

	}

}
