/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StreamUtils;

import io.processhub.ProcessHubOperations;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.OperatorAction;

/**
 * Handles dashboard requests for both the servlet and the reactive stack. Requests that
 * change a hub are rejected if the dashboard is read-only. The methods of this class may
 * block.
 */
final class DashboardRoutes {

	/**
	 * The headers of every response. The content security policy lets the page load only
	 * its own resources and forbids creating markup from strings.
	 */
	static final Map<String, String> HEADERS = Map.of("Content-Security-Policy",
			"default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
					+ "base-uri 'self'; form-action 'none'; frame-ancestors 'none'; "
					+ "require-trusted-types-for 'script'; trusted-types 'none'",
			"X-Content-Type-Options", "nosniff", "Referrer-Policy", "no-referrer", "X-Frame-Options", "DENY",
			"Cross-Origin-Resource-Policy", "same-origin", "Cache-Control", "no-store",
			// Turn off response buffering in Nginx, which would delay server-sent events
			"X-Accel-Buffering", "no");

	/**
	 * The names of all sub-paths that the dashboard serves. If the dashboard shares its
	 * path with the actuator endpoint, these names take precedence, so the endpoint
	 * cannot show a hub that has one of them as its id.
	 */
	static final List<String> PARTS = List.of("""
			actions.js address.js dashboard.css dashboard.js elements.js icon.svg listing.js words.js hubs
			pending.js placement.js process.css process.js search.js steps.js timeline.js process process-report
			process-journal search search-passivated open-requests stored-state places
			cells.js columns.js events names move drain undrain
			charts.js overview.css overview.js load-report
			cards.js tasks.css tasks.js task-report pause-task resume-task
			list-stored list-reminders repeat-reminder drop-reminder
			store.js list-messages repeat-message drop-message retry-messages
			letters.css letters.js progress.js dead-letters repeat-dead-letters drop-dead-letters
			bulk-operation stop-bulk-operation
			""".split("\\s+"));

	static final DashboardResponse TOO_MANY_VIEWERS = DashboardResponse.text(HttpURLConnection.HTTP_UNAVAILABLE,
			"Too many pages are connected, or this node is shutting down.");

	private static final DashboardResponse NOT_FOUND = DashboardResponse.text(HttpURLConnection.HTTP_NOT_FOUND,
			"Not found.");

	private static final Pattern FILE = Pattern.compile("/([a-z]+\\.(css|js|svg))");

	private static final Map<String, String> TYPES = Map.of("css", "text/css", "js", "text/javascript", "svg",
			"image/svg+xml");

	private final ProcessHubs hubs;

	private final DashboardFeed feed;

	private final DashboardTasks tasks;

	private final DashboardStore store;

	private final DashboardDeadLetters letters;

	private final boolean readOnly;

	private final DashboardProcess process;

	DashboardRoutes(ProcessHubs hubs, DashboardFeed feed, boolean readOnly, boolean showStates) {
		this.hubs = hubs;
		this.feed = feed;
		this.store = new DashboardStore(showStates, DashboardStore.TIMEOUT);
		this.letters = new DashboardDeadLetters(hubs, this.store);
		this.readOnly = readOnly;
		this.tasks = new DashboardTasks(hubs, this.store);
		this.process = new DashboardProcess(hubs, this.store);
	}

	/**
	 * Return whether a request for the dashboard's root path is meant for the actuator
	 * endpoint that has the same path.
	 * @param accept the value of the {@code Accept} header
	 */
	static boolean isForEndpoint(@Nullable String accept) {
		return accept != null && accept.contains("json") && !accept.contains("text/html");
	}

	String allowedMethods() {
		return this.readOnly ? "GET, HEAD" : "GET, HEAD, POST";
	}

	/**
	 * Return whether a request opens the event stream, and so needs a {@link Viewer}
	 * instead of a single response.
	 */
	boolean isStream(DashboardRequest request) {
		return request.method().equals("GET") && request.path().equals("/events")
				&& this.hubs.ids().contains(request.hub());
	}

	boolean add(Viewer viewer) {
		return this.feed.add(viewer);
	}

	DashboardResponse reply(DashboardRequest request) throws IOException {
		if (!this.readOnly && request.method().equals("POST")) {
			return act(request);
		}
		if (!request.isRead()) {
			return DashboardResponse.text(HttpURLConnection.HTTP_BAD_METHOD,
					this.readOnly ? "The dashboard is read-only." : "The dashboard does not support this method.");
		}
		Matcher file = FILE.matcher(request.path());
		if (request.path().isEmpty() || request.path().equals("/")) {
			return page(request);
		}
		if (file.matches()) {
			String content = read(file.group(1));
			return content.isEmpty() ? NOT_FOUND : new DashboardResponse(HttpURLConnection.HTTP_OK,
					TYPES.getOrDefault(file.group(2), "text/plain"), content);
		}
		if (request.path().equals("/hubs")) {
			return DashboardResponse.json(DashboardJson.write(this.hubs, !this.readOnly, this.store.showsStates()));
		}
		return this.hubs.ids().contains(request.hub()) ? query(request, this.hubs.get(request.hub())) : NOT_FOUND;
	}

	/**
	 * Return the HTML page with a base URL that lets it find its resources whether or not
	 * the request URL ends with a slash. The base URL is relative, because a reverse
	 * proxy may have added a prefix.
	 */
	private static DashboardResponse page(DashboardRequest request) throws IOException {
		String address = request.mapping() + request.path();
		String base = address.endsWith("/") ? "./" : address.substring(address.lastIndexOf('/') + 1) + "/";
		return new DashboardResponse(HttpURLConnection.HTTP_OK, "text/html",
				read("index.html").replace("<base href=\"./\">", "<base href=\"" + base + "\">"));
	}

	private static String read(String name) throws IOException {
		try (InputStream content = DashboardRoutes.class.getResourceAsStream("page/" + name)) {
			return StreamUtils.copyToString(content, StandardCharsets.UTF_8);
		}
	}

	private DashboardResponse query(DashboardRequest request, ProcessHubOperations hub) {
		return switch (request.path()) {
			case "/events" -> new DashboardResponse(HttpURLConnection.HTTP_OK, "text/event-stream", "");
			case "/task-report" -> this.tasks.report(request);
			case "/load-report" -> this.store.report(this.hubs, request.hub());
			case "/open-requests" -> this.store.requests(this.hubs, request);
			case "/process" -> json(hub.lookup(request.parameter("id"))
				.map((process) -> DashboardJson.write(ProcessDetails.of(hub, process))));
			case "/process-report" -> this.process.report(request);
			case "/process-journal" -> this.process.journal(request);
			case "/search-passivated" -> this.process.search(request);
			case "/search" -> DashboardResponse
				.json(DashboardJson.writeMatches(this.feed.snapshot(hub.hubId()), request.parameter("prefix").strip()));
			case "/places" -> DashboardResponse
				.json(DashboardJson.writePlaces(this.feed.snapshot(hub.hubId()), request.parameter("id")));
			case "/names" ->
				json(Optional.ofNullable(this.feed.snapshot(hub.hubId()).nodes().get(request.parameter("node")))
					.map((node) -> DashboardJson.writeNames(node, index(request.parameter("from")))));
			case "/dead-letters" -> this.letters.summarize(request);
			case "/bulk-operation" -> this.letters.progress(request);
			default -> this.store.read(this.hubs, hub, request.path(), request::parameter).orElse(NOT_FOUND);
		};
	}

	private static DashboardResponse json(Optional<String> json) {
		return json.map(DashboardResponse::json).orElse(NOT_FOUND);
	}

	private static int index(String from) {
		return from.matches("\\d{1,9}") ? Integer.parseInt(from) : 0;
	}

	private DashboardResponse act(DashboardRequest request) {
		if (!request.fromPage()) {
			return DashboardResponse.text(HttpURLConnection.HTTP_FORBIDDEN,
					"Only the dashboard itself can do this. Use the Actuator endpoint instead.");
		}
		if (!this.hubs.ids().contains(request.hub())) {
			return NOT_FOUND;
		}
		return new OperatorAction(request.path().replaceFirst("^/", ""), request.parameter("id"), request.operator())
			.perform(this.hubs, request.hub(), () -> perform(request), DashboardResponse::status);
	}

	private DashboardResponse perform(DashboardRequest request) {
		ProcessHubOperations hub = this.hubs.get(request.hub());
		String id = request.parameter("id");
		return DashboardActions.run(hub, request.path(), id, request.parameter("node"))
			.map((result) -> DashboardResponse
				.text(result.done() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_CONFLICT, result.text()))
			.or(() -> this.letters.change(request))
			.or(() -> this.tasks.change(request))
			.or(() -> this.store.change(hub, request.path(), id))
			.orElse(NOT_FOUND);
	}

}
