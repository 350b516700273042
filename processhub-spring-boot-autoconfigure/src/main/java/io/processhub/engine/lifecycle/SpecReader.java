/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.InvalidProcessException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.UnknownProcessTypeException;
import io.processhub.directory.Ids;
import io.processhub.directory.Labels;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.placement.ProcessLookup;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.hook.ChildDataAlter;
import io.processhub.hook.HookDispatcher;
import io.processhub.hook.HookKey;
import io.processhub.logging.ErrorText;
import io.processhub.state.JsonStateSerializer;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Durations;

/**
 * Validates the specs of processes to start, and fills in defaults from their process
 * types.
 */
public final class SpecReader {

	private static final int MAX_TEXT = 4096;

	private final HubContext context;

	private final Nodes nodes;

	private final PayloadSerializer payloads;

	private final DistributionStrategy distribution;

	private final ProcessLookup lookup;

	private final HookDispatcher hooks;

	public SpecReader(HubContext context, Nodes nodes, PayloadSerializer payloads, DistributionStrategy distribution,
			ProcessLookup lookup, HookDispatcher hooks) {
		this.context = context;
		this.nodes = nodes;
		this.payloads = payloads;
		this.distribution = distribution;
		this.lookup = lookup;
		this.hooks = hooks;
	}

	/**
	 * Validate the specs of a caller and convert them to their stored form.
	 * @param metadata the metadata that applies to all processes
	 * @param mapping the nodes that the caller has chosen
	 */
	List<StoredSpec> read(Collection<ProcessSpec> specs, Map<String, String> metadata, ChildMapping mapping) {
		Set<String> ids = new LinkedHashSet<>(specs.size() * 2);
		for (ProcessSpec spec : specs) {
			if (spec == null) {
				throw invalid(null, "A process spec must not be null");
			}
			checkStartableId(spec.id());
			if (!ids.add(spec.id())) {
				throw invalid(spec.id(), "Process '%s' is given twice. Ids must be unique within hub '%s'"
					.formatted(spec.id(), this.context.hubId()));
			}
			checkTexts(spec, metadata);
		}
		List<StoredSpec> stored = new ArrayList<>(specs.size());
		specs.forEach((spec) -> stored.add(read(spec, metadata, mapping)));
		return stored;
	}

	/**
	 * Validate specs and convert them to their stored form, after applying the
	 * {@code CHILD_DATA_ALTER} hooks.
	 * @param options supplies the common metadata and the node mapping
	 */
	public CompletionStage<List<StoredSpec>> read(Collection<ProcessSpec> specs, StartOptions options) {
		List<StoredSpec> stored = read(specs, options.metadata(), mapping(options.childMapping()));
		return hasAlterHooks() ? altered(specs, options) : CompletableFuture.completedStage(stored);
	}

	/**
	 * Return whether any hook is registered that receives specs before a start.
	 */
	boolean hasAlterHooks() {
		return this.hooks.isHooked(HookKey.CHILD_DATA_ALTER);
	}

	boolean mayAlter() {
		return this.hooks.mayAlter();
	}

	CompletionStage<List<StoredSpec>> altered(Collection<ProcessSpec> specs, StartOptions options) {
		List<ChildDataAlter> data = specs.stream()
			.map((spec) -> new ChildDataAlter(this.context.hubId(), spec.withMetadata(merged(spec, options.metadata())),
					options.childMapping().getOrDefault(spec.id(), List.of())))
			.toList();
		return this.hooks.alter(data).thenApplyAsync((altered) -> {
			Map<String, List<String>> mapping = new HashMap<>();
			altered.stream()
				.filter((each) -> !each.nodes().isEmpty())
				.forEach((each) -> mapping.put(each.spec().id(), each.nodes()));
			return read(altered.stream().map(ChildDataAlter::spec).toList(), Map.of(), mapping(mapping));
		}, this.context.background());
	}

	ChildMapping mapping(Map<String, List<String>> nodes) {
		return new ChildMapping(this.context, this.nodes, this.distribution, nodes);
	}

	public void checkId(@Nullable String id) {
		if (id == null || id.isBlank()) {
			throw invalid(id, "A process id must not be " + ((id == null) ? "null" : "empty"));
		}
		if (id.length() > ProcessSpec.MAX_ID_LENGTH) {
			throw invalid(id.substring(0, 32) + "…", "A process id of %d characters is too long, the limit is %d"
				.formatted(id.length(), ProcessSpec.MAX_ID_LENGTH));
		}
		if (ReplicaId.isAdditionalReplica(id)) {
			throw invalid(id, "A process id must not contain the character U+0001 right before its last character");
		}
		if (!isUnicode(id)) {
			throw invalid(id, "A process id must be valid Unicode, but contains half of a surrogate pair");
		}
		if (id.indexOf('\0') >= 0) {
			throw invalid(id, "A process id must not contain the character U+0000, which not every database can keep");
		}
	}

	/**
	 * Check that an id is valid, and that a process can be started with it.
	 */
	public void checkStartableId(String id) {
		checkId(id);
		if (Ids.hasSurroundingWhitespace(id)) {
			throw invalid(id,
					"The process id '%s' must not begin or end with a blank, because it would look like another id"
						.formatted(id));
		}
	}

	private static boolean isUnicode(String text) {
		// Each call checks its id, so an encoder is created only where it can matter
		for (int i = 0; i < text.length(); i++) {
			if (Character.isSurrogate(text.charAt(i))) {
				return StandardCharsets.UTF_8.newEncoder().canEncode(text);
			}
		}
		return true;
	}

	private void checkTexts(ProcessSpec spec, Map<String, String> metadata) {
		checkMetadata(spec.id(), spec.tag(), merged(spec, metadata));
		for (String label : spec.labels()) {
			if (!Labels.isValid(label)) {
				throw invalid(spec.id(), "The label '%s' of process '%s' is not valid. %s".formatted(label, spec.id(),
						Labels.SYNTAX_HINT));
			}
		}
		Duration timeout = spec.shutdownTimeout();
		if (timeout != null && timeout.isNegative()) {
			throw invalid(spec.id(), "The shutdown timeout of process '%s' must not be negative".formatted(spec.id()));
		}
	}

	private StoredSpec read(ProcessSpec spec, Map<String, String> metadata, ChildMapping mapping) {
		ProcessType type = (spec.type() != null) ? this.context.types().get(spec.type()) : null;
		if (type == null) {
			throw new UnknownProcessTypeException(this.context.hubId(), spec.id(),
					"There is no process type '%s' in hub '%s' for process '%s'. Available types: %s"
						.formatted(spec.type(), this.context.hubId(), spec.id(), this.context.types().keySet()));
		}
		byte[] argument = (spec.argument() != null) ? argument(spec, type, spec.argument()) : null;
		Duration timeout = (spec.shutdownTimeout() != null) ? spec.shutdownTimeout()
				: this.lookup.shutdownTimeout(type);
		Map<String, String> pairs = merged(spec, metadata);
		return new StoredSpec(spec.id(), typeName(spec.id(), type), argument,
				(spec.restart() != null) ? spec.restart() : type.restart(), Durations.bounded(timeout).toMillis(),
				(spec.tag() != null) ? spec.tag() : type.tag(), pairs,
				StoredSpec.places(mapping.nodes(spec.id()), spec.labels()));
	}

	/**
	 * Return the name under which a process of a type is stored. An existing process
	 * keeps its name, because a change of the type would discard its state.
	 */
	private String typeName(String id, ProcessType type) {
		ProcessRecord existing = this.lookup.registry().get(id);
		return (existing != null && type.names().all().contains(existing.spec().type())) ? existing.spec().type()
				: type.names().stored();
	}

	/**
	 * Choose the name of a renamed type again, after the registry has been refreshed.
	 */
	public StoredSpec refreshTypeName(StoredSpec spec) {
		ProcessType type = Objects.requireNonNull(this.context.types().get(spec.type()));
		return new StoredSpec(spec.id(), typeName(spec.id(), type), spec.argument(), spec.restart(),
				spec.shutdownTimeout(), spec.tag(), spec.metadata(), spec.places());
	}

	private byte[] argument(ProcessSpec spec, ProcessType type, Object argument) {
		JsonStateSerializer form = type.states().storeSerializer();
		if (form == null) {
			return this.payloads.encode(spec.id(), "argument", argument);
		}
		if (!form.supportsArgument(argument)) {
			throw invalid(spec.id(),
					("The argument of process '%s' is a %s. Type '%s' is durable = STORE, so name the class with "
							+ "'argumentType' in its @HubProcess annotation, or use text, numbers, lists and maps")
						.formatted(spec.id(), argument.getClass().getName(), type.name()));
		}
		try {
			byte[] json = form.writeArgument(argument);
			return this.nodes.cluster().isPartlyStored(type) ? shared(spec, argument, json) : json;
		}
		catch (RuntimeException ex) {
			throw invalid(spec.id(),
					"The argument of process '%s' cannot be stored: %s".formatted(spec.id(), ErrorText.of(ex)));
		}
	}

	/**
	 * Serialize an argument with the cluster codec instead of as JSON, so that nodes that
	 * do not keep this process type in the store can read it too. Falls back to the given
	 * JSON if the cluster codec rejects the argument.
	 */
	private byte[] shared(ProcessSpec spec, Object argument, byte[] json) {
		try {
			return this.payloads.encode(spec.id(), "argument", argument);
		}
		catch (MessageSerializationException ex) {
			return json;
		}
	}

	/**
	 * Merge the common metadata of a request with the metadata of a spec, which takes
	 * precedence.
	 */
	static Map<String, String> merged(ProcessSpec spec, Map<String, String> metadata) {
		if (metadata.isEmpty()) {
			return spec.metadata();
		}
		Map<String, String> pairs = new LinkedHashMap<>(metadata);
		pairs.putAll(spec.metadata());
		return pairs;
	}

	void checkMetadata(String id, @Nullable String tag, Map<String, String> metadata) {
		long size = (tag != null) ? tag.length() : 0;
		for (Map.Entry<String, String> pair : metadata.entrySet()) {
			if (pair.getKey() == null || pair.getValue() == null) {
				throw invalid(id, "The metadata of process '%s' must not contain null".formatted(id));
			}
			size += pair.getKey().length() + pair.getValue().length();
		}
		if (size > MAX_TEXT) {
			throw invalid(id,
					("Tag and metadata of process '%s' have %d characters, but at most %d are allowed. Put data into "
							+ "the argument")
						.formatted(id, size, MAX_TEXT));
		}
	}

	/**
	 * Reject specs whose processes would be passivated when they are idle. This check
	 * applies to declared processes, which must always be running.
	 */
	public void checkNeverPassivated(Collection<StoredSpec> specs) {
		for (StoredSpec spec : specs) {
			ProcessType type = this.context.types().get(spec.type());
			OnDemand onDemand = (type != null) ? type.onDemand() : null;
			if (onDemand != null && onDemand.idleTime(spec, false, false) != null) {
				throw invalid(spec.id(),
						("Process '%s' cannot be declared: it is passivated when it is idle. Let its first message start it, "
								+ "or give its type no 'idle' time for such ids")
							.formatted(spec.id()));
			}
		}
	}

	/**
	 * Return whether two specs of a process are equal apart from their metadata, so that
	 * the process needs no restart. Arguments whose bytes differ are compared after
	 * deserialization, because equal values can be serialized differently.
	 */
	public boolean isEquivalent(StoredSpec one, StoredSpec other) {
		return one.type().equals(other.type()) && one.restart() == other.restart()
				&& one.shutdownTimeout() == other.shutdownTimeout() && Objects.equals(one.tag(), other.tag())
				&& one.places().equals(other.places())
				&& (Arrays.equals(one.argument(), other.argument()) || Objects.equals(argument(one), argument(other)));
	}

	@Nullable Object argument(StoredSpec spec) {
		byte[] argument = spec.argument();
		ProcessType type = this.context.types().get(spec.type());
		return (argument != null) ? JsonStateSerializer.readArgument((type != null) ? type.states().json() : null,
				argument, (bytes) -> this.payloads.decode(spec.id(), "argument", bytes)) : null;
	}

	private InvalidProcessException invalid(@Nullable String id, String message) {
		return new InvalidProcessException(this.context.hubId(), id, message);
	}

}
