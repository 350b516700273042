/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;

import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Compares existing static processes with the configuration of this node, and warns at
 * startup about the settings that will not be applied. The values are not logged, because
 * an argument can contain secrets.
 */
public final class StaticProcessCheck {

	private static final Log logger = EscapingLog.of(StaticProcessCheck.class);

	private final HubContext context;

	private final Registry registry;

	private final SpecReader specs;

	private final PayloadSerializer payloads;

	public StaticProcessCheck(HubContext context, Registry registry, SpecReader specs, PayloadSerializer payloads) {
		this.context = context;
		this.registry = registry;
		this.specs = specs;
		this.payloads = payloads;
	}

	public void check(List<ProcessSpec> configured, Map<String, List<String>> nodes) {
		// Hooks make the specs differ on purpose, and must run only for a start
		if (this.specs.mayAlter()) {
			return;
		}
		Map<String, List<String>> ignored = new TreeMap<>();
		for (ProcessSpec spec : configured) {
			ProcessRecord existing = this.registry.get(spec.id());
			if (existing != null && existing.state() != ProcessState.FAILED && !isUpdatable(spec, existing.spec())) {
				ignored.put(spec.id(), differences(spec, nodes, existing.spec()));
			}
		}
		ignored.values().removeIf(List::isEmpty);
		if (!ignored.isEmpty()) {
			logger.warn(("Hub '%s' ignores the changed settings of static processes that already exist: %s. "
					+ "To apply the settings and keep the state, remove reconfigurable = false from @HubProcess. To change "
					+ "the type, call hub.stop(id), which deletes the state, and restart an updated node")
				.formatted(this.context.hubId(), ignored));
		}
	}

	/**
	 * Return whether a process adopts changed settings. Its type never changes, because
	 * another type cannot read the state.
	 */
	public boolean isUpdatable(ProcessSpec configured, StoredSpec existing) {
		ProcessType type = this.context.types().get(configured.type());
		return type != null && type.reconfigurable() && type.names().all().contains(existing.type());
	}

	/**
	 * Return the spec that a process needs in order to match its configuration, or an
	 * empty optional if it matches already. Metadata that is not configured is kept.
	 */
	public CompletionStage<Optional<StoredSpec>> findUpdate(ProcessSpec configured, Map<String, List<String>> nodes,
			StoredSpec existing) {
		return this.specs
			.read(List.of(configured),
					StartOptions.defaults().withChildMapping(nodes).withMetadata(existing.metadata()))
			.thenApply((read) -> Optional.of(read.get(0))
				.filter((wanted) -> wanted.id().equals(existing.id()) && wanted.type().equals(existing.type())
						&& !differences(wanted, existing).isEmpty()));
	}

	private List<String> differences(ProcessSpec configured, Map<String, List<String>> nodes, StoredSpec existing) {
		StoredSpec wanted;
		try {
			wanted = this.specs.read(List.of(configured), Map.of(), this.specs.mapping(nodes)).get(0);
		}
		catch (RuntimeException ex) {
			// The start reports an invalid spec
			return List.of();
		}
		return differences(wanted, existing);
	}

	private List<String> differences(StoredSpec wanted, StoredSpec existing) {
		Map<String, Boolean> equal = Map.of("type", wanted.type().equals(existing.type()), "argument",
				hasEqualArgument(wanted, existing), "restart", wanted.restart() == existing.restart(),
				"shutdown-timeout", wanted.shutdownTimeout() == existing.shutdownTimeout(), "tag",
				Objects.equals(wanted.tag(), existing.tag()), "metadata",
				existing.metadata().entrySet().containsAll(wanted.metadata().entrySet()), "labels",
				wanted.labels().equals(existing.labels()), "nodes",
				wanted.nodes().isEmpty() || wanted.nodes().equals(existing.nodes()));
		return equal.entrySet()
			.stream()
			.filter((setting) -> !setting.getValue())
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	private boolean hasEqualArgument(StoredSpec wanted, StoredSpec existing) {
		if (Arrays.equals(wanted.argument(), existing.argument())) {
			return true;
		}
		try {
			// The class may lack equals(), and another node may have chosen another
			// encoding
			Object argument = this.specs.argument(existing);
			Object configured = this.specs.argument(wanted);
			return Objects.deepEquals(configured, argument)
					|| Arrays.equals(this.payloads.codec().encode(configured), this.payloads.codec().encode(argument));
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

}
