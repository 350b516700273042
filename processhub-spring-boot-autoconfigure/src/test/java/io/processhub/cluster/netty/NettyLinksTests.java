/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.cluster.direct.Contacts;
import io.processhub.cluster.direct.Link;
import io.processhub.cluster.direct.Links.HubLinks;
import io.processhub.cluster.direct.Links.LinkListener;
import io.processhub.cluster.direct.Packet;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.RegisteredNodes;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.testing.FreePorts;
import io.processhub.testing.TcpProxy;
import io.processhub.testing.TestCa;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NettyLinks}.
 */
@Tag("integration")
class NettyLinksTests {

	private static final String LOOPBACK = "127.0.0.1";

	private Side first = new Side("a", tls());

	private Side second = new Side("b", tls());

	/**
	 * Return the TLS of both sides. Called before the fields of subclasses are set.
	 */
	@Nullable NodeTls tls() {
		return null;
	}

	@AfterEach
	void close() {
		this.first.links.close();
		this.second.links.close();
	}

	@Test
	void packetsArriveWholeAndInOrderInBothDirections() {
		connect();
		Random random = new Random(1);
		List<byte[]> bodies = IntStream.range(0, 500).mapToObj((i) -> {
			byte[] body = new byte[(i % 100 == 0) ? 3_000_000 : random.nextInt(2000)];
			random.nextBytes(body);
			return body;
		}).toList();
		for (Side side : List.of(this.first, this.second)) {
			Link link = Objects.requireNonNull(side.link);
			for (int i = 0; i < bodies.size(); i++) {
				link.write(Packet.read(2, i % 3, i, -i, i * 7, bodies.get(i)));
				if (i % 10 == 9) {
					link.flush();
				}
			}
		}
		for (Side side : List.of(this.first, this.second)) {
			Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> side.received.size() == bodies.size());
			for (int i = 0; i < bodies.size(); i++) {
				Packet packet = side.received.get(i);
				assertThat(packet.sequence()).isEqualTo(i);
				assertThat(packet.received()).isEqualTo(-i);
				assertThat(packet.key()).isEqualTo(i * 7);
				assertThat(packet.lane().ordinal()).isEqualTo(i % 3);
				assertThat(packet.body()).isEqualTo(bodies.get(i));
			}
		}
	}

	@Test
	void sendersThatWriteThemselvesOvertakeNothing() throws Exception {
		connect();
		Link link = Objects.requireNonNull(this.first.link);
		AtomicInteger numbers = new AtomicInteger();
		List<Thread> senders = IntStream.range(0, 3).mapToObj((seed) -> new Thread(() -> {
			Random random = new Random(seed);
			for (int i = 0; i < 1000; i++) {
				synchronized (numbers) {
					link.write(packet(numbers.getAndIncrement(), (i % 250 == 0) ? 300_000 : random.nextInt(5000)));
				}
				link.flushOnCallingThread();
			}
		})).toList();
		senders.forEach(Thread::start);
		assertReceived(3000);
	}

	@Test
	void senderNeverWaitsForASideThatDoesNotRead() {
		connect();
		Link link = Objects.requireNonNull(this.first.link);
		// More than the buffers of two sockets hold
		int count = 5000;
		synchronized (this.second.reading) {
			for (int i = 0; i < count; i++) {
				link.write(packet(i, 4000));
				link.flushOnCallingThread();
			}
		}
		assertReceived(count);
	}

	@Test
	void interruptedSenderLeavesTheConnectionOpen() {
		connect();
		Link link = Objects.requireNonNull(this.first.link);
		for (int i = 0; i < 5; i++) {
			link.write(packet(i, 10));
			Thread.currentThread().interrupt();
			link.flushOnCallingThread();
			assertThat(Thread.interrupted()).isTrue();
			assertReceived(i + 1);
		}
		assertThat(this.first.events).isEmpty();
	}

	@Test
	void whatWaitsIsSentBeforeTheEnd() {
		connect();
		Link link = Objects.requireNonNull(this.first.link);
		IntStream.range(0, 10).forEach((number) -> link.write(packet(number, 100)));
		link.close();
		assertThat(this.second.next()).isEqualTo("closed");
		assertReceived(10);
	}

	@Test
	void connectionEndsThoughTheOtherSideDoesNotRead() {
		connect();
		Link link = Objects.requireNonNull(this.first.link);
		synchronized (this.second.reading) {
			IntStream.range(0, 100).forEach((number) -> link.write(packet(number, (number == 0) ? 1 : 1_000_000)));
			link.flushOnCallingThread();
			link.close();
			assertThat(this.first.next()).isEqualTo("closed");
		}
	}

	private static Packet packet(int number, int size) {
		return Packet.read(2, 0, number, 0, 0, new byte[size]);
	}

	private void assertReceived(int count) {
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.second.received.size() == count);
		assertThat(this.second.received.stream().map(Packet::sequence).toList())
			.isEqualTo(LongStream.range(0, count).boxed().toList());
	}

	@Test
	void otherSideHearsOfTheEnd() {
		connect();
		Objects.requireNonNull(this.first.link).close();
		assertThat(this.second.next()).isEqualTo("closed");
	}

	@Test
	void nobodyIsLetInWithoutTheSecret() {
		this.first.wrongSecret = true;
		this.first.hub().connect("b");
		assertThat(this.first.next()).isEqualTo("failed");
		assertThat(this.second.events).isEmpty();
	}

	@Test
	void nobodyIsLetInWhoIsNoMember() {
		this.second.alone = true;
		this.first.hub().connect("b");
		assertThat(this.first.next()).isEqualTo("failed");
		assertThat(this.second.events).isEmpty();
	}

	@Test
	void hubThatIsClosedRefuses() {
		this.second.hub().close();
		this.first.hub().connect("b");
		assertThat(this.first.next()).isEqualTo("refused");
	}

	@Test
	void whatIsNoHandshakeIsCutOff() throws IOException {
		for (byte[] garbage : List.of("GET / HTTP/1.1\r\n\r\n".getBytes(), new byte[] { 0, 0, 0, 3, 1, 2, 3 },
				new byte[] { -1, -1, -1, -1, -1 })) {
			try (Socket socket = new Socket(LOOPBACK, this.second.port)) {
				socket.setSoTimeout(30_000);
				OutputStream out = socket.getOutputStream();
				out.write(garbage);
				out.flush();
				// TLS ends with alerts
				assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThanOrEqualTo((tls() != null) ? 14 : 0);
			}
		}
		connect();
	}

	@Test
	void listenerReadsOnlyPlainText() throws IOException {
		ByteArrayOutputStream wire = new ByteArrayOutputStream();
		try (TcpProxy proxy = new TcpProxy(this.second.port).recordingTo(wire)) {
			this.second.port = proxy.port();
			connect();
			Link link = Objects.requireNonNull(this.first.link);
			link.write(Packet.read(2, 0, 1, 0, 0, "secret-message".getBytes(StandardCharsets.UTF_8)));
			link.flush();
			Awaitility.await().until(() -> this.second.received.size() == 1);
		}
		String seen = wire.toString(StandardCharsets.ISO_8859_1);
		assertThat(List.of("orders", "secret-message")).allMatch((text) -> seen.contains(text) == (tls() == null));
	}

	@Test
	void nobodyIsLetInWithACertificateOfAnotherCa() {
		assertRefused(new TestCa().issue("stranger").tls(TlsMode.REQUIRE));
	}

	@ParameterizedTest
	@CsvSource({ "true,true,connected", "false,true,failed", "true,false,failed" })
	void generatedCertificatesOfBothSidesNeedARow(boolean clientHasRow, boolean serverHasRow, String result) {
		try (RegisteredNodes table = new RegisteredNodes()) {
			close();
			this.second = new Side("b", serverHasRow ? table.add() : table.addWithoutRow());
			this.first = new Side("a", clientHasRow ? table.add() : table.addWithoutRow());
			this.first.hub().connect("b");
			assertThat(this.first.next()).isEqualTo(result);
		}
	}

	void assertRefused(@Nullable NodeTls tls) {
		Side stranger = new Side("c", tls);
		try (NettyLinks links = stranger.links) {
			links.open("orders", stranger, stranger).connect("b");
			assertThat(stranger.next()).isEqualTo("failed");
			assertThat(this.second.events).isEmpty();
		}
	}

	private void connect() {
		this.first.hub().connect("b");
		assertThat(this.first.next()).isEqualTo("connected");
		assertThat(this.second.next()).isEqualTo("connected");
	}

	/**
	 * A member with one hub.
	 */
	private final class Side implements Contacts, LinkListener {

		private final String name;

		private final NettyLinks links;

		private volatile int port;

		private final Contact contact;

		private final HubLinks hub;

		private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

		private final List<Packet> received = new CopyOnWriteArrayList<>();

		/**
		 * Who holds this keeps the side from reading.
		 */
		private final Object reading = new Object();

		private volatile @Nullable Link link;

		private boolean wrongSecret;

		private volatile boolean alone;

		Side(String name, @Nullable NodeTls tls) {
			this.links = new NettyLinks(tls);
			this.name = name;
			this.contact = Objects.requireNonNull(this.links.listen(LOOPBACK, FreePorts.next(), 1));
			this.port = this.contact.port();
			this.hub = this.links.open("orders", this, this);
		}

		HubLinks hub() {
			return this.hub;
		}

		String next() {
			try {
				return String.valueOf(this.events.poll(10, TimeUnit.SECONDS));
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		public String local() {
			return this.name;
		}

		@Override
		public boolean isMember(String member) {
			return !this.alone;
		}

		@Override
		public CompletionStage<@Nullable Contact> lookUp(String member) {
			Contact other = NettyLinksTests.this.second.contact;
			return CompletableFuture.completedStage(new Contact(other.host(), NettyLinksTests.this.second.port,
					(this.wrongSecret ? this.contact : other).secret()));
		}

		@Override
		public void connected(Link link) {
			this.link = link;
			this.events.add("connected");
		}

		@Override
		public void received(Link link, Packet packet) {
			synchronized (this.reading) {
				this.received.add(packet);
			}
		}

		@Override
		public void closed(Link link) {
			this.events.add("closed");
		}

		@Override
		public void failed(String member, boolean refused) {
			this.events.add(refused ? "refused" : "failed");
		}

	}

}
