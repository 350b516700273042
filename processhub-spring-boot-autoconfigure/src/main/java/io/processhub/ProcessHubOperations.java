/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The operations of a hub. Thread-safe.
 * <p>
 * A start or a stop is either refused as a whole, with an exception and before anything
 * is done, or carried out. Its result then contains the processes that succeeded, and an
 * error for each of the others.
 * <p>
 * Methods marked "local memory" read the complete registry that every node has: they do
 * not use the network, and may lag slightly behind the other nodes. The registry contains
 * everything that this node has done itself and waited for.
 *
 * @since 0.1.0
 */
public interface ProcessHubOperations {

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	String hubId();

	/**
	 * Start processes, with the default options.
	 * @param specs what to start
	 * @return the result, as {@link #start(Collection, StartOptions)} gives it
	 * @throws InvalidProcessException if an id is empty, too long or given twice
	 * @throws UnknownProcessTypeException if the hub has no such type
	 * @throws MessageSerializationException if an argument cannot be serialized
	 * @throws HubNotRunningException if the hub does not run
	 */
	default StartFuture start(ProcessSpec... specs) {
		return start(Arrays.asList(specs), StartOptions.defaults());
	}

	/**
	 * Start processes. Nothing is started if this throws. Once the result is available,
	 * the registry of this node contains what was started, and nothing that was not.
	 * @param specs what to start
	 * @param options how
	 * @return the result. Fails with {@link ProcessAlreadyStartedException} if an id
	 * exists already and {@link StartOptions#checkExisting()} is set, or with
	 * {@link HubPartitionedException}; then nothing was started. All other failures are
	 * among the {@linkplain StartResult#errors() errors} of the result, even if no
	 * process was started
	 * @throws InvalidProcessException if an id is empty, too long or given twice, or if
	 * the mapping to nodes does not fit the hub
	 * @throws MissingChildMappingException if the distribution strategy is guided and a
	 * process has no node
	 * @throws UnknownProcessTypeException if the hub has no such type
	 * @throws MessageSerializationException if an argument cannot be serialized
	 * @throws HubNotRunningException if the hub does not run
	 */
	StartFuture start(Collection<ProcessSpec> specs, StartOptions options);

	/**
	 * Stop processes, with the default options.
	 * @param ids the process ids
	 * @return the result, as {@link #stop(Collection, StopOptions)} gives it
	 * @throws HubNotRunningException if the hub does not run
	 */
	default StopFuture stop(String... ids) {
		return stop(Arrays.asList(ids), StopOptions.defaults());
	}

	/**
	 * Stop processes. Once the result is available, no node starts them again.
	 * @param ids the process ids
	 * @param options how
	 * @return the result. Fails with {@link HubPartitionedException}; then nothing was
	 * stopped. All other failures are among the {@linkplain StopResult#errors() errors}
	 * of the result, such as {@link ProcessError.Reason#NOT_FOUND} for an id that does
	 * not exist
	 * @throws HubNotRunningException if the hub does not run
	 */
	StopFuture stop(Collection<String> ids, StopOptions options);

	/**
	 * Make the processes with a tag those that are declared, with the default options.
	 * @param tag the tag
	 * @param specs the processes
	 * @return the result, as {@link #ensure(String, Collection, StartOptions)} gives it
	 */
	default EnsureFuture ensure(String tag, Collection<ProcessSpec> specs) {
		return ensure(tag, specs, StartOptions.defaults());
	}

	/**
	 * Make the processes with a tag those that are declared: start what is missing, stop
	 * what is not declared, and restart what was started with another argument or other
	 * settings. A process that is restarted keeps its state and its messages. Metadata
	 * are replaced without a restart. Can be called again and again, for example with the
	 * rows of a table, and on several nodes at the same time.
	 * @param tag the tag, which specs without one get
	 * @param specs the processes
	 * @param options how long this may take, metadata for all processes, and their nodes
	 * @return the result. Failures of single processes are among its
	 * {@linkplain EnsureResult#errors() errors}, such as
	 * {@link ProcessError.Reason#ALREADY_STARTED} for an id that exists with another tag
	 * @throws InvalidProcessException if an id is empty, too long or given twice, or has
	 * another tag
	 * @throws UnknownProcessTypeException if the hub has no such type
	 * @throws MessageSerializationException if an argument cannot be serialized
	 * @throws HubNotRunningException if the hub does not run
	 */
	default EnsureFuture ensure(String tag, Collection<ProcessSpec> specs, StartOptions options) {
		throw new UnsupportedOperationException("These operations have no declared sets");
	}

	/**
	 * Call a process, with the hub's call timeout.
	 * @param <R> the type of the answer
	 * @param id the process id
	 * @param message the message
	 * @return the answer, as {@link #call(String, Object, Class, Duration)} gives it
	 */
	<R> CompletableFuture<R> call(String id, Object message);

	/**
	 * Call a process and get its answer. While the process moves or fails over, the call
	 * waits, and is delivered to the next instance. A call that was on its way to a node
	 * that died is delivered to the next instance too.
	 * <p>
	 * A process and callers on the same node share the objects that they exchange. The
	 * handler does not see what is bound to the calling thread, such as a transaction.
	 * <p>
	 * Stages that depend on the answer run on the worker threads of the hub, where they
	 * may block. A handler may wait for the answer of another process. If it waits for
	 * its own process, or for a process on this node that waits for it, it gets a
	 * {@link CallTimeoutException} at once.
	 * @param <R> the type of the answer
	 * @param id the process id
	 * @param message the message
	 * @param answerType the type of the answer
	 * @param timeout how long to wait for the answer
	 * @return the answer. Fails with {@link ProcessNotFoundException},
	 * {@link ProcessCallException} if the handler threw, {@link CallTimeoutException},
	 * {@link MailboxFullException}, {@link MessageHandlerException},
	 * {@link MessageSerializationException}, {@link ProcessUnavailableException},
	 * {@link HubPartitionedException} or {@link HubNotRunningException}
	 */
	<R> CompletableFuture<R> call(String id, Object message, Class<R> answerType, Duration timeout);

	/**
	 * Call a process that is started if it is not there, with the hub's call timeout.
	 * @param <R> the type of the answer
	 * @param spec the process
	 * @param message the message
	 * @return the answer, as {@link #call(ProcessSpec, Object, Class, Duration)} gives it
	 */
	default <R> CompletableFuture<R> call(ProcessSpec spec, Object message) {
		return start(List.of(spec), StartOptions.defaults().withCheckExisting(false)).toCompletionStage()
			.thenCompose((started) -> this.<R>call(spec.id(), message))
			.toCompletableFuture();
	}

	/**
	 * Call a process and get its answer, as
	 * {@link #call(String, Object, Class, Duration)} does. If there is none, or it was
	 * given up after too many crashes, it is started first: once, however many calls come
	 * at the same time, on all nodes together. If there is one, it stays as it is, even
	 * if it was started with another argument.
	 * @param <R> the type of the answer
	 * @param spec the process
	 * @param message the message
	 * @param answerType the type of the answer
	 * @param timeout how long to wait for the start and the answer
	 * @return the answer. Fails like other calls, and with what the start failed with,
	 * such as {@link ProcessStartException} or {@link UnknownProcessTypeException}
	 */
	default <R> CompletableFuture<R> call(ProcessSpec spec, Object message, Class<R> answerType, Duration timeout) {
		return start(List.of(spec), StartOptions.defaults().withCheckExisting(false).withTimeout(timeout))
			.toCompletionStage()
			.thenCompose((started) -> call(spec.id(), message, answerType, timeout))
			.toCompletableFuture();
	}

	/**
	 * Send a message to the active instance of a process and forget it. It is delivered
	 * at most once, and waits while the process moves or fails over.
	 * @param id the process id
	 * @param message the message
	 * @throws MessageSerializationException if the message cannot be serialized
	 * @throws HubPartitionedException if the hub has no quorum
	 * @throws HubNotRunningException if the hub does not run
	 */
	void send(String id, Object message);

	/**
	 * Send a message to a process and forget it. If there is no such process, it is
	 * started first, as by {@link #call(ProcessSpec, Object, Class, Duration)}; if that
	 * fails, the message is dropped, and a warning is logged.
	 * @param spec the process
	 * @param message the message
	 * @throws MessageSerializationException if the message cannot be serialized
	 * @throws HubPartitionedException if the hub has no quorum
	 * @throws HubNotRunningException if the hub does not run
	 */
	default void send(ProcessSpec spec, Object message) {
		start(List.of(spec), StartOptions.defaults().withCheckExisting(false)).toCompletionStage()
			.thenAccept((started) -> send(spec.id(), message));
	}

	/**
	 * Send a message that cannot get lost. It is kept in the database of the store until
	 * it has been handled: exactly once by a process with {@code durable = STORE}, at
	 * least once by others.
	 * <p>
	 * In a transaction, the message is part of that. In a handler of a stored process, it
	 * is part of the commit that saves the state. In both cases the commit comes later,
	 * so do not wait for the result there.
	 * @param id the process id
	 * @param message the message, which is stored as JSON
	 * @param options {@link SendOptions#durable()}, perhaps with a delay or a key
	 * @return completes when the message is committed; fails with a
	 * {@link ProcessUnavailableException} if it was not, or if that is not known
	 * @throws MessageSerializationException if the message could not be read again
	 * @throws IllegalStateException if there is no store for messages, or the open
	 * transaction is read-only or on another database
	 */
	default CompletableFuture<Void> send(String id, Object message, SendOptions options) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * Return an object whose methods {@link #send(String, Object, SendOptions) send
	 * durable messages}. Each waits for the commit of its message, unless that is part of
	 * a transaction or of the state of a process. Methods with a result cannot be called.
	 * @param <T> the type of the interface
	 * @param type an interface of the process
	 * @param id the process id
	 * @param options the options of each message
	 * @return the sender
	 */
	default <T> T sender(Class<T> type, String id, SendOptions options) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * List durable messages that have not been handled, by process id and then in the
	 * order in which they were stored. Asks the database.
	 * @param query which messages
	 * @return a page of them
	 * @throws IllegalStateException if there is no store for messages
	 */
	default CompletableFuture<StoredPage<MessageInfo>> messages(MessageQuery query) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * Have a durable message handled now that has failed or is delayed. Its attempts are
	 * counted anew.
	 * @param messageId the {@link MessageInfo#id() number of the message}
	 * @return whether there was such a message
	 */
	default CompletableFuture<Boolean> repeatMessage(long messageId) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * Delete a durable message, and its key. One that is due may be handled all the same.
	 * @param messageId the {@link MessageInfo#id() number of the message}
	 * @return whether there was such a message
	 */
	default CompletableFuture<Boolean> dropMessage(long messageId) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * List the processes in the store, awake or asleep, in the database's order of their
	 * ids. Asks the database, and wakes none.
	 * @param query which processes
	 * @return a page of them, which is empty if no process type is stored
	 */
	default CompletableFuture<StoredPage<StoredProcessInfo>> stored(StoredQuery query) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * Read the last saved state of a process in the store, without waking it.
	 * @param id the process id
	 * @return the state as JSON, or nothing if the store has none
	 */
	default CompletableFuture<Optional<String>> storedState(String id) {
		throw new UnsupportedOperationException("These operations have no store");
	}

	/**
	 * Send a message to every instance of a process and forget it.
	 * @param id the process id
	 * @param message the message
	 * @throws MessageSerializationException if the message cannot be serialized
	 * @throws HubPartitionedException if the hub has no quorum
	 * @throws HubNotRunningException if the hub does not run
	 */
	void broadcast(String id, Object message);

	/**
	 * Return what is known of a process. Local memory.
	 * @param id the process id
	 * @return the process, if it exists
	 */
	Optional<ProcessInfo> lookup(String id);

	/**
	 * Return a reference to a process, whether it exists or not. Local memory.
	 * @param id the process id
	 * @return the reference
	 */
	ProcessReference reference(String id);

	/**
	 * Return references to all instances of a process. Local memory.
	 * @param id the process id
	 * @return the references, empty if the process does not exist
	 */
	List<ProcessReference> references(String id);

	/**
	 * Return a client of a process, whose class implements an interface: each call of a
	 * method is a call of the process, wherever that runs.
	 * <p>
	 * Every method waits for its end, with the hub's call timeout, except one that
	 * returns a {@link java.util.concurrent.CompletionStage} or a
	 * {@link CompletableFuture}. It throws what the method of the process has thrown: on
	 * another node, an exception with the same class, message and fields. If that class
	 * may not be sent, it throws a {@link ProcessCallException} with the text. Other
	 * failures are those of {@link #call(String, Object, Class, Duration)}.
	 * <p>
	 * A method that returns a {@code Flux} or a
	 * {@link java.util.concurrent.Flow.Publisher} streams. It is called for each
	 * subscriber, and again whenever the process gets another instance: see
	 * {@link io.processhub.annotation.OnOverflow} and
	 * {@link io.processhub.process.ProcessContext#lastItem}.
	 * <p>
	 * A client costs no network and no memory on other nodes; make one whenever it is
	 * needed.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @return the client
	 */
	default <T> T client(Class<T> type, String id) {
		throw new UnsupportedOperationException("These operations have no clients");
	}

	/**
	 * Return a client of a process, as {@link #client(Class, String)} does, with a
	 * timeout of its own.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @param timeout how long each call waits for its answer
	 * @return the client
	 */
	default <T> T client(Class<T> type, String id, Duration timeout) {
		throw new UnsupportedOperationException("These operations have no clients");
	}

	/**
	 * Return a client of a process, as {@link #client(Class, String)} does. If there is
	 * no such process, the first call starts it, as
	 * {@link #call(ProcessSpec, Object, Class, Duration)} does.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param spec the process
	 * @return the client
	 */
	default <T> T client(Class<T> type, ProcessSpec spec) {
		throw new UnsupportedOperationException("These operations have no clients");
	}

	/**
	 * Return a client of a process, as {@link #client(Class, String)} does, if there is
	 * such a process, even a passivated one. Unlike a call, this starts none. If this
	 * node does not know the process, the method blocks while it queries the directory
	 * and, for a process that may be passivated, the database.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @return the client, or nothing if there is no such process
	 * @throws ProcessUnavailableException if such a query fails
	 */
	default <T> Optional<T> clientIfPresent(Class<T> type, String id) {
		throw new UnsupportedOperationException("These operations have no clients");
	}

	/**
	 * Return a proxy whose methods are messages to a process: a {@code void} method
	 * sends, a method that returns a {@link java.util.concurrent.CompletionStage} or a
	 * {@link CompletableFuture} calls, any other calls and waits for the answer.
	 * <p>
	 * If the class of the process implements the interface, the method is invoked on it.
	 * Otherwise the method must have one parameter, which is the message.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param id the process id
	 * @return the proxy
	 */
	<T> T proxy(Class<T> type, String id);

	/**
	 * Return all processes of the hub. Local memory.
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> processes();

	/**
	 * Return the processes that are assigned to this node. Local memory.
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> localProcesses();

	/**
	 * Return the processes with a tag. Local memory.
	 * @param tag the tag
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> findByTag(String tag);

	/**
	 * Return the processes with a pair of metadata. Local memory, by an index that is
	 * made when its key is asked for first.
	 * @param key the key
	 * @param value the value
	 * @return a snapshot of the processes
	 */
	default Collection<ProcessInfo> findByMetadata(String key, String value) {
		return processes().stream().filter((process) -> value.equals(process.metadata().get(key))).toList();
	}

	/**
	 * Return the whole registry. Local memory.
	 * @return a snapshot of the processes by id
	 */
	Map<String, ProcessInfo> dump();

	/**
	 * Return whether a process exists. Local memory.
	 * @param id the process id
	 * @return whether it exists
	 */
	boolean contains(String id);

	/**
	 * Return the number of processes of the hub. Local memory.
	 * @return the number of processes
	 */
	int size();

	/**
	 * Return the number of instances that are assigned to a node. Local memory.
	 * @param node the node
	 * @return the number of instances
	 */
	int size(HubNode node);

	/**
	 * Return the number of processes that were given up because they crashed more often
	 * than allowed. Local memory.
	 * @return the number of processes whose state is {@link ProcessState#FAILED}
	 */
	int failed();

	/**
	 * Run an action for each process of the hub, without copying them all. Local memory.
	 * @param action what to do; processes may come and go meanwhile
	 */
	default void forEach(Consumer<? super ProcessInfo> action) {
		processes().forEach(action);
	}

	/**
	 * Return what happened recently to the processes and nodes of the hub, on all nodes,
	 * as this one saw it since its hub was started. Local memory, of limited size; starts
	 * and stops of processes are not included.
	 * @return the events, the latest first
	 */
	List<HubEvent> history();

	/**
	 * Return where and why a process moved recently, and when it was restarted. Local
	 * memory.
	 * @param id the process id
	 * @return the events, the latest first, each with this process only
	 * @see #history()
	 */
	List<HubEvent> history(String id);

	/**
	 * Replace the metadata of a process, on all nodes.
	 * @param id the process id
	 * @param metadata the string pairs
	 * @return completes once the directory has it; fails with
	 * {@link ProcessNotFoundException} if there is no such process, and with
	 * {@link HubPartitionedException}
	 */
	CompletableFuture<Void> updateMetadata(String id, Map<String, String> metadata);

	/**
	 * Return the nodes of the hub, this one included.
	 * @return the nodes, the oldest first
	 */
	default List<HubNode> nodes() {
		return nodes(true);
	}

	/**
	 * Return the nodes of the hub.
	 * @param includeLocal whether this node is to be among them
	 * @return the nodes, the oldest first
	 */
	List<HubNode> nodes(boolean includeLocal);

	/**
	 * Return this node.
	 * @return the local node
	 */
	HubNode localNode();

	/**
	 * Return whether the hub runs on this node.
	 * @return whether it is started and not stopping
	 */
	boolean isAlive();

	/**
	 * Return whether this node is moving processes or taking them over at the moment.
	 * @return whether the hub is locked
	 */
	boolean isLocked();

	/**
	 * Return whether this node is on a side of the cluster without quorum.
	 * @return whether the hub is partitioned
	 */
	boolean isPartitioned();

	/**
	 * Return how many nodes this side of the cluster must have, so that the hub may work.
	 * @return the number of nodes; 0 if every side may work, if the partition-tolerance
	 * strategy does not depend on their number, or if the hub does not run on this node
	 */
	int requiredNodes();

	/**
	 * Return what is known of the saved state of a process. The node of the process is
	 * asked.
	 * @param id the process id
	 * @return empty if the process is not there or has not saved its state since it came
	 * to its node, or if its node does not answer
	 */
	default CompletableFuture<Optional<StateInfo>> stateInfo(String id) {
		return CompletableFuture.completedFuture(Optional.empty());
	}

	/**
	 * Return the processes of this node whose state cannot be handed over to another
	 * node, as far as that is known from the last copy or move. Answers from local
	 * memory.
	 * @return their numbers, and some of the reasons
	 */
	default StateProblems stateProblems() {
		return StateProblems.NONE;
	}

	/**
	 * Return for how long requests of this node have been waiting for the process store.
	 * A successful read does not end the wait of a write.
	 * @return the time since the last success or, if that is later, since a request began
	 * to wait; zero if nothing waits, or there is no store
	 */
	default Duration storeLag() {
		return Duration.ZERO;
	}

	/**
	 * Make all nodes forget the nodes that are absent, so that quorum strategies count
	 * only those that are there. Use it when nodes are gone for good; while a cluster is
	 * split, it lets both sides work. {@code CLUSTER} processes that wait for state on
	 * those nodes continue without it.
	 * @return completes once every node has been told
	 * @throws HubNotRunningException if the hub does not run on this node
	 */
	CompletableFuture<Void> resetQuorum();

	/**
	 * Move a process to another node. It stays there until that node goes or is drained,
	 * or the hub is {@linkplain #rebalance() rebalanced}.
	 * @param id the process id
	 * @param node the node
	 * @return completes when the process is there; fails with
	 * {@link ProcessNotFoundException}, or with {@link ProcessUnavailableException} if it
	 * cannot run there or does not move in time
	 * @throws HubNotRunningException if the hub does not run on this node
	 */
	default CompletableFuture<Void> move(String id, HubNode node) {
		return move(id, node.id());
	}

	/**
	 * Move a process to another node, as {@link #move(String, HubNode)} does.
	 * @param id the process id
	 * @param node the name of the node, or its id
	 * @return completes when the process is there
	 */
	default CompletableFuture<Void> move(String id, String node) {
		throw new UnsupportedOperationException("These operations move no single processes");
	}

	/**
	 * Stop a process, and start it as it was, but without its state and its reminders:
	 * for a state that makes each message fail.
	 * @param id the process id
	 * @return completes when the process runs again, or, if it slept, when it is gone;
	 * fails with {@link ProcessNotFoundException} if there is none
	 * @throws HubNotRunningException if the hub does not run on this node
	 */
	default CompletableFuture<Void> reset(String id) {
		throw new UnsupportedOperationException("These operations reset no processes");
	}

	/**
	 * Move all processes from this node, and take none until {@link #undrain()}. The node
	 * can still call and start processes, which run elsewhere. Processes that are
	 * {@link io.processhub.process.MoveAware} move when they are ready, and those that no
	 * other node can run stay. If no other node takes processes any more, this one does
	 * again, and is not drained any longer.
	 * @return completes when all processes have moved that can, which may take as long as
	 * they want to stay; fails with {@link ProcessUnavailableException} if this node
	 * takes processes again before, or if processes stay because their state
	 * {@linkplain #stateProblems() cannot be handed over}
	 * @throws HubNotRunningException if the hub does not run on this node
	 */
	default CompletableFuture<Void> drain() {
		throw new UnsupportedOperationException("These operations drain no node");
	}

	/**
	 * Move all processes from a node, as {@link #drain()} does.
	 * @param node the name of the node, or its id
	 * @return completes when no process is left there
	 * @throws IllegalArgumentException if the hub has no such node
	 */
	default CompletableFuture<Void> drain(String node) {
		throw new UnsupportedOperationException("These operations drain no node");
	}

	/**
	 * Move all processes from this node, as {@link #drain()} does, but with a deadline.
	 * @param deadline after how long processes move although they want to stay
	 * @return completes when all processes have moved that can
	 */
	default CompletableFuture<Void> drain(Duration deadline) {
		throw new UnsupportedOperationException("These operations drain no node");
	}

	/**
	 * Move all processes from a node, as {@link #drain(Duration)} does.
	 * @param node the name of the node, or its id
	 * @param deadline after how long processes move although they want to stay
	 * @return completes when all processes have moved that can
	 * @throws IllegalArgumentException if the hub has no such node
	 */
	default CompletableFuture<Void> drain(String node, Duration deadline) {
		throw new UnsupportedOperationException("These operations drain no node");
	}

	/**
	 * Take processes on this node again.
	 * @return completes when all nodes know it
	 * @throws HubNotRunningException if the hub does not run on this node
	 */
	default CompletableFuture<Void> undrain() {
		throw new UnsupportedOperationException("These operations drain no node");
	}

	/**
	 * Let a node take processes again.
	 * @param node the name of the node, or its id
	 * @return completes when all nodes know it
	 * @throws IllegalArgumentException if the hub has no such node
	 */
	default CompletableFuture<Void> undrain(String node) {
		throw new UnsupportedOperationException("These operations drain no node");
	}

	/**
	 * Return whether a node takes processes: not while it joins or leaves, or after it
	 * was {@linkplain #drain() drained}. Local memory.
	 * @param node the node
	 * @return whether processes are placed on it
	 */
	default boolean takesProcesses(HubNode node) {
		return nodes().contains(node);
	}

	/**
	 * Return the zone of a node. Local memory.
	 * @param node the node
	 * @return the zone, or nothing if it has none or is not there
	 */
	default Optional<String> zone(HubNode node) {
		return Optional.empty();
	}

	/**
	 * Return the labels of a node. Local memory.
	 * @param node the node
	 * @return the values by name
	 */
	default Map<String, String> labels(HubNode node) {
		return Map.of();
	}

	/**
	 * Move the processes of this hub, on all nodes, to where the distribution strategy
	 * wants them.
	 * @return completes once every node has moved what it had to; fails then with
	 * {@link ProcessUnavailableException} if processes have stayed because their state
	 * {@linkplain #stateProblems() cannot be handed over}
	 */
	CompletableFuture<Void> rebalance();

}
