/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

/**
 * Stands before a server on the loopback address, and does to its connections what
 * networks do.
 */
public final class TcpProxy implements AutoCloseable {

	private static final int SLOW_MILLIS = 100;

	/**
	 * One of so many packets resets its connection.
	 */
	private static final int RESET = 8;

	private final ServerSocket server;

	private final int target;

	private final Set<Socket> open = ConcurrentHashMap.newKeySet();

	private final Set<Socket> silent = ConcurrentHashMap.newKeySet();

	private volatile Trouble trouble = Trouble.NONE;

	private volatile @Nullable ByteArrayOutputStream recording;

	/**
	 * Create a proxy.
	 * @param target the port of the server
	 */
	public TcpProxy(int target) {
		this(0, target);
	}

	/**
	 * Create a proxy that listens on a given port.
	 * @param port the port of the proxy
	 * @param target the port of the server
	 */
	public TcpProxy(int port, int target) {
		try {
			this.server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.target = target;
		run(this::accept);
	}

	/**
	 * Return the port to connect to instead of that of the server.
	 */
	public int port() {
		return this.server.getLocalPort();
	}

	/**
	 * Copy what passes from now on, in both directions.
	 */
	public TcpProxy recordingTo(ByteArrayOutputStream recording) {
		this.recording = recording;
		return this;
	}

	/**
	 * Let the connections that are open go silent. New ones work.
	 */
	public void silence() {
		this.silent.addAll(this.open);
	}

	/**
	 * Let something go on from now on, in place of what went on before.
	 * @param trouble what goes on
	 */
	public void have(Trouble trouble) {
		this.trouble = trouble;
		if (trouble == Trouble.SILENCE) {
			// The server has found out about those of the last time
			this.silent.forEach(TcpProxy::reset);
			silence();
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		for (Socket socket : this.open) {
			socket.close();
		}
	}

	private void accept() throws IOException {
		while (true) {
			Socket client = this.server.accept();
			run(() -> connect(client));
		}
	}

	private void connect(Socket client) throws IOException {
		if (this.trouble == Trouble.REFUSAL) {
			reset(client);
			return;
		}
		Socket server = new Socket();
		this.open.add(client);
		this.open.add(server);
		try {
			server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), this.target));
		}
		catch (IOException ex) {
			reset(client);
			throw ex;
		}
		if (this.trouble == Trouble.SILENCE) {
			silence();
		}
		run(() -> forward(client, server));
		forward(server, client);
	}

	private void forward(Socket from, Socket to) throws IOException {
		byte[] buffer = new byte[8192];
		try {
			InputStream input = from.getInputStream();
			for (int length = input.read(buffer); length >= 0; length = input.read(buffer)) {
				if (this.trouble == Trouble.SLOWNESS) {
					pause();
				}
				else if (this.trouble == Trouble.RESETS && ThreadLocalRandom.current().nextInt(RESET) == 0) {
					reset(from);
					reset(to);
				}
				if (!this.silent.contains(from)) {
					ByteArrayOutputStream copy = this.recording;
					if (copy != null) {
						copy.write(buffer, 0, length);
					}
					to.getOutputStream().write(buffer, 0, length);
				}
			}
		}
		finally {
			if (!this.silent.contains(from)) {
				to.close();
			}
		}
	}

	private static void pause() {
		try {
			Thread.sleep(ThreadLocalRandom.current().nextInt(SLOW_MILLIS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static void reset(Socket socket) {
		try (socket) {
			socket.setSoLinger(true, 0);
		}
		catch (IOException ex) {
			// It was closed before
		}
	}

	private static void run(Work work) {
		Thread thread = new Thread(() -> {
			try {
				work.run();
			}
			catch (IOException ex) {
				// One of the sockets was closed
			}
		}, "proxy");
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * What a network does.
	 */
	public enum Trouble {

		/**
		 * Nothing but to forward.
		 */
		NONE,

		/**
		 * Connections stay open, and nothing arrives any more, as when a firewall forgets
		 * them. Those that were silent stay so for good.
		 */
		SILENCE,

		/**
		 * Connections are reset after some packets.
		 */
		RESETS,

		/**
		 * Each packet takes its time.
		 */
		SLOWNESS,

		/**
		 * There are no new connections.
		 */
		REFUSAL

	}

	private interface Work {

		void run() throws IOException;

	}

}
