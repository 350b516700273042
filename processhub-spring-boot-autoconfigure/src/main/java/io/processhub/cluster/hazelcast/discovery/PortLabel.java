/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.ProtocolVersion;

/**
 * A temporary file that records the cluster of the member that listens on a local port.
 * Members of other clusters can then skip that port without a join attempt, which takes
 * Hazelcast seconds and logs warnings on both sides. The label also distinguishes a
 * suspended member from another program that does not respond. A label is valid only
 * while its file lock is held. For a port without a label, Hazelcast determines the
 * cluster by a join attempt.
 */
public final class PortLabel implements AutoCloseable {

	private static final Log logger = LogFactory.getLog(PortLabel.class);

	/**
	 * The position of the one byte that the file lock covers. It lies beyond the content
	 * of the file, because some operating systems do not allow a locked region to be
	 * read.
	 */
	private static final long LOCK = 1L << 20;

	private static final String SEPARATOR = "\n";

	private static final int MAX_LENGTH = 4096;

	private final int port;

	private final FileChannel channel;

	private PortLabel(int port, FileChannel channel) {
		this.port = port;
		this.channel = channel;
	}

	/**
	 * Find the first free port of a range and create its label file, before a member
	 * listens on that port.
	 * @param first the first port to try
	 * @param count the number of ports to try
	 * @return the label, or {@code null} if no port could be labelled
	 */
	static @Nullable PortLabel claim(int first, int count, Owner owner) {
		try {
			for (int port = first; port < first + count; port++) {
				PortLabel label = MemberPortCheck.isFree(InetAddress.getLoopbackAddress(), port) ? claim(port, owner)
						: null;
				if (label != null) {
					return label;
				}
			}
		}
		catch (IOException ex) {
			logger.debug("Ports cannot be labelled on this machine", ex);
		}
		return null;
	}

	/**
	 * Create the label file for the port of a running member, so that other members on
	 * this machine can see its cluster name. The port stays without a label if that
	 * fails.
	 */
	public static void attach(HazelcastInstance instance) {
		try {
			PortLabel label = claim(instance.getCluster().getLocalMember().getAddress().getPort(),
					new Owner(instance.getConfig().getClusterName(), ""));
			if (label != null) {
				label.closeWith(instance);
			}
		}
		catch (IOException ex) {
			logger.debug("Ports cannot be labelled on this machine", ex);
		}
	}

	private static @Nullable PortLabel claim(int port, Owner owner) throws IOException {
		FileChannel channel = FileChannel.open(file(port), StandardOpenOption.CREATE, StandardOpenOption.WRITE,
				LinkOption.NOFOLLOW_LINKS);
		try {
			if (channel.tryLock(LOCK, 1, false) != null) {
				channel.truncate(0)
					.write(StandardCharsets.UTF_8
						.encode(String.join(SEPARATOR, owner.cluster(), owner.application(), owner.protocol())));
				return new PortLabel(port, channel);
			}
		}
		catch (OverlappingFileLockException ex) {
			// The port cannot be claimed, because another member in this JVM holds the
			// lock
		}
		channel.close();
		return null;
	}

	/**
	 * Return the cluster and application that the label file of a local port records, or
	 * {@code null} if the port has no valid label.
	 */
	static @Nullable Owner read(int port) {
		try (FileChannel channel = FileChannel.open(file(port), StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
			ByteBuffer text = ByteBuffer.allocate(MAX_LENGTH);
			if (!isHeld(channel) || channel.read(text) <= 0) {
				return null;
			}
			String[] parts = StandardCharsets.UTF_8.decode(text.flip()).toString().split(SEPARATOR, -1);
			return (parts.length >= 2) ? new Owner(parts[0], parts[1], (parts.length > 2) ? parts[2] : "") : null;
		}
		catch (IOException ex) {
			return null;
		}
	}

	private static boolean isHeld(FileChannel channel) throws IOException {
		try (FileLock lock = channel.tryLock(LOCK, 1, true)) {
			return lock == null;
		}
		catch (OverlappingFileLockException ex) {
			return true;
		}
	}

	private static Path file(int port) {
		return Path.of(System.getProperty("java.io.tmpdir"), "processhub-port-" + port);
	}

	int port() {
		return this.port;
	}

	void closeWith(HazelcastInstance instance) {
		instance.getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleState.SHUTDOWN) {
				close();
			}
		});
	}

	@Override
	public void close() {
		try (this.channel) {
			Files.deleteIfExists(file(this.port));
		}
		catch (IOException ex) {
			logger.debug("Could not delete the label file of port " + this.port + ", which is no longer valid", ex);
		}
	}

	/**
	 * Identifies the cluster and the application of the member that listens on a port.
	 *
	 * @param cluster the name of the cluster
	 * @param application the name of the application, or empty if the cluster has a
	 * configured name
	 * @param protocol the version of the protocol between nodes, or empty if the label
	 * has none
	 */
	record Owner(String cluster, String application, String protocol) {

		private static final String CURRENT_PROTOCOL = String.valueOf(ProtocolVersion.CURRENT);

		Owner(String cluster, String application) {
			this(cluster, application, CURRENT_PROTOCOL);
		}

		boolean hasCurrentProtocol() {
			return this.protocol.equals(CURRENT_PROTOCOL);
		}

	}

}
