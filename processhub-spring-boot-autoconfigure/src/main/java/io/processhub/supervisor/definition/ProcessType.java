/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.cluster.PayloadCodec;
import io.processhub.observation.ProcessMonitor;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.Reminder;
import io.processhub.state.ReminderMessage;
import io.processhub.state.StateAccess;
import io.processhub.state.StateSerializer;
import io.processhub.supervisor.handler.DeclaredValue;
import io.processhub.supervisor.handler.MessageHandlers;

/**
 * A process type that is registered on this node: how its instances are created, and the
 * defaults that the spec of a process can override.
 *
 * @param name the name of the type in the directory and the store
 * @param restart the default restart policy
 * @param shutdownTimeout how long a process may take to stop, or {@code null} to use the
 * setting of the hub
 * @param tag the default tag of the processes, or {@code null} if there is none
 * @param onError the policy for exceptions from handlers
 * @param factory creates and destroys instances
 * @param handlers finds the handler for a message
 * @param monitor records the metrics of the processes
 * @param callerRuns whether handlers that are known to be quick may run on the thread of
 * a caller
 * @param states the persistence settings
 * @param onDemand the settings for lazy activation, or {@code null} if processes do not
 * start on demand
 * @param labels the labels that a node must have to run the processes
 * @param maxConcurrency how many handlers may run at once on this node, or 0 for no limit
 * @param names the current and former names, one of which is {@code name}
 * @param reconfigurable whether static processes adopt changed settings
 */
public record ProcessType(String name, RestartPolicy restart, @Nullable Duration shutdownTimeout, @Nullable String tag,
		ErrorPolicy onError, InstanceFactory factory, MessageHandlers handlers, ProcessMonitor monitor,
		boolean callerRuns, PersistenceSettings states, @Nullable OnDemand onDemand, List<String> labels,
		int maxConcurrency, TypeNames names, boolean reconfigurable) {

	/**
	 * Create a type whose handlers run only on workers, and whose state does not survive
	 * the loss of a node.
	 */
	public ProcessType(String name, RestartPolicy restart, @Nullable Duration shutdownTimeout, @Nullable String tag,
			InstanceFactory factory, MessageHandlers handlers) {
		this(name, restart, shutdownTimeout, tag, ErrorPolicy.REPLY, factory, handlers, ProcessMonitor.NONE, false,
				PersistenceSettings.NONE, null, List.of(), 0, TypeNames.of(name, List.of()), false);
	}

	/**
	 * Return a copy for one of the names of a renamed type.
	 */
	public ProcessType withName(String name, TypeNames names) {
		return new ProcessType(name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, this.labels,
				this.maxConcurrency, names, this.reconfigurable);
	}

	/**
	 * Return the name that users see.
	 */
	public String currentName() {
		return this.names.current();
	}

	/**
	 * Return whether this registration only serves the existing data under its name.
	 */
	public boolean isAlias() {
		TaskType task = TaskType.of(this);
		return (task != null) ? task.isAlias() : !this.name.equals(this.names.stored());
	}

	public ProcessType withErrorPolicy(ErrorPolicy onError) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, this.labels,
				this.maxConcurrency, this.names, this.reconfigurable);
	}

	public ProcessType withMonitor(ProcessMonitor monitor) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, monitor, this.callerRuns, this.states, this.onDemand, this.labels, this.maxConcurrency,
				this.names, this.reconfigurable);
	}

	/**
	 * Return a copy that allows a handler to run on the thread of its caller, provided
	 * that the handler has recently taken less than 0.1 ms.
	 */
	public ProcessType withCallerRuns() {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, true, this.states, this.onDemand, this.labels, this.maxConcurrency,
				this.names, this.reconfigurable);
	}

	public ProcessType withDurability(Durability durability) {
		return withPersistence(new PersistenceSettings(durability, this.states.version(), this.states.json(),
				this.states.access(), this.states.projection(), this.states.atomic(), this.states.journal()));
	}

	/**
	 * Return a copy with the given JSON serializer for the state.
	 */
	public ProcessType withJsonSerializer(JsonStateSerializer json) {
		return withPersistence(new PersistenceSettings(durability(), this.states.version(), json, this.states.access(),
				this.states.projection(), this.states.atomic(), this.states.journal()));
	}

	public ProcessType withPersistence(PersistenceSettings states) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, states, this.onDemand, this.labels, this.maxConcurrency,
				this.names, this.reconfigurable);
	}

	public ProcessType withOnDemand(@Nullable OnDemand onDemand) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, onDemand, this.labels, this.maxConcurrency,
				this.names, this.reconfigurable);
	}

	/**
	 * Return a copy whose processes run only on nodes that have the given labels.
	 */
	public ProcessType withLabels(List<String> labels) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, List.copyOf(labels),
				this.maxConcurrency, this.names, this.reconfigurable);
	}

	/**
	 * Return a copy with a limit on its concurrency.
	 * @param maxConcurrency how many handlers may run at once on this node, or 0 for no
	 * limit
	 */
	public ProcessType withMaxConcurrency(int maxConcurrency) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, this.labels, maxConcurrency,
				this.names, this.reconfigurable);
	}

	public ProcessType withReconfigurable(boolean reconfigurable) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, this.labels,
				this.maxConcurrency, this.names, reconfigurable);
	}

	/**
	 * Return the time without a message after which a process is passivated, or
	 * {@code null} if it never is.
	 */
	public @Nullable Duration idle(String id) {
		return (this.onDemand != null && this.onDemand.matches(id)) ? this.onDemand.idle() : null;
	}

	public Durability durability() {
		return this.states.durability();
	}

	/**
	 * Return whether the state is kept in the process store.
	 */
	public boolean isStored() {
		return this.states.isStored();
	}

	/**
	 * Return whether an instance can be paused while its successor starts on another
	 * node. Two instances must not coexist if their state is persisted write-through, and
	 * the tasks of a queue cannot be paused.
	 */
	public boolean supportsHotSwap() {
		return !this.states.isWriteThrough() && TaskType.of(this) == null;
	}

	/**
	 * Return the serializer for the state.
	 * @param codec the codec for values that are not JSON
	 */
	public StateSerializer serializer(PayloadCodec codec) {
		return new StateSerializer(this.states, codec);
	}

	/**
	 * Return the accessor that exports and restores the state of an instance, or
	 * {@code null} if the instance has no state.
	 */
	public @Nullable HandoverAware<?> stateOf(@Nullable Object instance) {
		StateAccess access = this.states.access();
		return (access != null && instance != null) ? access.of(instance)
				: (instance instanceof HandoverAware<?> handoverAware) ? handoverAware : null;
	}

	/**
	 * Deserialize the message of a reminder.
	 * @throws RuntimeException if the message cannot be deserialized
	 */
	public Object readMessage(Reminder reminder, PayloadCodec codec) {
		return ReminderMessage.read(reminder, this.states.json(), codec, handlers()::messageClass);
	}

	/**
	 * Creates and destroys the instances of a type. Thread-safe.
	 */
	public interface InstanceFactory {

		Object create() throws Exception;

		/**
		 * Create an instance, which may receive its context before it is started.
		 */
		default Object create(ProcessContext context) throws Exception {
			return create();
		}

		/**
		 * Create an instance in advance, before its process starts on this node.
		 * @return the instance, or {@code null} if it cannot be created without its
		 * context
		 */
		default @Nullable Object prepare() throws Exception {
			return create();
		}

		/**
		 * Return the declarations of the values that a new instance receives, such as its
		 * argument, which are serialized like messages.
		 */
		default List<DeclaredValue> declaredValues() {
			return List.of();
		}

		/**
		 * Return whether an instance has other fields that can refer to the objects of
		 * its state.
		 */
		default boolean mayReferToState() {
			return false;
		}

		/**
		 * Return whether an instance may use its context while it starts, for example to
		 * set a timer. If not, an activation without a message has no effect.
		 */
		default boolean mayActOnStart() {
			return true;
		}

		/**
		 * Return the object behind the proxies of an instance.
		 */
		default Object unwrap(Object instance) {
			return instance;
		}

		/**
		 * Apply the method security of an instance to a stored reply, without running the
		 * method.
		 * @param reply returns the reply, or throws the stored failure
		 * @return the reply that the caller may see, which may be asynchronous like the
		 * result of the method
		 */
		default @Nullable Object authorize(Object instance, Method method, @Nullable Object[] arguments,
				Supplier<@Nullable Object> reply) throws Throwable {
			return reply.get();
		}

		/**
		 * Destroy an instance that has stopped.
		 */
		default void destroy(Object instance) {
		}

	}

}
