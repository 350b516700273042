/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import java.rmi.RemoteException;
import java.time.Duration;
import java.util.List;

import io.processhub.benchmark.cluster.NodeAgent;
import io.processhub.benchmark.cluster.Span;
import io.processhub.benchmark.trace.Mark;

/**
 * What the driver can ask of a node that is measured.
 */
public interface BenchmarkNode extends NodeAgent {

	/**
	 * Start processes in one call.
	 * @param prefix the prefix of the ids
	 * @param from the number of the first
	 * @param count how many
	 * @return when the call was made, and when it was answered
	 * @throws RemoteException if the node cannot be reached
	 */
	Span start(String prefix, int from, int count) throws RemoteException;

	/**
	 * Start processes of a type in one call.
	 * @param type the process type, which is also the prefix of the ids
	 * @param count how many
	 * @throws RemoteException if the node cannot be reached
	 */
	void startType(String type, int count) throws RemoteException;

	/**
	 * Call processes that {@link #startType} has started, on whichever node, each caller
	 * waiting for its answer.
	 * @param type the process type
	 * @param count how many there are
	 * @param callers the number of threads
	 * @param duration for how long
	 * @return the times
	 * @throws RemoteException if the node cannot be reached
	 */
	Latencies callType(String type, int count, int callers, Duration duration) throws RemoteException;

	/**
	 * Call processes as {@link #callType} does, with a message that changes nothing.
	 */
	Latencies readType(String type, int count, int callers, Duration duration) throws RemoteException;

	/**
	 * Change each process that {@link #startType} has started, until all have answered.
	 * @param type the process type
	 * @param count how many there are
	 * @param amount what is added to each
	 * @return the sum of all
	 * @throws RemoteException if the node cannot be reached
	 */
	long addToAll(String type, int count, long amount) throws RemoteException;

	/**
	 * Stop processes in one call.
	 * @param prefix the prefix of the ids
	 * @param from the number of the first
	 * @param count how many
	 * @return when the call was made, and when it was answered
	 * @throws RemoteException if the node cannot be reached
	 */
	Span stop(String prefix, int from, int count) throws RemoteException;

	/**
	 * Start processes one after another.
	 * @param prefix the prefix of the ids
	 * @param count how many
	 * @return how long those took that fell on this node, and the others
	 * @throws RemoteException if the node cannot be reached
	 */
	ByPlace startEach(String prefix, int count) throws RemoteException;

	/**
	 * Look up processes in random order.
	 * @param prefix the prefix of the ids
	 * @param count how many ids to look up
	 * @param lookups how many lookups
	 * @return the mean time of a lookup, in nanoseconds
	 * @throws RemoteException if the node cannot be reached
	 */
	double lookup(String prefix, int count, int lookups) throws RemoteException;

	/**
	 * Do one thing again and again, each caller waiting for its answer.
	 * @param operation what to do
	 * @param callers the number of threads
	 * @param duration for how long
	 * @return the times
	 * @throws RemoteException if the node cannot be reached
	 */
	Latencies measure(Operation operation, int callers, Duration duration) throws RemoteException;

	/**
	 * Call processes on other nodes, one after another.
	 * @return when each call was made and answered, for the median, the 99th and the
	 * 99.9th percentile, and the slowest
	 */
	List<Span> sampleCalls(Duration duration) throws RemoteException;

	/**
	 * Start processes, one after another.
	 * @return as {@link #sampleCalls} does
	 */
	List<Span> sampleStarts(String prefix, Duration duration) throws RemoteException;

	void beginTrace() throws RemoteException;

	/**
	 * Return what has happened in some spans of time since the trace began.
	 */
	List<Mark> endTrace(List<Span> spans) throws RemoteException;

	Usage usage() throws RemoteException;

	/**
	 * Begin to call processes at a fixed rate, without waiting for answers.
	 * @param prefix the prefix of the ids
	 * @param count how many ids there are
	 * @param perSecond the rate
	 * @param firstMessage the number of the first message
	 * @throws RemoteException if the node cannot be reached
	 */
	void startLoad(String prefix, int count, int perSecond, long firstMessage) throws RemoteException;

	/**
	 * End the calls, and wait for the last answers.
	 * @return what came of them
	 * @throws RemoteException if the node cannot be reached
	 */
	LoadResult stopLoad() throws RemoteException;

	/**
	 * Return the numbers of the messages that were handled here since the last time.
	 * @return the numbers
	 * @throws RemoteException if the node cannot be reached
	 */
	long[] handledMessages() throws RemoteException;

	/**
	 * Return the sum over the counters that run here.
	 * @return the sum
	 * @throws RemoteException if the node cannot be reached
	 */
	long sum() throws RemoteException;

	/**
	 * Collect garbage.
	 * @return the heap that is in use then, in bytes
	 * @throws RemoteException if the node cannot be reached
	 */
	long usedHeap() throws RemoteException;

	/**
	 * Return what was sent and received on the connections between members.
	 * @return the traffic so far
	 * @throws RemoteException if the node cannot be reached
	 */
	Traffic traffic() throws RemoteException;

	/**
	 * Send durable messages, and return how many were handled per second.
	 */
	double sendDurably(int processes, int senders, Duration duration) throws RemoteException;

	/**
	 * Return the nanoseconds from the commits of single messages to their handlers,
	 * sorted.
	 */
	long[] timeDurably(int processes, int count) throws RemoteException;

	/**
	 * Send a durable message that is due tomorrow.
	 */
	void delayDurably() throws RemoteException;

}
