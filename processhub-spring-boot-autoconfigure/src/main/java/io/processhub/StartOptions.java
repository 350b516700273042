/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.springframework.util.Assert;

import io.processhub.time.Durations;

/**
 * Options for starting processes.
 *
 * @param timeout how long the start may take
 * @param checkExisting whether an id that already exists is an error; otherwise the
 * existing process is left unchanged
 * @param onFailure how to treat the started processes if others in the request fail to
 * start
 * @param metadata key-value pairs that are added to the metadata of every spec
 * @param childMapping the names of the nodes on which to start each process, by process
 * id; only for guided (manual) placement
 * @param disableLogging whether to suppress the log message for the start
 * @since 0.1.0
 */
public record StartOptions(Duration timeout, boolean checkExisting, OnFailure onFailure, Map<String, String> metadata,
		Map<String, List<String>> childMapping, boolean disableLogging) {

	private static final StartOptions DEFAULTS = new StartOptions(Duration.ofSeconds(10), true, OnFailure.CONTINUE,
			Map.of(), Map.of(), false);

	public StartOptions {
		Assert.notNull(timeout, "'timeout' must not be null");
		Assert.isTrue(!timeout.isNegative() && !timeout.isZero(), "'timeout' must be positive");
		timeout = Durations.bounded(timeout);
		Assert.notNull(onFailure, "'onFailure' must not be null");
		metadata = Map.copyOf(metadata);
		childMapping = copyOf(childMapping);
	}

	private static Map<String, List<String>> copyOf(Map<String, List<String>> mapping) {
		Map<String, List<String>> copy = new HashMap<>();
		mapping.forEach((id, nodes) -> copy.put(id, List.copyOf(nodes)));
		return Map.copyOf(copy);
	}

	/**
	 * Return the default options: a timeout of ten seconds, existing ids are errors, and
	 * {@link OnFailure#CONTINUE}.
	 * @return the default options
	 */
	public static StartOptions defaults() {
		return DEFAULTS;
	}

	/**
	 * Return a copy with the given timeout.
	 * @param timeout how long the start may take
	 * @return the changed copy
	 */
	public StartOptions withTimeout(Duration timeout) {
		return new StartOptions(timeout, this.checkExisting, this.onFailure, this.metadata, this.childMapping,
				this.disableLogging);
	}

	/**
	 * Return a copy that rejects or accepts existing ids.
	 * @param checkExisting whether an id that already exists is an error
	 * @return the changed copy
	 */
	public StartOptions withCheckExisting(boolean checkExisting) {
		return new StartOptions(this.timeout, checkExisting, this.onFailure, this.metadata, this.childMapping,
				this.disableLogging);
	}

	/**
	 * Return a copy with the given policy for partial failures.
	 * @param onFailure how to treat the started processes if others fail to start
	 * @return the changed copy
	 */
	public StartOptions withOnFailure(OnFailure onFailure) {
		return new StartOptions(this.timeout, this.checkExisting, onFailure, this.metadata, this.childMapping,
				this.disableLogging);
	}

	/**
	 * Return a copy with the given metadata.
	 * @param metadata key-value pairs that are added to the metadata of every spec
	 * @return the changed copy
	 */
	public StartOptions withMetadata(Map<String, String> metadata) {
		return new StartOptions(this.timeout, this.checkExisting, this.onFailure, metadata, this.childMapping,
				this.disableLogging);
	}

	/**
	 * Return a copy with the given mapping of ids to nodes.
	 * @param childMapping the names of the nodes to start on, by process id
	 * @return the changed copy
	 */
	public StartOptions withChildMapping(Map<String, List<String>> childMapping) {
		return new StartOptions(this.timeout, this.checkExisting, this.onFailure, this.metadata, childMapping,
				this.disableLogging);
	}

	/**
	 * Return a copy with logging on or off.
	 * @param disableLogging whether to suppress the log message for the start
	 * @return the changed copy
	 */
	public StartOptions withDisableLogging(boolean disableLogging) {
		return new StartOptions(this.timeout, this.checkExisting, this.onFailure, this.metadata, this.childMapping,
				disableLogging);
	}

	/**
	 * How to treat the started processes if others in the same request fail to start.
	 */
	public enum OnFailure {

		/**
		 * Keep the started processes running.
		 */
		CONTINUE,

		/**
		 * Stop the newly created processes again. A process that was passivated or had
		 * failed permanently keeps running, because a stop would delete its state.
		 */
		ROLLBACK

	}

}
