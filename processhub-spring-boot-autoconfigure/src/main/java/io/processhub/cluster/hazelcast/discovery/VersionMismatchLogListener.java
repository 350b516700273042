/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LogListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Warns about a second cluster that this one can never merge with, because it runs
 * another Hazelcast version. Such a cluster forms if nodes of another version start
 * during a network partition. Hazelcast logs that repeatedly, but only as an
 * informational message.
 */
public final class VersionMismatchLogListener implements LogListener {

	private static final Log logger = LogFactory.getLog(VersionMismatchLogListener.class);

	private static final Pattern REFUSED = Pattern.compile("Join check from (\\S+) failed validation due to "
			+ "incompatible version, ?remote cluster version is ([\\d.]+), this cluster is ([\\d.]+)");

	private final String clusterName;

	private final Set<String> known = ConcurrentHashMap.newKeySet();

	public VersionMismatchLogListener(String clusterName) {
		this.clusterName = clusterName;
	}

	@Override
	public void log(LogEvent logEvent) {
		Matcher matcher = REFUSED.matcher(String.valueOf(logEvent.getLogRecord().getMessage()));
		if (matcher.find() && this.known.add(matcher.group(1))) {
			logger.warn(("There are two clusters '%s': the one at %s has Hazelcast %s and this one %s, so they cannot "
					+ "merge, and both run all processes. Stop the nodes of one of them")
				.formatted(this.clusterName, matcher.group(1), matcher.group(2), matcher.group(3)));
		}
	}

}
