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
 *
 * @since 0.1.0
 */
public final class DashboardServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	private final transient DashboardRoutes routes;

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
		this.routes = new DashboardRoutes(hubs, feed, readOnly, showStates);
		this.path = path;
	}

	/**
	 * Return what to map the servlet to.
	 * @param path the path of the page
	 * @return the path, and those of the parts of the page
	 */
	public static String[] mappings(String path) {
		return Stream
			.concat(Stream.of(path, path + "/"), DashboardRoutes.PARTS.stream().map((part) -> path + "/" + part))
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
		return !this.path.isEmpty() && DashboardRoutes.isForEndpoint(request.getHeader("Accept"))
				&& convert(request).path().isEmpty();
	}

	private DashboardRequest convert(HttpServletRequest request) {
		String info = request.getPathInfo();
		boolean shared = info == null && !this.path.isEmpty();
		return new DashboardRequest(request.getMethod(), shared ? this.path : request.getServletPath(),
				shared ? request.getServletPath().substring(this.path.length()) : Objects.requireNonNullElse(info, ""),
				request::getParameter, request.getHeader(DashboardActions.HEADER) != null);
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

	private static void write(HttpServletResponse response, DashboardReply reply) throws IOException {
		byte[] content = reply.body().getBytes(StandardCharsets.UTF_8);
		response.setStatus(reply.status());
		response.setContentType(reply.type());
		response.setCharacterEncoding(StandardCharsets.UTF_8.name());
		response.setContentLength(content.length);
		response.getOutputStream().write(content);
	}

}
