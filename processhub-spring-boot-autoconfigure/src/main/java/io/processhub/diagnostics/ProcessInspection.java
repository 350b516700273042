/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.MessageInfo;
import io.processhub.StoredPage;

/**
 * Examines single processes. No method blocks or activates a process.
 */
public interface ProcessInspection {

	/**
	 * Create the report for an id, whose process need not exist.
	 * @return completes with a partial report if a node or the store does not respond
	 */
	CompletionStage<ProcessReport> inspect(String id);

	/**
	 * Find passivated processes among the first stored ids that begin with a prefix.
	 */
	CompletionStage<List<String>> findPassivated(String prefix);

	/**
	 * Determine the requester of each message, and why the message has not been handled.
	 */
	CompletionStage<List<MessageReport>> explain(List<MessageInfo> messages);

	/**
	 * Explain a page of messages.
	 * @param hubs the {@code ProcessHubs} bean; the reasons are empty if the application
	 * has replaced that bean
	 */
	static CompletionStage<StoredPage<MessageReport>> explain(Object hubs, String hubId, StoredPage<MessageInfo> page) {
		CompletionStage<List<MessageReport>> reports = (hubs instanceof HubDiagnostics.Source source)
				? source.diagnostics(hubId).processes().explain(page.items())
				: CompletableFuture.completedStage(page.items()
					.stream()
					.map((info) -> new MessageReport(info, null, null, MessageReport.Status.WAITING, ""))
					.toList());
		return reports.thenApply((items) -> new StoredPage<>(items, page.next()));
	}

}
