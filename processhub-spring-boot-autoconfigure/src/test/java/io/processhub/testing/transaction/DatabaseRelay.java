/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.testing.FreePorts;

/**
 * A relay on loopback in front of a database server, which cuts a connection at a chosen
 * request. A request is the data that the client sends between two replies. Pings do not
 * count, because they depend on timing.
 */
public final class DatabaseRelay implements AutoCloseable {

	private static final String MARKER = "cut this connection";

	/**
	 * The length of the longest ping, with which a pool validates an idle connection.
	 */
	private static final int PING_LENGTH = 6;

	private final ServerSocket server;

	private final int targetPort;

	private final String url;

	private volatile @Nullable List<String> recorded;

	private final Set<Link> links = ConcurrentHashMap.newKeySet();

	private volatile @Nullable Cut nextCut;

	public DatabaseRelay(TestDatabase database) throws IOException {
		this.server = new ServerSocket(FreePorts.next(), 50, InetAddress.getLoopbackAddress());
		this.targetPort = URI.create(database.url().substring("jdbc:".length())).getPort();
		this.url = database.url().replace(":" + this.targetPort + "/", ":" + this.server.getLocalPort() + "/")
				+ readableStatements(database.url());
		start(this::accept);
	}

	private static String readableStatements(String url) {
		if (url.startsWith("jdbc:postgresql:")) {
			return "&sslmode=disable&prepareThreshold=0";
		}
		return url.startsWith("jdbc:mysql:") ? "&sslMode=DISABLED" : "";
	}

	/**
	 * Return the URL that leads through this relay.
	 */
	public String url() {
		return this.url;
	}

	/**
	 * Cut the connection that a template uses, at one of its next requests.
	 * @param jdbc a template that is in a transaction, or has a pool of one connection
	 * @param request accepts the text of the request
	 * @param moment whether the server receives the request
	 * @return completes with the text of the request; cancel it to prevent the cut
	 */
	public CompletableFuture<String> cut(JdbcTemplate jdbc, Predicate<String> request, Moment moment) {
		Cut cut = new Cut(request, moment, new CompletableFuture<>());
		this.nextCut = cut;
		jdbc.execute("SELECT '" + MARKER + "'");
		return cut.done();
	}

	/**
	 * Return whether a request is the one that commits.
	 */
	public static boolean isCommit(String request) {
		return request.toUpperCase(Locale.ROOT).matches("(?s).*COMMIT(?<!AUTOCOMMIT)\\b.*");
	}

	/**
	 * Run an action, and return the beginning of each request that the server has
	 * received meanwhile.
	 */
	public List<String> requestsDuring(Runnable action) {
		List<String> requests = new CopyOnWriteArrayList<>();
		this.recorded = requests;
		action.run();
		this.recorded = null;
		return requests;
	}

	private void accept() throws IOException {
		while (true) {
			Link link = new Link(this.server.accept(), new Socket(InetAddress.getLoopbackAddress(), this.targetPort));
			this.links.add(link);
			start(() -> link.pump(link.client, link::onRequest));
			start(() -> link.pump(link.database, link::onReply));
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		for (Link link : this.links) {
			link.close();
		}
	}

	private static void start(Task task) {
		Thread thread = new Thread(() -> {
			try {
				task.run();
			}
			catch (IOException ex) {
				// A socket was closed
			}
		}, "database-relay");
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * When a connection is cut.
	 */
	public enum Moment {

		/**
		 * The server does not receive the request.
		 */
		BEFORE,

		/**
		 * The server executes the request, and its reply is lost.
		 */
		AFTER

	}

	private record Cut(Predicate<String> request, Moment moment, CompletableFuture<String> done) {
	}

	private interface Task {

		void run() throws IOException;

	}

	/**
	 * A connection of a client, and the one to the server that belongs to it.
	 */
	private final class Link {

		private final Socket client;

		private final Socket database;

		private @Nullable Cut cut;

		private boolean replied = true;

		private boolean dropsReply;

		Link(Socket client, Socket database) throws IOException {
			this.client = client;
			this.database = database;
			client.setTcpNoDelay(true);
			database.setTcpNoDelay(true);
		}

		void pump(Socket from, Predicate<String> passes) throws IOException {
			Socket to = (from == this.client) ? this.database : this.client;
			byte[] buffer = new byte[65536];
			try {
				int length = from.getInputStream().read(buffer);
				while (length > 0 && passes.test(new String(buffer, 0, length, StandardCharsets.ISO_8859_1))) {
					to.getOutputStream().write(buffer, 0, length);
					length = from.getInputStream().read(buffer);
				}
			}
			finally {
				close();
			}
		}

		synchronized boolean onRequest(String data) {
			boolean begins = this.replied && data.length() > PING_LENGTH;
			this.replied = false;
			List<String> recorded = DatabaseRelay.this.recorded;
			if (begins && recorded != null) {
				recorded.add(data);
			}
			Cut cut = this.cut;
			if (data.contains(MARKER)) {
				this.cut = DatabaseRelay.this.nextCut;
			}
			else if (begins && cut != null && cut.request().test(data) && cut.done().complete(data)) {
				this.dropsReply = true;
				return cut.moment() == Moment.AFTER;
			}
			return true;
		}

		synchronized boolean onReply(String data) {
			this.replied = true;
			return !this.dropsReply;
		}

		void close() throws IOException {
			DatabaseRelay.this.links.remove(this);
			this.client.close();
			this.database.close();
		}

	}

}
