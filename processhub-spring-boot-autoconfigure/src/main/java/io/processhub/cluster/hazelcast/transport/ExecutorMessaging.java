/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.transport;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.spi.exception.TargetNotMemberException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.FallbackMessaging;
import io.processhub.cluster.direct.PollingWait;
import io.processhub.cluster.hazelcast.Batch;
import io.processhub.cluster.hazelcast.BatchTask;
import io.processhub.cluster.hazelcast.HubObjects;
import io.processhub.cluster.hazelcast.Inbox;
import io.processhub.cluster.hazelcast.membership.InstanceMembership;
import io.processhub.memory.MemoryBudget;

/**
 * Sends messages as tasks of Hazelcast's distributed executors. Each lane has its own
 * executor, so that blocked threads of one lane do not delay the others.
 */
public final class ExecutorMessaging implements FallbackMessaging {

	private static final Log logger = LogFactory.getLog(ExecutorMessaging.class);

	/**
	 * The number of outboxes per member for messages to processes. Each outbox occupies
	 * one thread on the receiver. With only two processors, a second outbox would only
	 * reduce the batch size.
	 */
	private static final int MESSAGE_OUTBOXES = (Runtime.getRuntime().availableProcessors() > 2) ? 2 : 1;

	/**
	 * How long {@link #close()} waits for pending messages to be sent.
	 */
	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * How long {@link #close()} waits a second time, after it has stopped receiving, for
	 * messages that were queued during the first wait.
	 */
	private static final Duration FINAL_CLOSE_TIMEOUT = Duration.ofMillis(200);

	private final String hub;

	private final HazelcastInstance instance;

	private final ConcurrentMap<String, Object> userContext;

	private final InstanceMembership membership;

	private final Inbox inbox;

	private final Outbox.Limits limits;

	private final ScheduledThreadPoolExecutor timer;

	private final Map<Lane, IExecutorService> executors;

	private final ConcurrentMap<String, Peer> peers = new ConcurrentHashMap<>();

	private final Registration membershipRegistration;

	private volatile boolean closed;

	public ExecutorMessaging(String hub, HazelcastInstance instance, InstanceMembership membership,
			MemoryBudget memory) {
		this.limits = new Outbox.Limits(200_000, 64L << 20, memory);
		this.hub = hub;
		this.instance = instance;
		this.membership = membership;
		this.executors = Map.of(Lane.CONTROL, executor(Lane.CONTROL), Lane.MESSAGE, executor(Lane.MESSAGE), Lane.REPLY,
				executor(Lane.REPLY));
		this.timer = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "processhub-" + hub + "-outbox");
			thread.setDaemon(true);
			return thread;
		});
		this.inbox = new Inbox(membership::recordActivity);
		this.userContext = instance.getUserContext();
		Assert.state(this.userContext.putIfAbsent(HubObjects.inbox(hub), this.inbox) == null,
				() -> "Hub '" + hub
						+ "' runs on this Hazelcast instance already, perhaps in another application context"
						+ " of this JVM. Set 'processhub.cluster.own-instance' to true in one of them");
		this.membershipRegistration = membership.listen(this::removeDepartedPeers);
	}

	private IExecutorService executor(Lane lane) {
		return this.instance.getExecutorService(HubObjects.executor(this.hub, lane));
	}

	@Override
	public void send(String member, Lane lane, int key, byte[] message) {
		if (lane == Lane.REPLY && this.inbox.offerReply(member, message)) {
			return;
		}
		Peer peer = peer(member);
		if (peer == null) {
			if (logger.isDebugEnabled()) {
				logger
					.debug("Dropped a message of hub '" + this.hub + "': member " + member + " is not in the cluster");
			}
			return;
		}
		if (!peer.outbox(lane, key).send(key, message)) {
			throw new ProcessUnavailableException(this.hub, null, "Too many messages of hub '" + this.hub
					+ "' wait to be sent to member " + member + "; it cannot keep up, so send less, or try later");
		}
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		return this.inbox.receive(handler);
	}

	@Override
	public void recordActivity(String member) {
		this.membership.recordActivity(member);
	}

	@Override
	public boolean isIdle(String member, Lane lane) {
		return backlog(member, lane) == 0;
	}

	@Override
	public int backlog(String member, Lane lane) {
		Peer peer = this.peers.get(member);
		return (peer != null) ? peer.backlog(lane) : 0;
	}

	private @Nullable Peer peer(String member) {
		Peer peer = this.peers.get(member);
		if (peer != null || this.closed) {
			return peer;
		}
		Member current = this.membership.member(member);
		return (current != null) ? this.peers.computeIfAbsent(member, (name) -> new Peer(name, current)) : null;
	}

	private void removeDepartedPeers() {
		List<String> members = this.membership.members();
		this.peers.values().removeIf((peer) -> {
			boolean gone = !members.contains(peer.name);
			if (gone) {
				peer.close();
			}
			return gone;
		});
	}

	/**
	 * Wait briefly until the pending messages have been sent, and then stop sending.
	 * Without the wait, a call that this node has forwarded could be lost: it may exist
	 * only in this node's outbox, while its caller has already been notified that it was
	 * forwarded.
	 */
	@Override
	public void close() {
		drain(CLOSE_TIMEOUT);
		this.userContext.remove(HubObjects.inbox(this.hub), this.inbox);
		// Wait again, because calls that arrived during the first wait may have been
		// forwarded as well
		drain(FINAL_CLOSE_TIMEOUT);
		this.closed = true;
		this.membershipRegistration.close();
		this.timer.shutdownNow();
		this.peers.values().forEach(Peer::close);
		this.peers.clear();
	}

	private void drain(Duration timeout) {
		PollingWait.await(() -> this.peers.values().stream().allMatch(Peer::isIdle), timeout);
	}

	/**
	 * The outboxes for one other member. Messages to processes are distributed over
	 * several outboxes by their keys, so that the receiver handles them on several
	 * threads. There are only a few, because each additional outbox reduces the batch
	 * size.
	 */
	private final class Peer {

		private final String name;

		private final Member member;

		private final Outbox control = outbox(Lane.CONTROL);

		private final Outbox reply = outbox(Lane.REPLY);

		private final Outbox[] messages = new Outbox[MESSAGE_OUTBOXES];

		private final AtomicBoolean failing = new AtomicBoolean();

		Peer(String name, Member member) {
			this.name = name;
			this.member = member;
			for (int i = 0; i < this.messages.length; i++) {
				this.messages[i] = outbox(Lane.MESSAGE);
			}
		}

		private Outbox outbox(Lane lane) {
			return new Outbox(ExecutorMessaging.this.limits,
					(messages, onCompletion) -> sendBatch(lane, messages, onCompletion), ExecutorMessaging.this.timer,
					System::nanoTime, lane == Lane.CONTROL);
		}

		Outbox outbox(Lane lane, int key) {
			return switch (lane) {
				case CONTROL -> this.control;
				case REPLY -> this.reply;
				case MESSAGE -> this.messages[Math.floorMod(key, MESSAGE_OUTBOXES)];
			};
		}

		boolean isIdle() {
			return outboxes().allMatch(Outbox::isIdle);
		}

		int backlog(Lane lane) {
			return switch (lane) {
				case CONTROL -> this.control.backlog();
				case REPLY -> this.reply.backlog();
				case MESSAGE -> Arrays.stream(this.messages).mapToInt(Outbox::backlog).sum();
			};
		}

		void close() {
			outboxes().forEach(Outbox::close);
		}

		private Stream<Outbox> outboxes() {
			return Stream.concat(Stream.of(this.control, this.reply), Arrays.stream(this.messages));
		}

		private boolean sendBatch(Lane lane, List<Outbox.Message> messages, Runnable onCompletion) {
			ExecutorMessaging messaging = ExecutorMessaging.this;
			if (messaging.inbox.isReceivingReplies()) {
				return sendBatchLater(lane, messages, onCompletion);
			}
			long activityCount = messaging.membership.activityCount(this.name);
			try {
				Batch batch = new Batch(messaging.hub, messaging.membership.local(), 0, lane,
						messages.stream().map(Outbox.Message::bytes).toList());
				submit(lane, new BatchTask(batch.toBytes())).whenCompleteAsync((replies, failure) -> {
					if (failure != null) {
						failed(messages.size(), failure);
					}
					else {
						this.failing.set(false);
					}
					onCompletion.run();
					if (replies != null) {
						handleResult(activityCount, replies);
					}
					else if (failure != null && isLibraryMissing(failure)) {
						messaging.membership.recordHubMissing(this.name, activityCount);
					}
				}, Runnable::run);
				return true;
			}
			catch (IllegalThreadStateException ex) {
				return sendBatchLater(lane, messages, onCompletion);
			}
			catch (RuntimeException ex) {
				failed(messages.size(), ex);
				return false;
			}
		}

		/**
		 * Send the batch from the timer thread, because Hazelcast forbids remote calls on
		 * some of its own threads.
		 */
		private boolean sendBatchLater(Lane lane, List<Outbox.Message> messages, Runnable onCompletion) {
			try {
				ExecutorMessaging.this.timer.execute(() -> {
					if (!sendBatch(lane, messages, onCompletion)) {
						onCompletion.run();
					}
				});
				return true;
			}
			catch (RejectedExecutionException ex) {
				return false;
			}
		}

		@SuppressWarnings("unchecked")
		private CompletionStage<byte @Nullable []> submit(Lane lane, BatchTask task) {
			IExecutorService executor = Objects.requireNonNull(ExecutorMessaging.this.executors.get(lane));
			// Use the returned future as a CompletionStage. The alternative, passing an
			// ExecutionCallback to Hazelcast, would cost an additional thread switch.
			return (CompletionStage<byte @Nullable []>) executor.submitToMember(task, this.member);
		}

		private void handleResult(long activityCount, byte[] replies) {
			if (Arrays.equals(replies, BatchTask.NO_HUB)) {
				ExecutorMessaging.this.membership.recordHubMissing(this.name, activityCount);
			}
			else {
				ExecutorMessaging.this.inbox.receiveReplies(this.name, replies);
			}
		}

		/**
		 * Return whether the target member could not load {@link BatchTask}, which means
		 * that ProcessHub is not on its class path.
		 */
		private static boolean isLibraryMissing(Throwable failure) {
			Throwable cause = failure;
			for (int i = 0; i < 10 && cause != null; i++) {
				if (cause instanceof ClassNotFoundException) {
					return String.valueOf(cause.getMessage()).contains(BatchTask.class.getName());
				}
				cause = cause.getCause();
			}
			return false;
		}

		private void failed(int count, Throwable failure) {
			String text = "Failed to send " + count + " messages of hub '" + ExecutorMessaging.this.hub + "' to member "
					+ this.name;
			boolean leaving = failure instanceof MemberLeftException || failure instanceof TargetNotMemberException
					|| failure instanceof HazelcastInstanceNotActiveException || ExecutorMessaging.this.closed;
			boolean lacksLibrary = isLibraryMissing(failure);
			if (leaving || (lacksLibrary && this.member.isLiteMember()) || !this.failing.compareAndSet(false, true)) {
				logger.debug(text, failure);
			}
			else if (lacksLibrary) {
				logger
					.error(("Member %s is in the cluster but does not have ProcessHub on its class path. While it holds "
							+ "a part of the directory of hub '%s', the processes of that part can neither be started nor "
							+ "stopped nor moved, and a network partition cannot be merged. Add the library there, make it "
							+ "a lite member, or give the hubs a cluster of their own")
						.formatted(ExecutorMessaging.this.membership.address(this.name), ExecutorMessaging.this.hub));
			}
			else {
				logger.warn(text + ((failure instanceof RejectedExecutionException) ? ": its queue is full" : ""),
						failure);
			}
		}

	}

}
