/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;

import io.processhub.directory.Labels;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.EscapingLog;

/**
 * Logs a warning when processes are waiting for a node with certain labels. Each set of
 * labels is logged only once while processes keep waiting for it.
 */
final class MissingLabelsWarning {

	private static final Log logger = EscapingLog.of(MissingLabelsWarning.class);

	private final String hub;

	private volatile Set<List<String>> logged = Set.of();

	MissingLabelsWarning(String hub) {
		this.hub = hub;
	}

	/**
	 * Log the sets of labels that have newly become unavailable.
	 * @param unplaceable all processes in this node's slots that no node can take over
	 */
	void update(Cluster cluster, List<ProcessRecord> unplaceable) {
		Map<List<String>, List<ProcessRecord>> byLabels = unplaceable.stream()
			.collect(Collectors.groupingBy((record) -> cluster.labels(record.spec())));
		byLabels.keySet().removeIf((labels) -> !cluster.lacks(labels));
		byLabels.forEach((labels, records) -> {
			if (!this.logged.contains(labels)) {
				logger.warn("Processes of hub '%s' wait for %s, among them '%s'%s".formatted(this.hub,
						Labels.describe(labels), records.get(0).id(),
						cluster.describeInactive(List.of(), labels).map(". "::concat).orElse("")));
			}
		});
		this.logged = Set.copyOf(byLabels.keySet());
	}

}
