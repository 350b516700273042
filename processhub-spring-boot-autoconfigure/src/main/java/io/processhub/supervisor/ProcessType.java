/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;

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
import io.processhub.value.PeerVersions;

/**
 * A process type that this node knows: how instances are made, and what they do unless
 * their spec says otherwise.
 *
 * @param name the name of the type
 * @param restart when processes are restarted
 * @param shutdownTimeout how long a process may take to stop, or {@code null} for what
 * the hub says
 * @param tag the tag of the processes, or {@code null} if there is none
 * @param onError what an exception from a handler means
 * @param factory makes and destroys instances
 * @param handlers finds the handler for a message
 * @param monitor told what becomes of the processes
 * @param callerRuns whether handlers that are known to be quick may run on the thread of
 * a caller
 * @param states what becomes of the states of the processes
 * @param onDemand which processes start when they are called, or {@code null} if none do
 * @param labels the labels that a node must have to run them
 * @param maxConcurrency how many handlers may run at once on this node, or 0 for no limit
 * @since 0.1.0
 */
public record ProcessType(String name, RestartPolicy restart, @Nullable Duration shutdownTimeout, @Nullable String tag,
		ErrorPolicy onError, InstanceFactory factory, MessageHandlers handlers, ProcessMonitor monitor,
		boolean callerRuns, PersistenceSettings states, @Nullable OnDemand onDemand, List<String> labels,
		int maxConcurrency) {

	/**
	 * Create a type whose handlers run on workers only, and keep no state when a node is
	 * lost.
	 * @param name the name of the type
	 * @param restart when processes are restarted
	 * @param shutdownTimeout how long a process may take to stop, or {@code null}
	 * @param tag the tag of the processes, or {@code null}
	 * @param factory makes and destroys instances
	 * @param handlers finds the handler for a message
	 */
	public ProcessType(String name, RestartPolicy restart, @Nullable Duration shutdownTimeout, @Nullable String tag,
			InstanceFactory factory, MessageHandlers handlers) {
		this(name, restart, shutdownTimeout, tag, ErrorPolicy.REPLY, factory, handlers, ProcessMonitor.NONE, false,
				PersistenceSettings.NONE, null, List.of(), 0);
	}

	/**
	 * Return the same type, with another meaning of exceptions.
	 * @param onError what an exception from a handler means
	 * @return the copy
	 */
	public ProcessType continuing(ErrorPolicy onError) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, this.labels,
				this.maxConcurrency);
	}

	/**
	 * Return the same type, whose processes are measured.
	 * @param monitor told what becomes of them
	 * @return the copy
	 */
	public ProcessType monitoredBy(ProcessMonitor monitor) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, monitor, this.callerRuns, this.states, this.onDemand, this.labels, this.maxConcurrency);
	}

	/**
	 * Return the same type, whose handlers may run on the thread of a caller.
	 * @return the copy
	 */
	public ProcessType runByCallers() {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, true, this.states, this.onDemand, this.labels, this.maxConcurrency);
	}

	/**
	 * Return the same type, whose processes have more or less durable states.
	 * @param durability what happens to the states when nodes are lost
	 * @return the copy
	 */
	public ProcessType durable(Durability durability) {
		return keeping(
				new PersistenceSettings(durability, this.states.version(), this.states.json(), this.states.access()));
	}

	/**
	 * Return the same type, with the form that its states have in a store.
	 * @param form how they are stored, if they are durable enough
	 * @return the copy
	 */
	public ProcessType storedAs(JsonStateSerializer form) {
		return keeping(new PersistenceSettings(durability(), this.states.version(), form, this.states.access()));
	}

	/**
	 * Return the same type for one hub.
	 * @param peers reports whether the hub has older nodes
	 * @return a type whose state is written so that all nodes of the hub can read it
	 */
	public ProcessType forHub(PeerVersions peers) {
		JsonStateSerializer json = this.states.json();
		return (json != null) ? storedAs(json.forHub(peers)) : this;
	}

	/**
	 * Return the same type, whose states are kept in another way.
	 * @param states what becomes of them
	 * @return the copy
	 */
	public ProcessType keeping(PersistenceSettings states) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, states, this.onDemand, this.labels, this.maxConcurrency);
	}

	/**
	 * Return the same type, with processes that start when they are called.
	 * @param onDemand which processes, or {@code null} for none
	 * @return the changed copy
	 */
	public ProcessType startedBy(@Nullable OnDemand onDemand) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, onDemand, this.labels, this.maxConcurrency);
	}

	/**
	 * Return the same type, whose processes run only on some nodes.
	 * @param labels the labels that these must have
	 * @return the changed copy
	 */
	public ProcessType needing(List<String> labels) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, List.copyOf(labels),
				this.maxConcurrency);
	}

	/**
	 * Return the same type with a limit on its concurrency.
	 * @param maxConcurrency how many handlers may run at once on this node, or 0 for no
	 * limit
	 * @return the changed copy
	 */
	public ProcessType limitedTo(int maxConcurrency) {
		return new ProcessType(this.name, this.restart, this.shutdownTimeout, this.tag, this.onError, this.factory,
				this.handlers, this.monitor, this.callerRuns, this.states, this.onDemand, this.labels, maxConcurrency);
	}

	/**
	 * Return after how long without a message a process sleeps.
	 * @param id the process id
	 * @return the time, or {@code null} if it never does
	 */
	public @Nullable Duration idle(String id) {
		return (this.onDemand != null && this.onDemand.matches(id)) ? this.onDemand.idle() : null;
	}

	public Durability durability() {
		return this.states.durability();
	}

	/**
	 * Return whether the state is kept in the process store.
	 * @return whether the type is stored
	 */
	public boolean isStored() {
		return this.states.isStored();
	}

	/**
	 * Return the serializer for the state.
	 * @param codec the codec for values that are not JSON
	 * @return the serializer
	 */
	public StateSerializer serializer(PayloadCodec codec) {
		return new StateSerializer(this.states, codec);
	}

	/**
	 * Return what hands over the state of an instance, and restores it.
	 * @return the state, or {@code null} if the instance has none
	 */
	@Nullable HandoverAware<?> stateOf(@Nullable Object instance) {
		StateAccess access = this.states.access();
		return (access != null && instance != null) ? access.of(instance)
				: (instance instanceof HandoverAware<?> handoverAware) ? handoverAware : null;
	}

	/**
	 * Return the message of a reminder.
	 * @throws RuntimeException if it cannot be read
	 */
	public Object readMessage(Reminder reminder, PayloadCodec codec) {
		return ReminderMessage.read(reminder, this.states.json(), codec, handlers()::messageClass);
	}

	/**
	 * Makes and destroys the instances of a type. Thread-safe.
	 */
	public interface InstanceFactory {

		/**
		 * Make a new instance.
		 * @throws Exception if that fails
		 */
		Object create() throws Exception;

		/**
		 * Make a new instance, which may get to know its context before it is started.
		 * @param context the context
		 * @throws Exception if that fails
		 */
		default Object create(ProcessContext context) throws Exception {
			return create();
		}

		/**
		 * Make an instance before its process comes.
		 * @return the instance, or {@code null} if it needs its context
		 * @throws Exception if that fails
		 */
		default @Nullable Object prepare() throws Exception {
			return create();
		}

		/**
		 * Return the values that a new instance receives and that are serialized like
		 * messages.
		 */
		default List<DeclaredValue> declaredValues() {
			return List.of();
		}

		/**
		 * Return the object behind the proxies of an instance.
		 */
		default Object unwrap(Object instance) {
			return instance;
		}

		/**
		 * Release an instance that has stopped.
		 */
		default void destroy(Object instance) {
		}

	}

}
