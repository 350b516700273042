/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.processhub.ProcessState;
import io.processhub.StoredQuery;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.OperatorAction;
import io.processhub.diagnostics.StatusWords;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} for the {@link ProcessHubEndpoint}
 * that adds the sub-resources of a hub and the write operations.
 * <p>
 * A process id that cannot be used in a URL path can be passed as the {@code id}
 * parameter instead.
 *
 * @since 0.1.0
 */
@EndpointWebExtension(endpoint = ProcessHubEndpoint.class)
@ImportRuntimeHints(ProcessHubEndpointWebExtension.Hints.class)
public class ProcessHubEndpointWebExtension {

	private static final int CREATED = 201;

	private final ProcessHubEndpoint delegate;

	private final ProcessHubs hubs;

	private final HubCommands commands;

	private final StoreRequestHandler store;

	private final DeadLetterRequestHandler letters;

	private final InspectionRequestHandler inspection;

	private final Sanitizer sanitizer;

	/**
	 * Create a new {@code ProcessHubEndpointWebExtension}.
	 * @param delegate the endpoint
	 * @param hubs the hubs
	 * @param catalog the source of the hubs' strategies and process types
	 * @param sanitizer the sanitizer that masks sensitive process metadata
	 * @param showStates whether the state of stored processes can be read
	 */
	public ProcessHubEndpointWebExtension(ProcessHubEndpoint delegate, ProcessHubs hubs, HubCatalog catalog,
			Sanitizer sanitizer, boolean showStates) {
		this.delegate = delegate;
		this.hubs = hubs;
		this.store = new StoreRequestHandler(showStates, StoreRequestHandler.TIMEOUT);
		this.commands = new HubCommands(catalog, this.store);
		this.letters = new DeadLetterRequestHandler(hubs, this.store);
		this.sanitizer = sanitizer;
		this.inspection = new InspectionRequestHandler(hubs, this.store, showStates);
	}

	@ReadOperation
	public WebEndpointResponse<Object> hub(@Selector String hub) {
		HubDescriptor descriptor = this.delegate.hub(hub);
		return (descriptor != null) ? new WebEndpointResponse<>(descriptor) : noSuchHub(hub);
	}

	// Actuator operations cannot have literal path segments, so one operation serves all
	// sub-resources. RequestChecks validates which parameters each of them accepts.
	@ReadOperation
	public WebEndpointResponse<Object> part(@Selector String hub, @Selector String part, @Nullable String id,
			@Nullable String prefix, @Nullable String tag, @Nullable String type, @Nullable String node,
			@Nullable ProcessState state, @Nullable Integer page, @Nullable Integer size, @Nullable String status,
			@Nullable String process, @Nullable Boolean asleep, @Nullable String cursor, @Nullable String cause,
			@Nullable String message, @Nullable String exception, @Nullable String error, @Nullable String before) {
		return on(hub, (operations) -> switch (part) {
			case "nodes" -> new WebEndpointResponse<>(new NodesDescriptor(NodeDescriptor.allOf(operations)));
			case "state-problems" -> new WebEndpointResponse<>(StateProblemsDescriptor.of(operations));
			case "tasks" -> new TaskRequestHandler(this.store).report(this.hubs, hub, (id != null) ? id : "");
			case "diagnostics" -> this.store.diagnostics(this.hubs, hub);
			case "requests" -> this.store.requests(this.hubs, hub, (id != null) ? id : "");
			case "inspect" -> this.inspection.inspect(hub, Objects.toString(id, ""));
			case "journal" -> this.inspection.journal(hub, Objects.toString(id, ""), cursor, size);
			case "processes" -> new WebEndpointResponse<>((id != null) ? process(operations, id)
					: ProcessPage.of(operations, new ProcessFilter(prefix, tag, type, node, state),
							(page != null) ? page : 0, ProcessPage.sizeOf(size)));
			case "messages" -> this.store.messages(this.hubs, operations,
					StringUtils.hasLength(status) ? status : "dead", process, cursor, ProcessPage.sizeOf(size));
			case "dead-letters" ->
				this.letters.summarize(hub, DeadLetterFilter.parse(cause, message, exception, process, error, before));
			case "bulk-operation" -> this.letters.progress(hub, id);
			case "failed-reminders" -> this.store.failedReminders(operations, cursor);
			case "stored" ->
				(id != null) ? this.store.state(operations, id) : this.store.processes(operations, new StoredQuery(type,
						prefix, tag, StatusWords.parsePassivated(status, asleep), cursor, ProcessPage.sizeOf(size)));
			default -> noSuchPart(part);
		});
	}

	@ReadOperation
	public WebEndpointResponse<Object> process(@Selector(match = Match.ALL_REMAINING) String[] path,
			@Nullable String id) {
		return switch ((path.length > 1) ? path[1] : "") {
			case "stored" -> on(path[0], (hub) -> this.store.state(hub, processId(path, id)));
			case "requests" -> on(path[0], (hub) -> this.store.requests(this.hubs, path[0], processId(path, id)));
			case "inspect" -> on(path[0], (hub) -> this.inspection.inspect(path[0], processId(path, id)));
			case "journal" -> on(path[0], (hub) -> this.inspection.journal(path[0], processId(path, id), null, null));
			case "tasks" -> on(path[0],
					(hub) -> new TaskRequestHandler(this.store).report(this.hubs, path[0], processId(path, id)));
			default -> onProcess(path, id, (hub, processId) -> new WebEndpointResponse<>(process(hub, processId)));
		};
	}

	@WriteOperation
	public WebEndpointResponse<Object> run(@Selector String hub, @Selector String action) {
		return runWith(hub, action, null, null, null, null, null, null, null, null, null, null, null, null,
				SecurityContext.NONE);
	}

	// Handle the action requests that have a JSON body. Actuator routes only such
	// requests to a write operation with parameters, so requests without a body need the
	// separate operation run().
	@WriteOperation
	public WebEndpointResponse<Object> runWith(@Selector String hub, @Selector String action, @Nullable String id,
			@Nullable String node, @Nullable Duration deadline, @Nullable String status, @Nullable String message,
			@Nullable String exception, @Nullable String cause, @Nullable String process, @Nullable String error,
			@Nullable String before, @Nullable String confirm, @Nullable String rate, SecurityContext security) {
		String operator = operator(security);
		return on(hub, (operations) -> switch (action) {
			case HubCommands.RETRY_MESSAGES ->
				this.letters.retry(hub, BulkRequest.forGroup(status, message, exception).by(operator));
			case DeadLetterRequestHandler.REPEAT, DeadLetterRequestHandler.DROP -> this.letters.start(hub, action,
					DeadLetterFilter.parse(cause, message, exception, process, error, before), confirm, rate, operator);
			case DeadLetterRequestHandler.STOP -> this.letters.stop(hub, id);
			default -> new OperatorAction(action, id, operator).perform(this.hubs, hub,
					() -> this.commands.run(operations, action, id, node, deadline), WebEndpointResponse::getStatus);
		});
	}

	@WriteOperation
	public WebEndpointResponse<Object> start(@Selector(match = Match.ALL_REMAINING) String[] path, @Nullable String id,
			@Nullable String type, @Nullable String argument, @Nullable String tag, @Nullable List<String> metadata,
			@Nullable List<String> nodes, @Nullable List<String> labels, SecurityContext security) {
		return onProcess(path, id, (hub, processId) -> {
			this.commands.start(hub, processId,
					new HubCommands.StartRequest(type, argument, tag, metadata, nodes, labels));
			new OperatorAction("start", processId, operator(security)).record(this.hubs, hub.hubId());
			// Respond without a body if the process has already terminated
			return hub.contains(processId) ? new WebEndpointResponse<>(process(hub, processId), CREATED)
					: new WebEndpointResponse<>(CREATED);
		});
	}

	@DeleteOperation
	public WebEndpointResponse<Object> stop(@Selector(match = Match.ALL_REMAINING) String[] path, @Nullable String id,
			SecurityContext security) {
		return onProcess(path, id, (hub, processId) -> {
			if (id == null) {
				this.inspection.checkUnambiguous(hub.hubId(), processId);
			}
			// Record the action first, because a stopped process gets no more entries
			new OperatorAction("stop", processId, operator(security)).record(this.hubs, hub.hubId());
			hub.stop(processId).join().orThrow();
			return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
		});
	}

	private static String operator(SecurityContext security) {
		return OperatorAction.operator("endpoint", security.getPrincipal());
	}

	private ProcessDescriptor process(ProcessHubTemplate hub, String id) {
		return hub.lookup(id)
			.map((process) -> ProcessDescriptor.of(hub, process, this.sanitizer))
			.orElseThrow(() -> this.inspection.notActive(hub.hubId(), id));
	}

	private WebEndpointResponse<Object> on(String hub, HubRequest request) {
		return this.hubs.ids().contains(hub) ? EndpointResponses.execute(() -> request.execute(this.hubs.get(hub)))
				: noSuchHub(hub);
	}

	/**
	 * Run a request against the process at {@code <hub>/processes/<id>}. The endpoint
	 * operations receive this whole path as one {@code ALL_REMAINING} selector. A
	 * separate selector for {@code <hub>} does not work, because Spring WebFlux would
	 * still include the hub segment in the remaining path.
	 */
	private WebEndpointResponse<Object> onProcess(String[] path, @Nullable String id, ProcessRequest request) {
		String part = (path.length > 1) ? path[1] : "";
		return on((path.length > 0) ? path[0] : "", (hub) -> switch (part) {
			case "tasks" -> EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND,
					"There is no such operation on 'tasks'. Use 'pause-task', 'resume-task' or 'drop-message'");
			case "processes" -> request.execute(hub, processId(path, id));
			case "inspect", "journal", "messages", "requests", "stored" ->
				EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND,
						"There is no such operation on '%s'. Use 'repeat-message', 'drop-message' or 'processes/<id>'"
							.formatted(part));
			default -> noSuchPart(part);
		});
	}

	private static String processId(String[] path, @Nullable String id) {
		String inPath = Arrays.stream(path).skip(2).collect(Collectors.joining("/"));
		Assert.isTrue(id == null || inPath.isEmpty() || id.equals(inPath),
				() -> "The path names the process '%s', but 'id' is '%s'. Leave one of them out".formatted(inPath, id));
		return (id != null) ? id : inPath;
	}

	private WebEndpointResponse<Object> noSuchHub(String hub) {
		return EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND,
				"There is no hub '%s' in this application. Its hubs are %s".formatted(hub, this.hubs.ids()));
	}

	private static WebEndpointResponse<Object> noSuchPart(String part) {
		return EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND,
				"A hub has 'nodes', 'processes', 'stored', 'messages', 'dead-letters', 'bulk-operation', 'failed-reminders', 'requests', 'inspect', 'journal', 'tasks', 'diagnostics' and 'state-problems', but no '%s'"
					.formatted(part));
	}

	/**
	 * The nodes of a hub.
	 *
	 * @param nodes the nodes, the oldest first
	 */
	public record NodesDescriptor(List<NodeDescriptor> nodes) implements OperationResponseBody {

	}

	/**
	 * A request that is executed against a hub.
	 */
	@FunctionalInterface
	private interface HubRequest {

		WebEndpointResponse<Object> execute(ProcessHubTemplate hub);

	}

	/**
	 * A request that is executed against a process.
	 */
	@FunctionalInterface
	private interface ProcessRequest {

		WebEndpointResponse<Object> execute(ProcessHubTemplate hub, String id);

	}

	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(), HubDescriptor.class,
					NodesDescriptor.class, StateProblemsDescriptor.class, ProcessPage.class, ProcessDescriptor.class,
					EndpointResponses.ErrorBody.class, StoreRequestHandler.MessagesDescriptor.class,
					StoreRequestHandler.RemindersDescriptor.class, StoreRequestHandler.StoredProcessesDescriptor.class);
		}

	}

}
