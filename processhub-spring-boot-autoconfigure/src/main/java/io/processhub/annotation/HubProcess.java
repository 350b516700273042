/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.annotation.Scope;
import org.springframework.core.annotation.AliasFor;
import org.springframework.stereotype.Component;

import io.processhub.RestartPolicy;

/**
 * Marks a class as a process type. A process is an actor: it has an id and state, and
 * handles one message at a time. The class becomes a prototype bean, of which the hub
 * creates an instance for each process.
 * <p>
 * A field that can change must be annotated with {@link ProcessState}, or be declared
 * {@code transient} if each instance may start with its initial value. Otherwise the
 * application fails at startup, unless the field is injected, the class implements
 * {@link io.processhub.process.HandoverAware}, or the type is {@link Durability#NONE}.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Component
@Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
public @interface HubProcess {

	/**
	 * The name of the process type. Defaults to the bean name.
	 * @return the type name
	 */
	@AliasFor(annotation = Component.class)
	String value() default "";

	/**
	 * The id of the hub to which the type belongs. Defaults to the only hub or the
	 * primary hub.
	 * @return the hub id
	 */
	String hub() default "";

	/**
	 * The id of a process of this type that is started with the hub, as a cluster
	 * singleton. By default, no process is started.
	 * @return the process id
	 */
	String id() default "";

	/**
	 * Whether a static process of this type, which {@link #id()} or the configuration
	 * declares, restarts with its state when a deployment has changed its argument or
	 * other settings. If not, an existing process keeps its settings, and the hub logs a
	 * warning.
	 * @return whether static processes adopt changed settings
	 */
	boolean reconfigurable() default true;

	/**
	 * The class of the argument that processes of this type take, which must be
	 * serializable.
	 * <p>
	 * For a process that is declared in the configuration properties, the
	 * {@code argument} property is bound to this class in the same way as
	 * {@code @ConfigurationProperties}. Constructor binding is used for a record or a
	 * class with a single constructor, and setters are used otherwise. A process may also
	 * be declared without an argument, in the configuration or through {@link #id()}. It
	 * then receives an instance with the default values, provided that the class has
	 * properties.
	 * <p>
	 * For a process that is started at run time, the argument is checked against this
	 * class only if the type is stored.
	 * <p>
	 * If this attribute is not set, a configured argument is not converted: scalar
	 * values, including numbers, become a {@code String}, and structured values become a
	 * {@code List} or a {@code Map}.
	 * @return the class of the argument
	 */
	Class<?> argumentType() default Object.class;

	/**
	 * The policy that decides whether a process of this type is restarted after it ends.
	 * @return the restart policy
	 */
	RestartPolicy restart() default RestartPolicy.PERMANENT;

	/**
	 * How long a process of this type may take to stop, as a simple ({@code 10s}) or
	 * ISO-8601 duration. Defaults to the timeout of the hub.
	 * @return the shutdown timeout
	 */
	String shutdownTimeout() default "";

	/**
	 * A tag by which processes of this type can be found. By default, they have no tag.
	 * @return the tag
	 */
	String tag() default "";

	/**
	 * The labels that a node must have in {@code processhub.cluster.labels} to run
	 * processes of this type. Each entry is either {@code name=value}, or just a name,
	 * which matches any value except {@code false}. The processes wait while no node
	 * matches. By default, any node can run them.
	 * @return the labels
	 */
	String[] labels() default {};

	/**
	 * How an exception from a handler affects the process.
	 * @return the error policy
	 */
	ErrorPolicy onError() default ErrorPolicy.REPLY;

	/**
	 * Whether the changes of a handler that fails are undone: its changes to the state
	 * and the reminders, its requests, and the messages that it has sent. This applies to
	 * every kind of message, and needs no database transaction. Calls, timers, fields
	 * that are not part of the state, and changes that a checkpoint or a transaction has
	 * committed are not undone.
	 * <p>
	 * The state is serialized before each handler that is not read-only, and one-way
	 * messages are sent only after the handler has ended. A transaction that is declared
	 * on a handler rolls back after a checked exception too.
	 * <p>
	 * A rollback restores the {@link ProcessState} fields with new objects. If the
	 * handler has changed the state and the instance could still refer to the old
	 * objects, the hub replaces the instance, which cancels its timers. That is the case
	 * if the class implements {@code ProcessLifecycle} or {@code HandoverAware}, or has a
	 * further field that holds neither a simple value nor an injected singleton.
	 * <p>
	 * After the rollback, the {@linkplain #onError() error policy} applies to a process
	 * in memory. For a stored process, the failure does not count as a crash.
	 * <p>
	 * This attribute has no effect on a {@link io.processhub.process.HubRunnable},
	 * because a rollback would also undo the changes of its loop.
	 * @return whether handlers are atomic
	 */
	boolean atomic() default true;

	/**
	 * Whether a handler may run on the thread of its caller, provided that the caller is
	 * on the same node, the process is idle, and the handler has been measured to be
	 * fast. Such a call takes about a tenth of the usual time. However, the handler can
	 * then read and change state that is bound to the caller's thread, such as a
	 * transaction, the MDC or the security context. By default, handlers run on the
	 * worker threads of the hub. So does the handler of a {@link Durability#STORE STORE}
	 * process whose caller has a transaction open, and any handler that a process of
	 * another hub calls.
	 * @return whether handlers may run on the caller's thread
	 */
	boolean callerRuns() default false;

	/**
	 * The number of handlers of this type that may run at once on a node. Further
	 * messages wait in their mailboxes without holding a thread. The value may contain
	 * property placeholders. By default there is no limit.
	 * <p>
	 * The limit may be exceeded while a handler waits for the reply to a call. Otherwise
	 * the handler that has to produce the reply might never get to run, which would be a
	 * deadlock.
	 * @return a whole number of 1 or more
	 */
	String maxConcurrency() default "";

	/**
	 * A pattern for the ids of processes that are activated lazily (virtual actors). The
	 * first message to a matching id starts the process, without an argument. {@code *}
	 * matches any characters, as in {@code room-*}. If several types match an id, the
	 * longest pattern wins. By default, processes must be started explicitly.
	 * @return the pattern
	 */
	String onDemand() default "";

	/**
	 * How long an {@linkplain #onDemand() on-demand} process may go without a message
	 * before it is passivated, as a simple ({@code 15m}) or ISO-8601 duration of at least
	 * one second. A passivated process is removed from memory and from the registry, and
	 * the next message or reminder activates it again. A process with state must be
	 * stored, so that the database keeps its state in the meantime. The value
	 * {@code never} keeps the processes in memory.
	 * <p>
	 * By default, a stored process is passivated after 15 minutes, unless it has a live
	 * timer, a tag or metadata, or is a static or background process. A stated duration
	 * applies to all processes whose id matches, and passivation cancels their timers. A
	 * process that has a result and no timer is passivated after ten seconds at most.
	 * <p>
	 * A stored process without a timer or a subscriber is also passivated when its node
	 * is drained, shuts down or dies, unless the default spares it.
	 * <p>
	 * A stored process that a reminder or a durable message has activated is passivated
	 * after ten seconds too, or after a minute if it has an open request. That does not
	 * apply once it has had another kind of message, a timer or a subscriber, or while a
	 * reminder is due within a minute.
	 * @return the duration
	 */
	String idle() default "";

	/**
	 * How long a process may stay {@linkplain #idle() passivated} before it is deleted
	 * with its state, as a simple ({@code 90d}) or ISO-8601 duration. A process does not
	 * expire while it has a reminder, an open request or an unhandled durable message.
	 * Requires a stored on-demand type. By default, processes do not expire.
	 * @return the time after which a passivated process is deleted
	 */
	String expireAfter() default "";

	/**
	 * How long the {@linkplain io.processhub.StoreOperations#journal(String) journal} of
	 * a process keeps its entries, as a simple ({@code 30d}) or ISO-8601 duration that
	 * may contain property placeholders. The journal lists the messages that the process
	 * has handled and the requests that it has made, and is committed with the state.
	 * Requires a stored type. By default, no journal is kept.
	 * @return the retention of entries
	 */
	String journal() default "";

	/**
	 * Whether the {@link #journal()} also records arguments, messages, replies to
	 * requests, results and the messages of exceptions, all of which may contain personal
	 * data.
	 * @return whether contents are recorded
	 */
	boolean journalContents() default false;

	/**
	 * Determines what happens to the state of a process of this type when its node is
	 * lost. By default, each change is saved before the reply is sent: in the database if
	 * the application has one, and otherwise in the memory of other nodes.
	 * @return the durability of the state
	 */
	Durability durable() default Durability.AUTO;

	/**
	 * The names of removed {@link ProcessState} fields whose saved values are to be
	 * deleted. A process drops these values the next time that it saves its state. By
	 * default, a saved field that the class lacks is kept and reported in the log,
	 * because another release may need the value.
	 * @return the names under which the fields were saved
	 */
	String[] droppedFields() default {};

	/**
	 * The version of the state. Increase it if older code must not read the state, for
	 * example because a class within the state has gained a field that older code would
	 * discard. A node with a lower version then never takes over a process that has run
	 * on a node with this version.
	 * @return the version, 1 or higher
	 * @see io.processhub.process.StateUpgrade
	 */
	int stateVersion() default 1;

}
