/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.MessageHandlerException;
import io.processhub.RestartPolicy;
import io.processhub.diagnostics.TaskQueueIds;
import io.processhub.process.TaskContext;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.MessageTypes;

/**
 * A {@code @HubTask} method. Waiting tasks are the durable messages of a built-in
 * on-demand process, the <em>queue</em>. There is one queue for each key. The node that
 * runs a queue grants its attempts, so the limits need neither leases nor shared
 * counters.
 *
 * @param name the name under which the tasks are stored
 * @param argumentType the type of the method's first parameter
 * @param method the declaration of the method
 * @param invoker invokes the method
 * @param concurrency the number of tasks of one queue that may run at once
 * @param interval the minimum time between two starts in one queue
 * @param key returns the key of a task, which is empty if there is only one queue
 * @param timeout how long an attempt may run, or {@code null} if there is no limit
 * @param names the current and former names, one of which is {@code name}
 */
public record TaskType(String name, Class<?> argumentType, HandlerMethod method, Invoker invoker, int concurrency,
		Duration interval, Function<Object, String> key, @Nullable Duration timeout,
		TypeNames names) implements ProcessType.InstanceFactory {

	/**
	 * The prefix of the type names and the ids of queues.
	 */
	public static final String PREFIX = TaskQueueIds.PREFIX;

	/**
	 * The {@link #key()} of a method without {@code per}.
	 */
	public static final Function<Object, String> NO_KEY = (task) -> "";

	private static final Duration IDLE = Duration.ofMinutes(1);

	private static final Duration MIN_EXPECTED_DURATION = Duration.ofMinutes(1);

	private static final Pattern READABLE_KEY = Pattern.compile("[\\w.@-]{0,100}");

	public TaskType(String name, Class<?> argumentType, HandlerMethod method, Invoker invoker, int concurrency,
			Duration interval, Function<Object, String> key) {
		this(name, argumentType, method, invoker, concurrency, interval, key, null);
	}

	public TaskType(String name, Class<?> argumentType, HandlerMethod method, Invoker invoker, int concurrency,
			Duration interval, Function<Object, String> key, @Nullable Duration timeout) {
		this(name, argumentType, method, invoker, concurrency, interval, key, timeout, TypeNames.of(name, List.of()));
	}

	/**
	 * Return a copy for one of the names of this task.
	 */
	public TaskType withName(String name) {
		return new TaskType(name, this.argumentType, this.method, this.invoker, this.concurrency, this.interval,
				this.key, this.timeout, this.names);
	}

	/**
	 * Return whether this registration only runs the tasks that are already stored under
	 * its name.
	 */
	public boolean isAlias() {
		return !this.name.equals(this.names.stored());
	}

	/**
	 * Return the task whose queues have the given type, or {@code null} if the type is
	 * one of the application.
	 */
	public static @Nullable TaskType of(ProcessType type) {
		return (type.factory() instanceof TaskType task) ? task : null;
	}

	/**
	 * Return the name of the task to which a process id belongs, or {@code null} if the
	 * process is not a queue.
	 */
	public static @Nullable String nameOf(String processId) {
		return TaskQueueIds.taskOf(processId);
	}

	/**
	 * Return the key in the id of a queue, which is empty if the task has only one queue.
	 */
	public static String keyOf(String queueId) {
		return queueId.substring(queueId.indexOf(':', PREFIX.length()) + 1);
	}

	/**
	 * Describe the recipient of a message for a log line or an exception, as in
	 * {@code task 'charge' (key 'acme')} or {@code process 'order-1'}.
	 */
	public static String describe(String processId) {
		String name = nameOf(processId);
		if (name == null) {
			return "process '" + processId + "'";
		}
		String key = keyOf(processId);
		return "task '" + name + "'" + (key.isEmpty() ? "" : " (key '" + key + "')");
	}

	public String typeName() {
		return PREFIX + this.name;
	}

	/**
	 * Return the process type of the queues. A queue outlives the interval, because its
	 * instance remembers the last start.
	 */
	public ProcessType queueType(@Nullable Duration shutdownTimeout) {
		return new ProcessType(typeName(), RestartPolicy.PERMANENT, shutdownTimeout, null, this, handlers())
			.withOnDemand(new OnDemand(typeName() + ":*", IDLE.plus(this.interval)));
	}

	/**
	 * Return how long a healthy attempt may take, as far as the timeouts of the task
	 * declare it.
	 */
	public Duration expectedDuration(@Nullable ProcessType queueType) {
		return Stream.of(this.timeout, (queueType != null) ? queueType.shutdownTimeout() : null)
			.filter(Objects::nonNull)
			.reduce(MIN_EXPECTED_DURATION, BinaryOperator.maxBy(Duration::compareTo));
	}

	/**
	 * Return the id of the queue for a task. A key that is not suitable for a process id
	 * is replaced by its hash.
	 */
	public String queueId(Object task) {
		String text = this.key.apply(task);
		return typeName() + ":" + (READABLE_KEY.matcher(text).matches() ? text
				: "~" + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)));
	}

	@Override
	public Object create() {
		return new TaskPacer(this.interval.toNanos());
	}

	public MessageHandlers handlers() {
		return new QueueHandlers(this.name, this.argumentType);
	}

	private record QueueHandlers(String name, Class<?> argumentType) implements MessageHandlers {

		@Override
		public MessageHandler find(String processId, Object message) {
			return new MessageHandler((instance, ignored, context) -> {
				throw new MessageHandlerException(context.hub(), processId,
						"Process '%s' is a task queue and cannot be called; use submit() instead".formatted(processId));
			});
		}

		/**
		 * Resolve the class of a stored task. The task may have been stored before its
		 * class was renamed.
		 */
		@Override
		public Class<?> messageClass(String name) {
			Class<?> type = MessageTypes.resolve(List.of(this.argumentType), name, this.argumentType.getClassLoader());
			Assert.isTrue(type != null || !ClassUtils.isPresent(name, this.argumentType.getClassLoader()),
					() -> "The task '%s' does not accept a %s".formatted(this.name, name));
			return (type != null) ? type : this.argumentType;
		}

	}

	/**
	 * Invokes the method of a task.
	 */
	@FunctionalInterface
	public interface Invoker {

		@Nullable Object invoke(Object task, TaskContext context) throws Throwable;

	}
}
