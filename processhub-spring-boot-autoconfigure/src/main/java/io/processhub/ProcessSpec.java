/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The specification of a process: its id, its type, its argument, and its supervision
 * settings and metadata.
 * <p>
 * Specs are immutable; the {@code with…} methods return modified copies. A spec is
 * validated when it is passed to {@link LifecycleOperations#start(ProcessSpec...)}, not
 * when it is created.
 *
 * @param id the id of the process, which is unique in its hub and has 1 to
 * {@value #MAX_ID_LENGTH} characters
 * @param type the process type, as named by
 * {@link io.processhub.annotation.HubProcess#value()}
 * @param argument an argument for the process, which must be serializable by Hazelcast (a
 * record or a plain object needs no configuration)
 * @param restart the restart policy, or {@code null} to use that of the process type
 * @param shutdownTimeout how long the process may take to stop, or {@code null} to use
 * the timeout of the process type or the hub
 * @param tag a tag by which the process can be found, or {@code null} to use the tag of
 * the process type
 * @param metadata key-value pairs that describe the process
 * @param labels the labels that a node must have to run the process, in addition to
 * {@linkplain io.processhub.annotation.HubProcess#labels() those of the process type}
 * @since 0.1.0
 */
public record ProcessSpec(String id, String type, @Nullable Object argument, @Nullable RestartPolicy restart,
		@Nullable Duration shutdownTimeout, @Nullable String tag, Map<String, String> metadata, Set<String> labels) {

	/**
	 * The maximum length of a process id, in characters.
	 */
	public static final int MAX_ID_LENGTH = 512;

	public ProcessSpec {
		Assert.notNull(metadata, "'metadata' must not be null");
		metadata = metadata.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(metadata));
		// Replace null with an empty set, because a spec that was stored or sent by an
		// earlier release has no labels
		labels = (labels != null) ? Set.copyOf(labels) : Set.of();
	}

	/**
	 * Return a spec without an argument that inherits all settings from the process type
	 * and the hub.
	 * @param id the id of the process
	 * @param type the process type
	 * @return the spec
	 */
	public static ProcessSpec of(String id, String type) {
		return new ProcessSpec(id, type, null, null, null, null, Map.of(), Set.of());
	}

	/**
	 * Return a spec with an argument.
	 * @param id the id of the process
	 * @param type the process type
	 * @param argument the argument of the process
	 * @return the spec
	 */
	public static ProcessSpec of(String id, String type, @Nullable Object argument) {
		return new ProcessSpec(id, type, argument, null, null, null, Map.of(), Set.of());
	}

	/**
	 * Return a copy with the given id.
	 * @param id the id of the process
	 * @return the changed copy
	 */
	public ProcessSpec withId(String id) {
		return new ProcessSpec(id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag,
				this.metadata, this.labels);
	}

	/**
	 * Return a copy with the given argument.
	 * @param argument the argument
	 * @return the changed copy
	 */
	public ProcessSpec withArgument(@Nullable Object argument) {
		return new ProcessSpec(this.id, this.type, argument, this.restart, this.shutdownTimeout, this.tag,
				this.metadata, this.labels);
	}

	/**
	 * Return a copy with the given restart policy.
	 * @param restart the restart policy
	 * @return the changed copy
	 */
	public ProcessSpec withRestart(@Nullable RestartPolicy restart) {
		return new ProcessSpec(this.id, this.type, this.argument, restart, this.shutdownTimeout, this.tag,
				this.metadata, this.labels);
	}

	/**
	 * Return a copy with the given shutdown timeout.
	 * @param shutdownTimeout how long the process may take to stop
	 * @return the changed copy
	 */
	public ProcessSpec withShutdownTimeout(@Nullable Duration shutdownTimeout) {
		return new ProcessSpec(this.id, this.type, this.argument, this.restart, shutdownTimeout, this.tag,
				this.metadata, this.labels);
	}

	/**
	 * Return a copy with the given tag.
	 * @param tag the tag
	 * @return the changed copy
	 */
	public ProcessSpec withTag(@Nullable String tag) {
		return new ProcessSpec(this.id, this.type, this.argument, this.restart, this.shutdownTimeout, tag,
				this.metadata, this.labels);
	}

	/**
	 * Return a copy with the given metadata.
	 * @param metadata the key-value pairs
	 * @return the changed copy
	 */
	public ProcessSpec withMetadata(Map<String, String> metadata) {
		return new ProcessSpec(this.id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag,
				metadata, this.labels);
	}

	/**
	 * Return a copy whose process runs only on nodes that have the given labels.
	 * @param labels the labels, such as {@code gpu} or {@code region=eu}
	 * @return the changed copy
	 * @see io.processhub.annotation.HubProcess#labels()
	 */
	public ProcessSpec withLabels(String... labels) {
		return new ProcessSpec(this.id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag,
				this.metadata, Set.copyOf(Arrays.asList(labels)));
	}

}
