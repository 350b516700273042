/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.util.StreamUtils;

import io.processhub.ProcessHubOperations;
import io.processhub.core.ProcessHubs;

/**
 * Serves the dashboard page and its data. Only reads, unless the application allows more.
 * Must be mapped to a path and everything below it.
 *
 * @since 0.1.0
 */
public final class DashboardServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	/**
	 * The page can only load what comes with it, and makes no markup of text.
	 */
	private static final Map<String, String> HEADERS = Map.of("Content-Security-Policy",
			"default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
					+ "base-uri 'self'; form-action 'none'; frame-ancestors 'none'; "
					+ "require-trusted-types-for 'script'; trusted-types 'none'",
			"X-Content-Type-Options", "nosniff", "Referrer-Policy", "no-referrer", "X-Frame-Options", "DENY",
			"Cross-Origin-Resource-Policy", "same-origin", "Cache-Control", "no-store");

	private static final DashboardReply NOT_FOUND = DashboardReply.text(HttpServletResponse.SC_NOT_FOUND, "Not found.");

	private static final Pattern FILE = Pattern.compile("/([a-z]+\\.(css|js|svg))");

	private static final Map<String, String> TYPES = Map.of("css", "text/css", "js", "text/javascript", "svg",
			"image/svg+xml");

	/**
	 * Everything that is below the page. A name here hides the hub of that name in an
	 * Actuator endpoint with the same path.
	 */
	static final List<String> PARTS = List.of("actions.js", "cells.js", "columns.js", "dashboard.css", "dashboard.js",
			"details.js", "elements.js", "icon.svg", "listing.js", "search.js", "store.js", "words.js", "hubs",
			"events", "process", "search", "places", "names", "move", "drain", "undrain", "list-messages",
			"list-stored", "stored-state", "repeat-message", "drop-message");

	private final transient ProcessHubs hubs;

	private final transient DashboardFeed feed;

	private final transient DashboardStore store;

	private final boolean readOnly;

	private final String path;

	/**
	 * Create a new {@code DashboardServlet}.
	 * @param hubs the hubs of the application
	 * @param feed tells the page what changes in them
	 * @param readOnly whether the page can change nothing
	 * @param showStates whether it shows the states of stored processes
	 * @param path the path of the page if the Actuator endpoint has the same, with
	 * {@linkplain #mappings(String) mappings} that leave other paths below it to that;
	 * otherwise empty
	 */
	public DashboardServlet(ProcessHubs hubs, DashboardFeed feed, boolean readOnly, boolean showStates, String path) {
		this.hubs = hubs;
		this.feed = feed;
		this.store = new DashboardStore(showStates, DashboardStore.TIMEOUT);
		this.readOnly = readOnly;
		this.path = path;
	}

	/**
	 * Return what to map the servlet to.
	 * @param path the path of the page
	 * @return the path, and those of the parts of the page
	 */
	public static String[] mappings(String path) {
		return Stream.concat(Stream.of(path, path + "/"), PARTS.stream().map((part) -> path + "/" + part))
			.toArray(String[]::new);
	}

	@Override
	public void service(ServletRequest request, ServletResponse response) throws ServletException, IOException {
		// The Actuator endpoint may have the same path
		RequestDispatcher application = isForEndpoint((HttpServletRequest) request)
				? getServletContext().getNamedDispatcher("dispatcherServlet") : null;
		if (application != null) {
			application.forward(request, response);
		}
		else {
			super.service(request, response);
		}
	}

	private boolean isForEndpoint(HttpServletRequest request) {
		String accept = Optional.ofNullable(request.getHeader("Accept")).orElse("");
		return !this.path.isEmpty() && accept.contains("json") && !accept.contains("text/html")
				&& path(request).isEmpty();
	}

	@Override
	protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
		HEADERS.forEach(response::setHeader);
		if (!this.readOnly && request.getMethod().equals("POST")) {
			act(request, response);
			return;
		}
		if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD")) {
			response.setHeader("Allow", this.readOnly ? "GET, HEAD" : "GET, HEAD, POST");
			write(response, HttpServletResponse.SC_METHOD_NOT_ALLOWED, "text/plain", "The dashboard is read-only.");
			return;
		}
		String path = path(request);
		Matcher file = FILE.matcher(path);
		if (path.isEmpty() || path.equals("/")) {
			writePage(request, response);
		}
		else if (file.matches()) {
			writeFile(response, file.group(1), TYPES.getOrDefault(file.group(2), "text/plain"));
		}
		else if (path.equals("/hubs")) {
			write(response, HttpServletResponse.SC_OK, "application/json",
					DashboardJson.write(this.hubs, !this.readOnly, this.store.showsStates()));
		}
		else if (!this.hubs.ids().contains(parameter(request, "hub"))) {
			writeNotFound(response);
		}
		else if (path.equals("/events")) {
			stream(request, response);
		}
		else {
			writeAnswer(path, request, response);
		}
	}

	private String path(HttpServletRequest request) {
		String info = request.getPathInfo();
		return (info != null) ? info
				: this.path.isEmpty() ? "" : request.getServletPath().substring(this.path.length());
	}

	private void act(HttpServletRequest request, HttpServletResponse response) throws IOException {
		String hub = parameter(request, "hub");
		if (request.getHeader(DashboardActions.HEADER) == null) {
			write(response, HttpServletResponse.SC_FORBIDDEN, "text/plain",
					"Only the dashboard itself can do this. Use the Actuator endpoint instead.");
			return;
		}
		if (!this.hubs.ids().contains(hub)) {
			writeNotFound(response);
			return;
		}
		String id = parameter(request, "id");
		write(response, DashboardActions.run(this.hubs.get(hub), path(request), id, parameter(request, "node"))
			.map((answer) -> DashboardReply
				.text(answer.done() ? HttpServletResponse.SC_OK : HttpServletResponse.SC_CONFLICT, answer.text()))
			.or(() -> this.store.change(this.hubs.get(hub), path(request), id))
			.orElse(NOT_FOUND));
	}

	/**
	 * Write the page. What it refers to is beside it or below it, depending on whether
	 * the address ends with a slash; a proxy may have put anything before that.
	 */
	private void writePage(HttpServletRequest request, HttpServletResponse response) throws IOException {
		String mapping = request.getServletPath();
		String base = (request.getPathInfo() != null || mapping.endsWith("/")) ? "./"
				: mapping.substring(mapping.lastIndexOf('/') + 1) + "/";
		String page = new String(read("index.html"), StandardCharsets.UTF_8);
		write(response, HttpServletResponse.SC_OK, "text/html",
				page.replace("<base href=\"./\">", "<base href=\"" + base + "\">"));
	}

	private static void writeFile(HttpServletResponse response, String name, String type) throws IOException {
		byte[] content = read(name);
		if (content.length == 0) {
			writeNotFound(response);
			return;
		}
		write(response, HttpServletResponse.SC_OK, type, new String(content, StandardCharsets.UTF_8));
	}

	private void writeAnswer(String path, HttpServletRequest request, HttpServletResponse response) throws IOException {
		ProcessHubOperations hub = this.hubs.get(parameter(request, "hub"));
		Optional<String> json = switch (path) {
			case "/process" -> hub.lookup(parameter(request, "id"))
				.map((process) -> DashboardJson.write(ProcessDetails.of(hub, process)));
			case "/search" -> Optional
				.of(DashboardJson.writeMatches(this.feed.picture(hub.hubId()), parameter(request, "prefix").strip()));
			case "/places" ->
				Optional.of(DashboardJson.writePlaces(this.feed.picture(hub.hubId()), parameter(request, "id")));
			case "/names" -> Optional.ofNullable(this.feed.picture(hub.hubId()).nodes().get(parameter(request, "node")))
				.map((node) -> DashboardJson.writeNames(node, index(request)));
			default -> Optional.empty();
		};
		write(response,
				json.map(DashboardReply::json)
					.or(() -> this.store.read(hub, path, (name) -> parameter(request, name)))
					.orElse(NOT_FOUND));
	}

	private void stream(HttpServletRequest request, HttpServletResponse response) throws IOException {
		response.setContentType("text/event-stream");
		response.setCharacterEncoding(StandardCharsets.UTF_8.name());
		// Nginx keeps answers back otherwise
		response.setHeader("X-Accel-Buffering", "no");
		if (request.getMethod().equals("HEAD")) {
			return;
		}
		AsyncContext async = request.startAsync();
		async.setTimeout(0);
		Viewer viewer = new Viewer(parameter(request, "hub"), async);
		if (!this.feed.add(viewer)) {
			write(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "text/plain",
					"Too many pages are connected, or this node is shutting down.");
			async.complete();
			return;
		}
		viewer.open();
	}

	private static String parameter(HttpServletRequest request, String name) {
		return Optional.ofNullable(request.getParameter(name)).orElse("");
	}

	private static int index(HttpServletRequest request) {
		String from = parameter(request, "from");
		return from.matches("\\d{1,9}") ? Integer.parseInt(from) : 0;
	}

	private static byte[] read(String name) throws IOException {
		try (InputStream content = DashboardServlet.class.getResourceAsStream("page/" + name)) {
			return StreamUtils.copyToByteArray(content);
		}
	}

	private static void writeNotFound(HttpServletResponse response) throws IOException {
		write(response, NOT_FOUND);
	}

	private static void write(HttpServletResponse response, DashboardReply reply) throws IOException {
		write(response, reply.status(), reply.type(), reply.body());
	}

	private static void write(HttpServletResponse response, int status, String type, String text) throws IOException {
		byte[] content = text.getBytes(StandardCharsets.UTF_8);
		response.setStatus(status);
		response.setContentType(type);
		response.setCharacterEncoding(StandardCharsets.UTF_8.name());
		response.setContentLength(content.length);
		response.getOutputStream().write(content);
	}

}
