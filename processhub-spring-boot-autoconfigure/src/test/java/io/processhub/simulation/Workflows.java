/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.springframework.core.ResolvableType;

import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.StartOptions;
import io.processhub.StopOptions;
import io.processhub.annotation.Durability;
import io.processhub.state.JsonStateSerializer;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.supervisor.handler.RedeliveryPolicy;

/**
 * A workload of requests and tasks. {@link OutcomeCheck} checks D11, and
 * {@link TaskLimitCheck} checks D12.
 */
final class Workflows {

	static final int REQUESTERS = 16;

	static final int RESPONDERS = 3;

	private static final int KEYS = 2;

	private static final List<Step.Behavior> USUAL_BEHAVIORS = List.of(Step.Behavior.REPLY, Step.Behavior.REPLY,
			Step.Behavior.RECOVER, Step.Behavior.DECLINE, Step.Behavior.EXHAUST, Step.Behavior.ERRATIC,
			Step.Behavior.ERRATIC);

	private static final HandlerMethod METHOD = new HandlerMethod("task", ResolvableType.forClass(Integer.class),
			new RedeliveryPolicy(Step.MAX_ATTEMPTS, null, 0, null, List.of(Step.DeclinedException.class)));

	private final SimulatedCluster cluster;

	private final SimulatedWorld world;

	private final KeyedCalls keyedCalls;

	private final OutcomeCheck outcomes;

	private final TaskLimitCheck limits;

	private final HungTasks hung;

	private final ChildWorkflows children;

	private final Map<String, Integer> orders = new HashMap<>();

	private int numbers;

	Workflows(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.world = cluster.world();
		this.keyedCalls = new KeyedCalls(cluster);
		this.outcomes = new OutcomeCheck(cluster);
		this.limits = new TaskLimitCheck(cluster);
		this.hung = new HungTasks(cluster);
		this.children = new ChildWorkflows(cluster);
	}

	static boolean isOwn(String id) {
		return id.startsWith(Requester.TYPE) || id.startsWith(Responder.TYPE) || id.startsWith(TaskType.PREFIX)
				|| id.startsWith(KeyedCalls.TYPE) || id.startsWith(ChildWorkflows.TYPE);
	}

	KeyedCalls keyedCalls() {
		return this.keyedCalls;
	}

	OutcomeCheck outcomes() {
		return this.outcomes;
	}

	ChildWorkflows children() {
		return this.children;
	}

	TaskLimitCheck limits() {
		return this.limits;
	}

	List<ProcessType> types(SimulatedMember member) {
		TaskType step = new TaskType("step", Step.class, METHOD,
				(task, context) -> execute(member, (Step) task, context.idempotencyKey(), context.attempt()).result(),
				2, Duration.ofMillis(150), (task) -> ((Step) task).recipient());
		// This interval is longer than a move or a failover
		TaskType job = new TaskType("job", Job.class, METHOD, (task, context) -> {
			this.outcomes.started(task, context.idempotencyKey());
			return CompletableFuture.completedFuture(0);
		}, 1, Duration.ofSeconds(3), (task) -> "");
		List<ProcessType> types = List.of(this.hung.queueType(member), this.keyedCalls.type(),
				stored(ChildWorkflows.TYPE, ChildWorkflows.Relative.class, Object.class, this.children::newProcess),
				stored(Requester.TYPE, Requester.class, Requester.Journal.class, () -> new Requester(this.cluster)),
				stored(Responder.TYPE, Responder.class, int[].class, () -> new Responder(member)),
				this.cluster.plan().queueType(this.limits.observe(step, member)),
				this.cluster.plan().queueType(this.limits.observe(job, member)));
		return (this.cluster.plan() instanceof JournalCheck.Plan)
				? types.stream().map(JournalCheck::withJournal).toList() : types;
	}

	private static ProcessType stored(String name, Class<?> type, Class<?> state, ProcessType.InstanceFactory factory) {
		return new ProcessType(name, RestartPolicy.PERMANENT, null, null, factory,
				OnMessageHandlers.of(type, UnaryOperator.identity(), "sim", name))
			.withDurability(Durability.STORE)
			.withJsonSerializer(new JsonStateSerializer(Accounts.POLICY.codec(), state, Object.class))
			.withOnDemand(new OnDemand(name + "-*", Duration.ofSeconds(1)));
	}

	void runUntil(long end) {
		RandomStream random = this.world.random(Concern.WORKLOAD);
		this.world.at(random.between(0, 1_200_000), () -> {
			List<SimulatedMember> up = this.cluster.upMembers()
				.stream()
				.filter((member) -> !member.hub().isPartitioned())
				.toList();
			if (!up.isEmpty()) {
				act(up.get(random.nextInt(up.size())), random);
			}
			if (this.world.millis() < end) {
				runUntil(end);
			}
		});
	}

	private void act(SimulatedMember member, RandomStream random) {
		if (this.cluster.plan() instanceof DeletionsPlan plan) {
			this.hung.act(member, random, plan);
		}
		if (this.cluster.plan() instanceof KeyedCalls.Plan) {
			this.keyedCalls.act(random);
		}
		if (this.cluster.plan() instanceof ChildWorkflowsPlan) {
			this.children.act(member, random);
		}
		if (random.chance(0.15)) {
			Job job = new Job(this.numbers++);
			member.hub().submit(job).thenRun(() -> this.outcomes.submitted(job));
			return;
		}
		String id = Requester.TYPE + "-" + random.nextInt(REQUESTERS);
		ProcessSpec spec = ProcessSpec.of(id, Requester.TYPE, 1);
		int count = 1 + random.nextInt(2);
		if (this.cluster.plan().callsRequesters()) {
			member.hub().call(spec, count);
		}
		else {
			this.orders.merge(id, count, Integer::sum);
			member.hub().start(List.of(spec), StartOptions.defaults());
		}
		if (random.chance(0.12)) {
			member.later(random.nanosBetween(0, 3_000_000), () -> {
				if (member.isUp()) {
					this.cluster.note("stop of %s on %s".formatted(id, member.name()));
					member.hub().stop(List.of(id), StopOptions.defaults());
				}
			});
		}
	}

	/**
	 * Return how many requests a requester that is starting is to make.
	 */
	int takeOrders(String requester) {
		return Objects.requireNonNullElse(this.orders.remove(requester), 0);
	}

	Step newStep(String requester) {
		RandomStream random = this.world.random(Concern.HANDLERS);
		String recipient = random.chance(0.5) ? "key-" + random.nextInt(KEYS)
				: Responder.TYPE + "-" + random.nextInt(RESPONDERS);
		Step.Behavior behavior = random.chance(0.08) ? Step.Behavior.REPLY_LATE
				: USUAL_BEHAVIORS.get(random.nextInt(USUAL_BEHAVIORS.size()));
		return new Step(this.numbers++, requester, recipient, behavior, this.world.millis(),
				random.chance(0.5) ? 100 + random.nextInt(3000) : 0);
	}

	StepExecution execute(SimulatedMember member, Step step, String key, int attempt) {
		StepExecution execution = new StepExecution(this.numbers++, step, attempt, member);
		this.outcomes.started(step, key);
		this.outcomes.executing(step, execution);
		execution.start();
		return execution;
	}

	/**
	 * A task that is submitted, and therefore has no outcome.
	 */
	record Job(int number) {
	}

}
