/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.persistence;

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
import io.processhub.engine.support.Clearance;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.observation.HubMonitor;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * Writes states into the directory for processes that wait for it. Each slot gets one
 * command at a time, with all states that have gathered meanwhile. A write that fails is
 * repeated for as long as its instance is there.
 *
 * @since 0.1.0
 */
public final class DirectoryStateWriter implements StateWriter {

	private static final Duration RETRY_DELAY = Duration.ofMillis(50);

	private static final Duration DIRECTORY_LIMIT = Duration.ofSeconds(10);

	/**
	 * How many bytes one command should have at most.
	 */
	private static final int MAX_SIZE = 1024 * 1024;

	private final HubContext context;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final Clearance clearance;

	private final Fence fence;

	private final HubMonitor monitor;

	/**
	 * The states that wait, by slot. A slot that is written to has an entry.
	 */
	private final Map<Integer, List<Write>> waiting = new HashMap<>();

	public DirectoryStateWriter(HubContext context, DirectoryClient directory, Synchronizer synchronizer, Nodes nodes,
			Clearance clearance, Fence fence, HubMonitor monitor) {
		this.context = context;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.clearance = clearance;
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
	 * @param id the process id
	 * @param assignment returns what the instance runs under now, or {@code null} once it
	 * has ended
	 * @param state the state, or {@code null} if it has none
	 * @return completes when the directory and its backups have it; never if the instance
	 * is gone before
	 */
	public CompletionStage<Void> save(String id, Supplier<@Nullable Assignment> assignment, byte @Nullable [] state) {
		return write(id, assignment, state, Mode.BACKED_UP);
	}

	/**
	 * Write a state that is also replicated by other means, so that a backup of the
	 * directory that does not reply need not hold up the process.
	 * @param id the process id
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @param state the state, or {@code null} if there is none
	 * @return completes when the directory has the state; never if the instance is gone
	 * before
	 */
	public CompletionStage<Void> saveSecondary(String id, Supplier<@Nullable Assignment> assignment,
			byte @Nullable [] state) {
		return write(id, assignment, state, Mode.SECONDARY);
	}

	/**
	 * Write the state of a process, unless its assignment goes on under another epoch:
	 * after a split, another side may have taken the process meanwhile.
	 * @param assignment returns what the instance may write under, or {@code null} once
	 * it has ended
	 * @return completes when the directory and its backups have it; never if it does not
	 * get there
	 */
	CompletionStage<Void> saveUnrenewed(String id, Supplier<@Nullable Assignment> assignment, byte[] state) {
		return write(id, assignment, state, Mode.UNRENEWED);
	}

	/**
	 * Confirm that the directory still assigns a process to an instance. The check is a
	 * change that leaves the checkpoint alone, because only a change reaches the backups.
	 * @param id the process id
	 * @param assignment returns the current assignment of the instance, or {@code null}
	 * once it has ended
	 * @return completes when the directory and its backups have accepted the assignment;
	 * never if the instance is gone before
	 */
	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		return write(id, assignment, (epoch) -> new SlotOperation.Settle(id, epoch), 0, Mode.BACKED_UP);
	}

	/**
	 * Confirm an assignment, unless it continues under another epoch.
	 * @see #saveUnrenewed
	 */
	CompletionStage<Void> confirmUnrenewed(String id, Supplier<@Nullable Assignment> assignment) {
		return write(id, assignment, (epoch) -> new SlotOperation.Settle(id, epoch), 0, Mode.UNRENEWED);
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
		CompletionStage<Map<String, DirectoryClient.Answer>> written = this.clearance.isRecovering()
				? CompletableFuture.failedStage(new IllegalStateException("The view of this node may be stale"))
				: this.directory.change(operations,
						current.stream().anyMatch((write) -> write.mode() != Mode.SECONDARY));
		TimeLimit.answered(this.context, written, this.context.now() + DIRECTORY_LIMIT.toNanos())
			.whenComplete((answers, failure) -> {
				if (failure != null) {
					this.monitor.notSaved(current.size(), Duration.ofNanos(this.context.now() - began));
				}
				List<Write> again = new ArrayList<>();
				for (Write write : current) {
					DirectoryClient.Answer answer = (failure == null) ? answers.get(write.id()) : null;
					if (answer != null && answer.done()) {
						write.done().complete(null);
						continue;
					}
					Write next = (answer != null) ? refused(write, answer) : write;
					if (next != null) {
						again.add(next);
					}
				}
				if (!again.isEmpty()) {
					this.context.later(RETRY_DELAY, () -> again.forEach(this::add));
				}
				writeNext(slot);
			});
	}

	/**
	 * Return what to write next time, or {@code null} if there is nothing. If the
	 * assignment continues under a higher epoch, the instance may not know it before the
	 * state is written. If the directory has lost the assignment, it gets it back. In
	 * other cases another instance has the process, and this one ends at once: what moves
	 * it may be waiting for the state.
	 */
	private @Nullable Write refused(Write write, DirectoryClient.Answer answer) {
		ProcessRecord current = this.synchronizer.learn(write.id(), answer);
		Assignment here = write.assignment().get();
		if (here == null) {
			return write;
		}
		if (current != null && current.node().equals(this.context.node().id())
				&& InstanceCheck.isContinued(here, current)) {
			return (write.mode() == Mode.UNRENEWED) ? null : write.under(current.epoch());
		}
		InstanceCheck check = InstanceCheck.of(here, current, this.context.node().id());
		if (current != null && check == InstanceCheck.AHEAD) {
			this.synchronizer.bringAlong(List.of(current.withAssignment(here.epoch(), here.token())));
		}
		else if (check != InstanceCheck.CURRENT) {
			this.fence.stop(write.id(), here.epoch(),
					(current != null) ? StopReason.FENCED : this.fence.supervisor().reasonWithoutEntry(write.id()));
		}
		return write;
	}

	/**
	 * A state or a confirmation in flight.
	 *
	 * @param id the process id
	 * @param assignment returns what the instance runs under, or {@code null} once it has
	 * ended
	 * @param epoch the epoch that the directory knows, or 0
	 * @param operation creates the operation for an expected epoch
	 * @param size the size of the state in bytes
	 * @param mode when the write counts as done
	 * @param done completes when it is safe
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

		/** In addition, the write is abandoned if the epoch of the assignment changes. */
		UNRENEWED,

		/** The owner of the slot must acknowledge the write. */
		SECONDARY

	}

}
