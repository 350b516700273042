/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.MessageSender;
import io.processhub.engine.routing.StreamRequest;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.supervisor.StreamCall;

/**
 * Calls streaming methods. The first call of a subscription starts a missing process like
 * any other call. A later call activates a passivated process, but must not recreate a
 * process that was stopped.
 */
public final class StreamCalls {

	private final HubContext context;

	private final Nodes nodes;

	private final MessageSender sender;

	private final Synchronizer synchronizer;

	private final PassivatedProcesses sleeping;

	private final Executor executor;

	public StreamCalls(HubContext context, Nodes nodes, MessageSender sender, Synchronizer synchronizer,
			PassivatedProcesses sleeping, Executor executor) {
		this.context = context;
		this.nodes = nodes;
		this.sender = sender;
		this.synchronizer = synchronizer;
		this.sleeping = sleeping;
		this.executor = executor;
	}

	CompletionStage<StreamOpenReply> first(StreamRequest request, StreamCall call) {
		return this.sender.call(request, call, true).thenApply(StreamOpenReply::of);
	}

	/**
	 * Call the method again to reopen an interrupted stream.
	 * @return a stage that fails with an exception that matches {@link #isGone} if the
	 * process was stopped
	 */
	CompletionStage<StreamOpenReply> reopen(StreamRequest request, StreamCall call) {
		if (this.context.onDemand(request.processId()) == null) {
			return ifRunning(request, call);
		}
		if (!this.nodes.cluster().quorum()) {
			// Fail before the lookup below. The directory may be unavailable throughout
			// the partition, and a failed lookup is retried without a limit
			return CompletableFuture.failedStage(this.context.noQuorumException(request.processId()));
		}
		// Refresh the registry first, through isActive(). With a stale record, the call
		// would go to the previous node of the process
		return isActive(request).thenComposeAsync((active) -> ifRunning(request, call), this.executor)
			.exceptionallyCompose((failure) -> isGone(request, FailureCode.unwrap(failure))
					? ifPassivated(request, call, failure) : CompletableFuture.failedStage(failure));
	}

	private CompletionStage<StreamOpenReply> ifRunning(StreamRequest request, StreamCall call) {
		return this.sender.call(request, call, false).thenApply(StreamOpenReply::of);
	}

	private CompletionStage<StreamOpenReply> ifPassivated(StreamRequest request, StreamCall call, Throwable missing) {
		return this.sleeping.find(List.of(request.processId()))
			// If the process is not passivated, check the directory again, because
			// another caller may have activated it just now
			.thenCompose((passivatedSpecs) -> passivatedSpecs.isEmpty() ? isActive(request)
					: CompletableFuture.completedStage(true))
			.thenComposeAsync((there) -> there ? first(request, call) : CompletableFuture.failedStage(missing),
					this.executor);
	}

	/**
	 * Look the process up in the directory, which also updates the registry.
	 */
	private CompletionStage<Boolean> isActive(StreamRequest request) {
		return this.synchronizer.learn(List.of(request.processId())).handle((records, failure) -> {
			if (failure != null) {
				throw new ProcessUnavailableException(this.context.hubId(), request.processId(),
						"The directory of hub '%s' is unavailable".formatted(this.context.hubId()));
			}
			return !records.isEmpty();
		});
	}

	static boolean isGone(StreamRequest request, Throwable failure) {
		return failure instanceof ProcessNotFoundException missing
				&& request.processId().equals(missing.getProcessId());
	}

}
