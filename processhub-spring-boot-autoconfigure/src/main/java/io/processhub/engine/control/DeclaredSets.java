/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.EnsureResult;
import io.processhub.InvalidProcessException;
import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.lifecycle.SpecReader;
import io.processhub.engine.lifecycle.Stopper;
import io.processhub.engine.move.SpecReplacer;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.time.Backoff;
import io.processhub.wire.WireReader;

/**
 * Reconciles the processes that have a tag with the specs that a caller declares: starts
 * the missing processes, stops the undeclared ones, and restarts the changed ones with
 * their state. An undeclared process keeps its stored state for a while, because the list
 * may have been incomplete. Several nodes may reconcile the same tag concurrently.
 */
public final class DeclaredSets {

	private static final Log logger = EscapingLog.of(DeclaredSets.class);

	/**
	 * The delay before retrying the restart of a process that is moving.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final ProcessCommands commands;

	private final Stopper stopper;

	private final SpecReader specs;

	private final SpecReplacer replacer;

	public DeclaredSets(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes,
			Requests requests, NodeReadiness readiness, ProcessCommands commands, Stopper stopper, SpecReader specs,
			SpecReplacer replacer) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.requests = requests;
		this.readiness = readiness;
		this.commands = commands;
		this.stopper = stopper;
		this.specs = specs;
		this.replacer = replacer;
	}

	/**
	 * Reconcile the processes that have the given tag with the declared specs.
	 * @param options supplies the timeout, the common metadata and the node mapping
	 */
	public CompletionStage<EnsureResult> ensure(String tag, Collection<ProcessSpec> declared, StartOptions options) {
		List<ProcessSpec> tagged = declared.stream().map((spec) -> tagged(spec, tag)).toList();
		CompletionStage<List<StoredSpec>> read = this.specs.read(tagged, options);
		long from = this.context.now();
		long deadline = from + options.timeout().toNanos();
		return this.readiness.whenViewCurrent(options.timeout())
			.thenCompose((certain) -> read)
			.thenCompose((wanted) -> {
				this.specs.checkNeverPassivated(wanted);
				return new Reconciliation(tag, wanted, deadline).run();
			})
			.thenApply((ensured) -> {
				log(ensured, options, from);
				return ensured;
			});
	}

	/**
	 * Restart an existing process with its state and a new spec, whatever its tag.
	 * @return whether the process has been restarted in time
	 */
	public CompletionStage<Boolean> restart(StoredSpec spec, Duration timeout) {
		Reconciliation reconciliation = new Reconciliation("", List.of(spec), this.context.now() + timeout.toNanos());
		return reconciliation.restart(List.of(spec)).thenApply((done) -> reconciliation.errors.isEmpty());
	}

	private ProcessSpec tagged(ProcessSpec spec, String tag) {
		if (spec != null && spec.tag() != null && !spec.tag().equals(tag)) {
			throw new InvalidProcessException(this.context.hubId(), spec.id(),
					"Process '%s' has the tag '%s', but is declared with the tag '%s'".formatted(spec.id(), spec.tag(),
							tag));
		}
		return (spec != null) ? spec.withTag(tag) : spec;
	}

	private void log(EnsureResult result, StartOptions options, long from) {
		if (options.disableLogging() || (!result.hasChanged() && result.errors().isEmpty())) {
			return;
		}
		String text = "Hub '%s' reconciled the processes with the tag '%s': %d started, %d restarted, %d stopped in %d ms"
			.formatted(result.hub(), result.tag(), result.started().size(), result.restarted().size(),
					result.stopped().size(), (this.context.now() - from) / 1_000_000);
		if (result.errors().isEmpty()) {
			logger.info(text);
		}
		else {
			logger.warn("%s; %d failed, the first is '%s': %s".formatted(text, result.errors().size(),
					result.errors().get(0).id(), result.errors().get(0).message()));
		}
	}

	/**
	 * One reconciliation of the processes that have a tag.
	 */
	private final class Reconciliation {

		private final String tag;

		private final Map<String, StoredSpec> wanted = new LinkedHashMap<>();

		private final long deadline;

		private final Set<String> started = new TreeSet<>();

		private final Set<String> restarted = new TreeSet<>();

		private final Set<String> stopped = new TreeSet<>();

		private final Map<String, ProcessError> errors = new LinkedHashMap<>();

		Reconciliation(String tag, List<StoredSpec> wanted, long deadline) {
			this.tag = tag;
			wanted.forEach((spec) -> this.wanted.put(spec.id(), spec));
			this.deadline = deadline;
		}

		CompletionStage<EnsureResult> run() {
			Set<String> ids = new LinkedHashSet<>(this.wanted.keySet());
			DeclaredSets.this.registry.withTag(this.tag).forEach((record) -> ids.add(record.id()));
			return learn(ids).thenCompose((learned) -> act())
				.thenCompose((done) -> restart(startedByOthers()))
				.thenApply((done) -> result());
		}

		/**
		 * Find the processes that this reconciliation tried to start, but that another
		 * caller started first with a different spec. If the other caller used a
		 * different tag, the process is recorded as an error instead of being returned.
		 * @return the declared specs of those processes
		 */
		private List<StoredSpec> startedByOthers() {
			List<StoredSpec> different = new ArrayList<>();
			for (String id : List.copyOf(this.started)) {
				StoredSpec spec = this.wanted.get(id);
				ProcessRecord current = DeclaredSets.this.registry.get(id);
				if (current != null && !this.tag.equals(current.spec().tag())) {
					this.started.remove(id);
					this.errors.put(id, tagConflict(current));
				}
				else if (spec != null && isChanged(spec, current)) {
					different.add(spec);
				}
			}
			return different;
		}

		/**
		 * Read the given processes from the directory into the registry (this node's
		 * cache of the directory), which may be out of date.
		 */
		private CompletionStage<?> learn(Collection<String> ids) {
			return TimeLimit.withDirectoryDeadline(DeclaredSets.this.context, DeclaredSets.this.synchronizer.learn(ids),
					this.deadline);
		}

		private CompletionStage<Void> act() {
			this.wanted.replaceAll((id, spec) -> DeclaredSets.this.specs.refreshTypeName(spec));
			List<StoredSpec> missing = new ArrayList<>();
			List<StoredSpec> changed = new ArrayList<>();
			List<StoredSpec> described = new ArrayList<>();
			this.wanted.forEach((id, spec) -> {
				ProcessRecord current = DeclaredSets.this.registry.get(id);
				if (current == null || current.state() == ProcessState.FAILED) {
					missing.add(spec);
				}
				else if (!this.tag.equals(current.spec().tag())) {
					this.errors.put(id, tagConflict(current));
				}
				else if (isChanged(spec, current)) {
					changed.add(spec);
				}
				else if (!spec.metadata().equals(current.spec().metadata())) {
					described.add(spec);
				}
			});
			List<ProcessRecord> surplus = DeclaredSets.this.registry.withTag(this.tag)
				.stream()
				.filter((record) -> !this.wanted.containsKey(record.id()))
				.toList();
			return CompletableFuture.allOf(start(missing).toCompletableFuture(), restart(changed).toCompletableFuture(),
					replaceMetadata(described).toCompletableFuture(), stop(surplus).toCompletableFuture());
		}

		private ProcessError tagConflict(ProcessRecord current) {
			String tag = current.spec().tag();
			return new ProcessError(current.id(), DeclaredSets.this.nodes.node(current.node()).name(),
					Reason.ALREADY_STARTED,
					"Process '%s' of hub '%s' exists already, with %s. Stop it, or leave it out".formatted(current.id(),
							DeclaredSets.this.context.hubId(), (tag != null) ? "the tag '" + tag + "'" : "no tag"));
		}

		private boolean isChanged(StoredSpec spec, @Nullable ProcessRecord current) {
			return current != null && !DeclaredSets.this.specs.isEquivalent(spec, current.spec());
		}

		private CompletionStage<Void> start(List<StoredSpec> missing) {
			if (missing.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			return DeclaredSets.this.stopper.prepareListing(missing, this.deadline)
				.exceptionally((failure) -> unavailable(missing, failure))
				.thenCompose((errors) -> {
					add(errors);
					Set<String> failed = errors.stream().map(ProcessError::id).collect(Collectors.toSet());
					return startPrepared(missing.stream().filter((spec) -> !failed.contains(spec.id())).toList());
				});
		}

		private List<ProcessError> unavailable(List<StoredSpec> specs, Throwable failure) {
			String text = ErrorText.message(FailureCode.unwrap(failure));
			return specs.stream().map((spec) -> new ProcessError(spec.id(), null, Reason.UNAVAILABLE, text)).toList();
		}

		private CompletionStage<Void> startPrepared(List<StoredSpec> specs) {
			if (specs.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			return DeclaredSets.this.commands.startMissing(specs, this.deadline).thenAccept((result) -> {
				this.started.addAll(result.ids());
				add(result.errors());
			});
		}

		private CompletionStage<Void> stop(List<ProcessRecord> surplus) {
			if (surplus.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			return DeclaredSets.this.stopper.unlist(surplus, this.deadline).thenAccept((result) -> {
				this.stopped.addAll(result.stopped());
				// Ignore NOT_FOUND, which only means that another node has stopped the
				// process in the meantime
				add(result.errors().stream().filter((error) -> error.reason() != Reason.NOT_FOUND).toList());
			});
		}

		private CompletionStage<Void> replaceMetadata(List<StoredSpec> described) {
			Map<String, Map<String, String>> metadata = new HashMap<>();
			described.forEach((spec) -> metadata.put(spec.id(), spec.metadata()));
			return metadata.isEmpty() ? CompletableFuture.completedStage(null)
					: TimeLimit
						.withDirectoryDeadline(DeclaredSets.this.context,
								DeclaredSets.this.commands.replaceMetadata(metadata), this.deadline)
						.thenCompose((changes) -> DeclaredSets.this.commands.storeMetadata(changes,
								TimeLimit.remaining(DeclaredSets.this.context, this.deadline)))
						.thenAccept(this::add);
		}

		/**
		 * Restart processes with their new specs, each on its current node. A process
		 * that is moving is retried until the deadline.
		 */
		private CompletionStage<Void> restart(List<StoredSpec> changed) {
			if (changed.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			Cluster cluster = DeclaredSets.this.nodes.cluster();
			Map<String, List<StoredSpec>> byNode = new HashMap<>();
			List<StoredSpec> gone = new ArrayList<>();
			List<StoredSpec> others = new ArrayList<>();
			for (StoredSpec spec : changed) {
				ProcessRecord current = DeclaredSets.this.registry.get(spec.id());
				if (current == null) {
					gone.add(spec);
				}
				else if (current.spec().type().equals(spec.type())) {
					byNode.computeIfAbsent(current.node(), (node) -> new ArrayList<>()).add(spec);
				}
				else {
					// The process type has changed, so stop the process and start a new
					// one instead of restarting it in place. The new type cannot read the
					// old state, and may not be available on the current node
					others.add(spec);
				}
			}
			List<CompletableFuture<List<String>>> parts = new ArrayList<>();
			byNode.forEach((node, specs) -> parts.add(replaceOn(cluster, node, specs).toCompletableFuture()));
			return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
				.thenCombine(start(gone), (all, started) -> null)
				.thenCombine(recreate(others), (all, started) -> null)
				.thenCompose((all) -> {
					parts.forEach((part) -> this.restarted.addAll(part.join()));
					List<StoredSpec> left = changed.stream()
						.filter((spec) -> !this.restarted.contains(spec.id()) && !gone.contains(spec)
								&& !others.contains(spec))
						.toList();
					return left.isEmpty() ? CompletableFuture.<Void>completedStage(null) : restartLater(left);
				});
		}

		private CompletionStage<Void> restartLater(List<StoredSpec> left) {
			if (DeclaredSets.this.context.now() + BACKOFF.maxDelay().toNanos() > this.deadline) {
				left.forEach((spec) -> this.errors.put(spec.id(), new ProcessError(spec.id(), null, Reason.TIMEOUT,
						"The process could not be restarted in time, and runs as before")));
				return CompletableFuture.completedStage(null);
			}
			return DeclaredSets.this.context.retry(BACKOFF,
					() -> learn(left.stream().map(StoredSpec::id).toList()).thenCompose((learned) -> restart(left)));
		}

		private CompletionStage<List<String>> replaceOn(Cluster cluster, String node, List<StoredSpec> specs) {
			if (node.equals(DeclaredSets.this.context.node().id())) {
				return DeclaredSets.this.replacer.replace(specs);
			}
			String member = cluster.member(node);
			Duration left = TimeLimit.remaining(DeclaredSets.this.context, this.deadline);
			if (member == null || left.isNegative()) {
				return CompletableFuture.completedStage(List.of());
			}
			return DeclaredSets.this.requests
				.ask(member, MessageKind.REPLACE, specs.size() * 64, left,
						(writer) -> writer.writeAll(specs, (to, spec) -> spec.writeTo(to)))
				.thenApply((reply) -> List.copyOf(reply.readAll(WireReader::readString)))
				.exceptionally((failure) -> List.of());
		}

		/**
		 * Stop processes whose type has changed and start them again, which discards
		 * their state.
		 */
		private CompletionStage<Void> recreate(List<StoredSpec> changed) {
			if (changed.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			Map<String, Long> current = new HashMap<>();
			changed.forEach((spec) -> {
				ProcessRecord record = DeclaredSets.this.registry.get(spec.id());
				if (record != null) {
					current.put(spec.id(), record.incarnation());
				}
			});
			return DeclaredSets.this.stopper.withdraw(current, this.deadline)
				.thenCompose((stopped) -> DeclaredSets.this.commands.startMissing(changed, this.deadline))
				.thenAccept((result) -> {
					this.restarted.addAll(result.ids());
					add(result.errors());
				});
		}

		private synchronized void add(List<ProcessError> more) {
			more.forEach((error) -> this.errors.put(error.id(), error));
		}

		private EnsureResult result() {
			this.started.removeAll(this.restarted);
			Set<String> unchanged = new LinkedHashSet<>(this.wanted.keySet());
			unchanged.removeAll(this.started);
			unchanged.removeAll(this.restarted);
			unchanged.removeAll(this.errors.keySet());
			return new EnsureResult(DeclaredSets.this.context.hubId(), this.tag, this.started, this.restarted,
					this.stopped, unchanged, List.copyOf(this.errors.values()));
		}

	}

}
