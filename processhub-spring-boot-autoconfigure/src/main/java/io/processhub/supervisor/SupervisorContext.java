/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.ProcessReference;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.diagnostics.MessageStatistics;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.logging.SafeLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HandlerContext;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubObservation;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.supervisor.persistence.PersistenceContext;
import io.processhub.time.HubScheduler;
import io.processhub.work.UserThreads;

/**
 * The collaborators and registries that all cells of one supervisor share.
 */
final class SupervisorContext {

	static final Log logger = EscapingLog.of(ProcessSupervisor.class);

	private static final Duration REJECTED_RETRY = Duration.ofMillis(10);

	final String hub;

	final HubNode node;

	final SupervisorSettings settings;

	final PayloadCodec codec;

	final HubScheduler scheduler;

	final UserThreads userThreads;

	final Function<String, ProcessReference> references;

	final SupervisorListener listener;

	private final HubObservations observations;

	final Propagation propagation;

	/**
	 * The cells that accept messages, by process id.
	 */
	final ConcurrentMap<String, Cell> cells = new ConcurrentHashMap<>();

	/**
	 * The cells that are stopping. Only the latest one is kept for each process id.
	 */
	final ConcurrentMap<String, Cell> stopping = new ConcurrentHashMap<>();

	/**
	 * The state of instances that were stopped by a network partition or replaced by a
	 * newer instance, by process id. It is kept so that it can be resumed or merged
	 * later.
	 */
	final ConcurrentMap<String, UnmergedState> unmergedStates = new ConcurrentHashMap<>();

	final RetainedRestartHistories retainedRestarts;

	/**
	 * The ids of the processes whose state may have changed since its last snapshot.
	 */
	final Set<String> changed = ConcurrentHashMap.newKeySet();

	/**
	 * The names of the types whose state has been serialized and read back successfully.
	 */
	final Set<String> checkedTypes = ConcurrentHashMap.newKeySet();

	/**
	 * The process types without state for which saved state has been reported.
	 */
	final Set<String> typesWithUnknownState = ConcurrentHashMap.newKeySet();

	/**
	 * The backlog and the bulkhead of each process type, by type name.
	 */
	final Map<String, TypeLoad> loads = new ConcurrentHashMap<>();

	final MemoryBudget memory;

	final ProcessMemory processMemory;

	final MessageStatistics statistics;

	final ExpiredCalls expired = new ExpiredCalls(this);

	private final ThreadLocal<int[]> nesting = ThreadLocal.withInitial(() -> new int[1]);

	final RateLimitedLog dropped;

	final StateSerializationMonitor stateMonitor;

	final OversizedStates oversized = new OversizedStates(this);

	final RateLimitedLog unreverted;

	final HandlerErrorLog handlerErrors;

	private final RateLimitedLog rejected;

	final StartQueue startQueue;

	final PreparedInstances preparedInstances;

	final PauseDetector pauseDetector;

	final WaitGraph waits;

	final PersistenceContext persistence;

	private final Executor workers;

	private final RandomGenerator random;

	SupervisorContext(String hub, HubNode node, SupervisorSettings settings, PayloadCodec codec, HubScheduler scheduler,
			Executor workers, UserThreads userThreads, RandomGenerator random,
			Function<String, ProcessReference> references, SupervisorListener listener, HubObservations observations,
			Propagation propagation, MemoryBudget memory) {
		this.hub = hub;
		this.memory = memory;
		this.processMemory = new ProcessMemory(memory.processes(), this.cells);
		this.statistics = new MessageStatistics(scheduler, listener::methodFound);
		this.node = node;
		this.settings = settings;
		this.codec = codec;
		this.scheduler = scheduler;
		this.workers = workers;
		this.userThreads = userThreads;
		this.random = random;
		this.references = references;
		this.listener = listener;
		this.observations = observations;
		this.propagation = propagation;
		this.dropped = new RateLimitedLog(logger, scheduler::nanoTime);
		this.stateMonitor = new StateSerializationMonitor(this);
		this.unreverted = new RateLimitedLog(logger, scheduler::nanoTime, 1);
		this.rejected = new RateLimitedLog(logger, scheduler::nanoTime);
		this.handlerErrors = new HandlerErrorLog(logger, scheduler::nanoTime);
		this.waits = new WaitGraph(this::isStarting, scheduler::nanoTime);
		this.startQueue = new StartQueue(this);
		this.preparedInstances = new PreparedInstances(this);
		this.retainedRestarts = new RetainedRestartHistories(scheduler::nanoTime);
		this.pauseDetector = new PauseDetector(scheduler, listener::stalled);
		this.persistence = new PersistenceContext(hub, codec, scheduler, this::execute, this.changed, memory,
				propagation);
	}

	TypeLoad load(ProcessType type) {
		return this.loads.computeIfAbsent(type.currentName(), (name) -> new TypeLoad(this, type));
	}

	/**
	 * Run a task on a worker. A rejected task is retried after a delay, because a lost
	 * task would leave its process stuck.
	 */
	void execute(Runnable task) {
		try {
			this.workers.execute(task);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Hub '%s': the workers rejected a task, retrying in %d ms".formatted(this.hub,
					REJECTED_RETRY.toMillis()));
			executeLater(task);
		}
		catch (RuntimeException | Error ex) {
			// Treat this like a rejection and retry later, because the JVM has probably
			// run out of threads or memory
			this.rejected.warn(() -> "Hub '%s': failed to submit a task to the workers, retrying".formatted(this.hub),
					ex);
			executeLater(task);
		}
	}

	void executeLater(Runnable task) {
		this.scheduler.schedule(REJECTED_RETRY, () -> execute(task));
	}

	/**
	 * Return the calling thread's count of nested handlers, which arise when a call is
	 * handled on the thread of its caller. The caller updates the count in the single
	 * element of the array.
	 */
	int[] nesting() {
		return this.nesting.get();
	}

	boolean isStarting(String id) {
		Cell cell = this.cells.get(id);
		return cell != null && cell.isStarting();
	}

	double nextRandom() {
		synchronized (this.random) {
			return this.random.nextDouble();
		}
	}

	/**
	 * Create the observation for the handling of a message, which is a no-op if
	 * observations are disabled.
	 */
	HubObservation observe(Cell cell, Envelope envelope, Object message) {
		if (!this.observations.isActive()) {
			return HubObservation.NONE;
		}
		HubActivity activity = envelope.isCall() ? HubActivity.CALL
				: (envelope instanceof Tick) ? HubActivity.TIMER : HubActivity.SEND;
		return this.observations.handler(new HandlerContext(this.hub, activity, cell.type().currentName(), cell.id,
				MessageNames.of(message), envelope.trace()));
	}

	/**
	 * Unregister a terminated cell.
	 */
	void remove(Cell cell) {
		// If a new cell replaces this one, leave the entry in 'cells' alone: the new cell
		// overwrites it, or has already done so
		if (!cell.hasSuccessor()) {
			this.cells.remove(cell.id, cell);
			if (!this.cells.containsKey(cell.id)) {
				this.changed.remove(cell.id);
				this.stateMonitor.forget(cell.id);
			}
		}
		this.stopping.remove(cell.id, cell);
	}

	/**
	 * Notify the listener, and log any exception that it throws.
	 * @param id the process that the event concerns
	 * @param event invokes the listener
	 */
	void notifyListener(String id, Consumer<SupervisorListener> event) {
		try {
			event.accept(this.listener);
		}
		catch (RuntimeException ex) {
			SafeLog.warn(logger, describe(id, "the listener failed"), ex);
		}
	}

	boolean hasOtherInstance(String id, long epoch) {
		boolean[] can = new boolean[1];
		notifyListener(id, (listener) -> can[0] = listener.hasOtherInstance(id, epoch));
		return can[0];
	}

	ProcessUnavailableException unavailable(String id) {
		return new ProcessUnavailableException(this.hub, id,
				describe(id, "it is not available any more on node %s; try again, or look for its crashes in the log"
					.formatted(this.node.name())));
	}

	String describe(String id, String problem) {
		return this.persistence.describe(id, problem);
	}

}
