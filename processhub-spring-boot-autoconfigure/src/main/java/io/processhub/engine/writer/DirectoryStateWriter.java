/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.observation.HubMonitor;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateWriter;
import io.processhub.time.Backoff;

/**
 * Writes the state of processes to the directory, and lets the caller wait until the
 * write is acknowledged. Each directory slot has at most one command in flight, which
 * batches all writes that have accumulated since the previous one. A failed write is
 * retried for as long as the process instance that requested it exists.
 */
public final class DirectoryStateWriter implements StateWriter {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(50));

	private static final Duration DIRECTORY_TIMEOUT = Duration.ofSeconds(10);

	/**
	 * The size in bytes at which no further writes are added to a command.
	 */
	private static final int MAX_SIZE = 1024 * 1024;

	private final HubContext context;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final Fence fence;

	private final HubMonitor monitor;

	/**
	 * The queued writes, by slot. A slot has an entry while a command for it is in
	 * flight.
	 */
	private final Map<Integer, List<Write>> waiting = new HashMap<>();

	public DirectoryStateWriter(HubContext context, DirectoryClient directory, Synchronizer synchronizer, Nodes nodes,
			NodeReadiness readiness, Fence fence, HubMonitor monitor) {
		this.context = context;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.readiness = readiness;
		this.fence = fence;
		this.monitor = monitor;
	}

	@Override
	public boolean isAvailable() {
		return this.nodes.cluster().replicas() == 1;
	}

	@Override
	public CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot snapshot) {
		return save(id, assignment, SnapshotFormat.write(snapshot));
	}

	/**
	 * Write the state of a process.
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @param state the state, or {@code null} if there is none
	 * @return completes when the directory and its backups have the state; never
	 * completes if the instance ends first
	 */
	public CompletionStage<Void> save(String id, Supplier<@Nullable Assignment> assignment, byte @Nullable [] state) {
		return write(id, assignment, state, Mode.BACKED_UP);
	}

	/**
	 * Write a state that is also replicated by other means, without waiting for the
	 * backups of the directory. An unresponsive backup then does not block the process.
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @param state the state, or {@code null} if there is none
	 * @return completes when the directory has the state; never completes if the instance
	 * ends first
	 */
	public CompletionStage<Void> saveSecondary(String id, Supplier<@Nullable Assignment> assignment,
			byte @Nullable [] state) {
		return write(id, assignment, state, Mode.SECONDARY);
	}

	/**
	 * Write the state of a process only if the epoch of its assignment is unchanged. A
	 * new epoch means that another side of a partition may have taken the process in the
	 * meantime.
	 * @param assignment returns the assignment to write under, or {@code null} once the
	 * instance has ended
	 * @return completes when the directory and its backups have the state; never
	 * completes if the write is abandoned
	 */
	CompletionStage<Void> saveIfEpochUnchanged(String id, Supplier<@Nullable Assignment> assignment, byte[] state) {
		return write(id, assignment, state, Mode.SAME_EPOCH);
	}

	/**
	 * Confirm that the directory still assigns a process to an instance. The backups must
	 * confirm this too, but queries do not reach them. The check is therefore sent as a
	 * write ({@code ClearHandover}) that leaves the checkpoint unchanged.
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @return completes when the directory and its backups have accepted the assignment;
	 * never completes if the instance ends first
	 */
	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		return write(id, assignment, (epoch) -> new SlotOperation.ClearHandover(id, epoch), 0, Mode.BACKED_UP);
	}

	/**
	 * Confirm an assignment only if its epoch is unchanged.
	 * @see #saveIfEpochUnchanged
	 */
	CompletionStage<Void> confirmIfEpochUnchanged(String id, Supplier<@Nullable Assignment> assignment) {
		return write(id, assignment, (epoch) -> new SlotOperation.ClearHandover(id, epoch), 0, Mode.SAME_EPOCH);
	}

	private CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, byte @Nullable [] state,
			Mode mode) {
		long number = this.context.now();
		return write(id, assignment, (epoch) -> new SlotOperation.Checkpoint(id, epoch, number, state),
				(state != null) ? state.length : 0, mode);
	}

	private CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment,
			LongFunction<SlotOperation> operation, int size, Mode mode) {
		Write write = new Write(id, assignment, 0, operation, size, mode, new CompletableFuture<>());
		add(write);
		return write.done();
	}

	private void add(Write write) {
		Integer slot = Slots.of(write.id());
		synchronized (this.waiting) {
			List<Write> current = this.waiting.get(slot);
			if (current != null) {
				current.add(write);
				return;
			}
			this.waiting.put(slot, new ArrayList<>(1));
		}
		write(slot, List.of(write));
	}

	private void writeNext(Integer slot) {
		List<Write> next = new ArrayList<>();
		synchronized (this.waiting) {
			List<Write> current = this.waiting.getOrDefault(slot, List.of());
			int size = 0;
			while (next.size() < current.size() && (size < MAX_SIZE || next.isEmpty())) {
				Write write = current.get(next.size());
				next.add(write);
				size += write.size();
			}
			if (next.isEmpty()) {
				this.waiting.remove(slot);
				return;
			}
			current.subList(0, next.size()).clear();
		}
		write(slot, next);
	}

	private void write(Integer slot, List<Write> writes) {
		long began = this.context.now();
		List<SlotOperation> operations = new ArrayList<>(writes.size());
		List<Write> current = new ArrayList<>(writes.size());
		for (Write write : writes) {
			Assignment assignment = write.assignment().get();
			if (assignment != null) {
				current.add(write);
				operations.add(write.operation().apply((write.epoch() != 0) ? write.epoch() : assignment.epoch()));
			}
		}
		if (operations.isEmpty()) {
			writeNext(slot);
			return;
		}
		CompletionStage<Map<String, DirectoryClient.RecordReply>> written = this.readiness.isRecovering()
				? CompletableFuture.failedStage(new IllegalStateException("The view of this node may be stale"))
				: this.directory.change(operations,
						current.stream().anyMatch((write) -> write.mode() != Mode.SECONDARY));
		TimeLimit.withDirectoryDeadline(this.context, written, this.context.now() + DIRECTORY_TIMEOUT.toNanos())
			.whenComplete((replies, failure) -> {
				if (failure != null) {
					this.monitor.notSaved(current.size(), Duration.ofNanos(this.context.now() - began));
				}
				List<Write> again = new ArrayList<>();
				for (Write write : current) {
					DirectoryClient.RecordReply reply = (failure == null) ? replies.get(write.id()) : null;
					if (reply != null && reply.done()) {
						write.done().complete(null);
						continue;
					}
					Write next = (reply != null) ? refused(write, reply) : write;
					if (next != null) {
						again.add(next);
					}
				}
				if (!again.isEmpty()) {
					this.context.retryLater(BACKOFF, () -> again.forEach(this::add));
				}
				writeNext(slot);
			});
	}

	/**
	 * Handle a write that the directory has rejected. There are three cases:
	 * <ul>
	 * <li>The instance still owns the process, but under a higher epoch. Retry with that
	 * epoch, because the instance may not learn of it until the write has completed. A
	 * {@code SAME_EPOCH} write is abandoned instead.</li>
	 * <li>The directory has lost the assignment. Restore the assignment and retry.</li>
	 * <li>The instance no longer owns the process. Stop it immediately, because a move
	 * may be waiting for the write.</li>
	 * </ul>
	 * @return the write to retry, or {@code null} to abandon it
	 */
	private @Nullable Write refused(Write write, DirectoryClient.RecordReply reply) {
		ProcessRecord current = this.synchronizer.learn(write.id(), reply);
		Assignment here = write.assignment().get();
		if (here == null) {
			return write;
		}
		if (current != null && current.node().equals(this.context.node().id())
				&& InstanceCheck.isContinued(here, current)) {
			return (write.mode() == Mode.SAME_EPOCH) ? null : write.under(current.epoch());
		}
		InstanceCheck check = InstanceCheck.of(here, current, this.context.node().id());
		if (current == null) {
			this.fence.stopWithoutEntry(write.id(), here.epoch(), write.mode() == Mode.SECONDARY);
		}
		else if (check == InstanceCheck.AHEAD) {
			this.synchronizer.restoreAssignments(List.of(current.withAssignment(here.epoch(), here.token())));
		}
		else if (check != InstanceCheck.CURRENT) {
			this.fence.stop(write.id(), here.epoch(), StopReason.FENCED);
		}
		return write;
	}

	/**
	 * A pending write of a state, or a pending confirmation of ownership.
	 *
	 * @param id the process id
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @param epoch the epoch that the directory has reported, or 0 to use that of the
	 * assignment
	 * @param operation creates the operation for an expected epoch
	 * @param size the size of the state in bytes
	 * @param mode defines when the write is complete
	 * @param done completed when the write has been acknowledged
	 */
	private record Write(String id, Supplier<@Nullable Assignment> assignment, long epoch,
			LongFunction<SlotOperation> operation, int size, Mode mode, CompletableFuture<Void> done) {

		Write under(long epoch) {
			return new Write(this.id, this.assignment, epoch, this.operation, this.size, this.mode, this.done);
		}

	}

	private enum Mode {

		/** The backups must acknowledge the write. */
		BACKED_UP,

		/**
		 * Like {@link #BACKED_UP}, but the write is abandoned if the epoch of the
		 * assignment changes.
		 */
		SAME_EPOCH,

		/** Only the owner of the slot must acknowledge the write. */
		SECONDARY

	}

}
