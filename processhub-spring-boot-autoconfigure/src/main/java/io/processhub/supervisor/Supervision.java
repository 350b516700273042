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
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.HubNode;
import io.processhub.ProcessReference;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.diagnostics.MessageStatistics;
import io.processhub.logging.RateLimitedLog;
import io.processhub.logging.SafeLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HandlerContext;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubObservation;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.supervisor.persistence.PersistenceContext;
import io.processhub.time.HubScheduler;

/**
 * What the cells of one supervisor share.
 */
final class Supervision {

	static final Log logger = LogFactory.getLog(ProcessSupervisor.class);

	private static final Duration REJECTED_RETRY = Duration.ofMillis(10);

	final String hub;

	final HubNode node;

	final SupervisorSettings settings;

	final PayloadCodec codec;

	final HubScheduler scheduler;

	final ThreadFactory loopThreads;

	final Function<String, ProcessReference> references;

	final SupervisorListener listener;

	private final HubObservations observations;

	final Propagation propagation;

	/**
	 * The cells that take messages.
	 */
	final ConcurrentMap<String, Cell> cells = new ConcurrentHashMap<>();

	/**
	 * The cells that were told to stop and have not stopped yet, the latest of each id.
	 */
	final ConcurrentMap<String, Cell> stopping = new ConcurrentHashMap<>();

	/**
	 * The states of instances that were stopped because of what goes on between the sides
	 * of the cluster, by process id.
	 */
	final ConcurrentMap<String, UnmergedState> left = new ConcurrentHashMap<>();

	final RecalledProcesses recalled;

	/**
	 * The processes whose states may have changed since they were copied.
	 */
	final Set<String> changed = ConcurrentHashMap.newKeySet();

	/**
	 * The names of the types whose states are known to be written and read back.
	 */
	final Set<String> checkedTypes = ConcurrentHashMap.newKeySet();

	/**
	 * The load by the name of the process type.
	 */
	final Map<String, TypeLoad> loads = new ConcurrentHashMap<>();

	final MemoryBudget memory;

	final MessageStatistics statistics;

	final ExpiredCalls expired = new ExpiredCalls(this);

	private final ThreadLocal<int[]> nesting = ThreadLocal.withInitial(() -> new int[1]);

	final RateLimitedLog dropped;

	final StateWatch stateWatch;

	final OversizedStates oversized = new OversizedStates(this);

	final RateLimitedLog unreverted;

	final SurvivedErrors survived;

	private final RateLimitedLog rejected;

	final StartQueue startQueue;

	final PreparedInstances preparation;

	final PauseDetector pulse;

	final WaitGraph waits;

	final PersistenceContext persistence;

	private final Executor workers;

	private final RandomGenerator random;

	Supervision(String hub, HubNode node, SupervisorSettings settings, PayloadCodec codec, HubScheduler scheduler,
			Executor workers, ThreadFactory loopThreads, RandomGenerator random,
			Function<String, ProcessReference> references, SupervisorListener listener, HubObservations observations,
			Propagation propagation, MemoryBudget memory) {
		this.hub = hub;
		this.memory = memory;
		this.statistics = new MessageStatistics(scheduler, listener::methodFound);
		this.node = node;
		this.settings = settings;
		this.codec = codec;
		this.scheduler = scheduler;
		this.workers = workers;
		this.loopThreads = loopThreads;
		this.random = random;
		this.references = references;
		this.listener = listener;
		this.observations = observations;
		this.propagation = propagation;
		this.dropped = new RateLimitedLog(logger, scheduler::nanoTime);
		this.stateWatch = new StateWatch(this);
		this.unreverted = new RateLimitedLog(logger, scheduler::nanoTime, 1);
		this.rejected = new RateLimitedLog(logger, scheduler::nanoTime);
		this.survived = new SurvivedErrors(logger, scheduler::nanoTime);
		this.waits = new WaitGraph(this::isStarting, scheduler::nanoTime);
		this.startQueue = new StartQueue(this);
		this.preparation = new PreparedInstances(this);
		this.recalled = new RecalledProcesses(scheduler::nanoTime);
		this.pulse = new PauseDetector(scheduler, listener::stalled);
		this.persistence = new PersistenceContext(hub, codec, scheduler, this::execute, this.changed, memory);
	}

	TypeLoad load(ProcessType type) {
		return this.loads.computeIfAbsent(type.name(), (name) -> new TypeLoad(this, type));
	}

	/**
	 * Run a task on a worker, later if the workers take none now: a task that is lost
	 * leaves its process stuck.
	 */
	void execute(Runnable task) {
		try {
			this.workers.execute(task);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Hub '%s': the workers take no task now, retrying in %d ms".formatted(this.hub,
					REJECTED_RETRY.toMillis()));
			executeLater(task);
		}
		catch (RuntimeException | Error ex) {
			// Out of threads or memory, it may be
			this.rejected.warn(() -> "Hub '%s': no worker thread took a task, which is tried again".formatted(this.hub),
					ex);
			executeLater(task);
		}
	}

	void executeLater(Runnable task) {
		this.scheduler.schedule(REJECTED_RETRY, () -> execute(task));
	}

	/**
	 * Return how many handlers are on the stack of this thread, in a place where it can
	 * be changed.
	 * @return the depth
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
	 * Observe the handling of a message, if anybody wants to know.
	 * @param envelope how the message came
	 * @return the observation
	 */
	HubObservation observe(Cell cell, Envelope envelope, Object message) {
		if (!this.observations.isActive()) {
			return HubObservation.NONE;
		}
		HubActivity activity = envelope.isCall() ? HubActivity.CALL
				: (envelope instanceof Tick) ? HubActivity.TIMER : HubActivity.SEND;
		return this.observations.handler(new HandlerContext(this.hub, activity, cell.type().name(), cell.id,
				MessageNames.of(message), envelope.trace()));
	}

	/**
	 * Forget a cell that has come to its end.
	 */
	void remove(Cell cell) {
		// In the other case the successor is about to take its place, or has
		if (!cell.hasSuccessor()) {
			this.cells.remove(cell.id, cell);
			if (!this.cells.containsKey(cell.id)) {
				this.changed.remove(cell.id);
				this.stateWatch.forget(cell.id);
			}
		}
		this.stopping.remove(cell.id, cell);
	}

	/**
	 * Tell the listener something; it cannot do harm by throwing.
	 * @param id the process that it is about
	 * @param event tells the listener
	 */
	void tell(String id, Consumer<SupervisorListener> event) {
		try {
			event.accept(this.listener);
		}
		catch (RuntimeException ex) {
			SafeLog.warn(logger, text(id, "the listener failed"), ex);
		}
	}

	boolean hasOtherInstance(String id, long epoch) {
		boolean[] can = new boolean[1];
		tell(id, (listener) -> can[0] = listener.hasOtherInstance(id, epoch));
		return can[0];
	}

	ProcessUnavailableException unavailable(String id) {
		return new ProcessUnavailableException(this.hub, id,
				text(id, "it is not available any more on node %s; try again, or look for its crashes in the log"
					.formatted(this.node.name())));
	}

	String text(String id, String what) {
		return this.persistence.describe(id, what);
	}

}
