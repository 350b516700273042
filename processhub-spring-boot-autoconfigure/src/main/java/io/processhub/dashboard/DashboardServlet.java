/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import io.processhub.core.ProcessHubs;

/**
 * Serves the dashboard in a servlet application. Must be mapped to a path and everything
 * below it.
 */
public final class DashboardServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	private final transient DashboardRoutes routes;

	private final String path;

	/**
	 * Create a new {@code DashboardServlet}.
	 * @param hubs the hubs of the application
	 * @param feed the feed that pushes changes to open pages
	 * @param readOnly whether actions are disabled
	 * @param showStates whether the dashboard shows the state of stored processes
	 * @param path the dashboard path if the actuator endpoint has the same path,
	 * otherwise an empty string. With a shared path, register the servlet with the
	 * {@linkplain #mappings(String) exact mappings}, which leave all other sub-paths to
	 * the endpoint.
	 */
	public DashboardServlet(ProcessHubs hubs, DashboardFeed feed, boolean readOnly, boolean showStates, String path) {
		this.routes = new DashboardRoutes(hubs, feed, readOnly, showStates);
		this.path = path;
	}

	/**
	 * Return the exact servlet mappings to use when the dashboard shares its path with
	 * the actuator endpoint.
	 * @param path the path of the dashboard
	 * @return the dashboard path and the paths of all its resources
	 */
	public static String[] mappings(String path) {
		return Stream
			.concat(Stream.of(path, path + "/"), DashboardRoutes.PARTS.stream().map((part) -> path + "/" + part))
			.toArray(String[]::new);
	}

	@Override
	public void service(ServletRequest request, ServletResponse response) throws ServletException, IOException {
		// Forward JSON requests to the actuator endpoint if it has the same path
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
		return !this.path.isEmpty() && DashboardRoutes.isForEndpoint(request.getHeader("Accept"))
				&& convert(request).path().isEmpty();
	}

	private DashboardRequest convert(HttpServletRequest request) {
		String info = request.getPathInfo();
		boolean shared = info == null && !this.path.isEmpty();
		return new DashboardRequest(request.getMethod(), shared ? this.path : request.getServletPath(),
				shared ? request.getServletPath().substring(this.path.length()) : Objects.requireNonNullElse(info, ""),
				request::getParameter, request.getHeader(DashboardActions.HEADER) != null, request.getUserPrincipal());
	}

	@Override
	protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
		DashboardRoutes.HEADERS.forEach(response::setHeader);
		response.setHeader("Allow", this.routes.allowedMethods());
		DashboardRequest converted = convert(request);
		if (!this.routes.isStream(converted)) {
			write(response, this.routes.reply(converted));
			return;
		}
		response.setContentType("text/event-stream");
		response.setCharacterEncoding(StandardCharsets.UTF_8.name());
		AsyncContext async = request.startAsync();
		async.setTimeout(0);
		ServletViewer viewer = new ServletViewer(converted.hub(), async);
		if (this.routes.add(viewer)) {
			viewer.open();
		}
		else {
			write(response, DashboardRoutes.TOO_MANY_VIEWERS);
			async.complete();
		}
	}

	private static void write(HttpServletResponse response, DashboardResponse reply) throws IOException {
		byte[] content = reply.body().getBytes(StandardCharsets.UTF_8);
		response.setStatus(reply.status());
		response.setContentType(reply.type());
		response.setCharacterEncoding(StandardCharsets.UTF_8.name());
		response.setContentLength(content.length);
		response.getOutputStream().write(content);
	}

}
