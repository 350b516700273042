/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.processhub.annotation.Durability;
import io.processhub.cluster.Directory;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.directory.SlotReply.Outcome;
import io.processhub.directory.Slots;
import io.processhub.process.ProcessStart;
import io.processhub.store.CompletedMessage;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.supervisor.SavedStates;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.MessageHandlers;

/**
 * Mistakes that the engine could make, made for it by what it is plugged into. Each must
 * be found by the simulation; if one is not, the simulation has become blunt.
 */
enum PlantedBug {

	/** Processes are run without being claimed in the directory first. */
	SKIP_THE_CLAIM("I4") {
		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> {
				boolean refused = operation instanceof SlotOperation.Claim && !outcome.done();
				ProcessRecord present = outcome.present();
				return (refused && present != null)
						? new Outcome(true, present.epoch() + 1, present.revision() + 1, null, null) : outcome;
			});
		}
	},

	/** A node takes itself for the owner though the epoch was not the expected one. */
	FORGET_THE_EPOCH_CHECK("I4") {
		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> {
				ProcessRecord present = outcome.present();
				return (operation instanceof SlotOperation.Assign assign && !outcome.done() && present != null)
						? new Outcome(true, present.epoch(), present.revision(), null,
								new ProcessRecord(present.spec(), assign.node(), present.incarnation(), present.epoch(),
										present.revision(), present.state(), present.restarts(), assign.token(), null))
						: outcome;
			});
		}
	},

	/** Nobody looks for what events have missed: orphans, and registries that differ. */
	DROP_THE_SWEEPS("I3") {
		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> outcome) {

				@Override
				CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands, boolean backedUp) {
					boolean sweep = commands.values()
						.stream()
						.anyMatch((command) -> command instanceof SlotCommand.ReadOrphans
								|| command instanceof SlotCommand.Digest);
					return sweep ? CompletableFuture.completedFuture(Map.of()) : super.execute(commands, backedUp);
				}

			};
		}
	},

	/** Changes are acknowledged before the backup has them. */
	ACKNOWLEDGE_BEFORE_THE_BACKUP("I4") {
		@Override
		boolean awaitsBackups() {
			return false;
		}
	},

	/** Messages go to the copy that has handed its state over already. */
	DELIVER_TO_THE_OLD_COPY("I4") {
		@Override
		MessageHandlers handlers(SimulatedMember member, Map<String, SimulatedTwin> latest) {
			return MessageHandlers.forAll((instance, message, context) -> {
				SimulatedTwin twin = (SimulatedTwin) instance;
				SimulatedTwin before = latest.put(context.id(), twin);
				return ((before != null && before != twin) ? before : twin).handle((Long) message);
			});
		}
	},

	/** A process that has crashed begins anew. */
	FORGET_THE_STATE_AFTER_A_CRASH("I4") {
		@Override
		MessageHandlers handlers(SimulatedMember member, Map<String, SimulatedTwin> latest) {
			return MessageHandlers.forAll((instance, message, context) -> {
				SimulatedTwin twin = (SimulatedTwin) instance;
				if (latest.put(context.id(), twin) != twin && context.startCause() == ProcessStart.RESTARTED) {
					twin.restoreState(0L);
				}
				return twin.handle((Long) message);
			});
		}
	},

	/** Removals do not reach the directory. */
	RESURRECT_AFTER_A_STOP("I2") {
		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> {
				ProcessRecord removed = outcome.present();
				boolean unlucky = operation instanceof SlotOperation.Remove && outcome.done()
						&& cluster.world().random(Concern.PLANTED_BUG).chance(0.1);
				if (unlucky && removed != null) {
					directory.execute(Map.of(Slots.of(removed.id()),
							new SlotCommand.Change(0, List.of(new SlotOperation.Claim(removed.spec(), removed.node(),
									cluster.world().random(Concern.PLANTED_BUG).nextLong() | 1)))));
				}
				return outcome;
			});
		}
	},

	/** The state stays behind when a process moves. */
	LOSE_THE_STATE_OF_A_MOVE("I4") {
		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory,
					(operation) -> (operation instanceof SlotOperation.Assign assign && assign.handover() != null)
							? new SlotOperation.Assign(assign.id(), assign.expectedEpoch(), assign.node(),
									assign.token(), null)
							: operation,
					(operation, outcome) -> outcome);
		}
	},

	/** The copies of {@code PERIODIC} processes do not reach the directory. */
	DROP_THE_COPIES("I4") {
		@Override
		Durability durability() {
			return Durability.PERIODIC;
		}

		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory,
					(operation) -> (operation instanceof SlotOperation.Checkpoint copy)
							? new SlotOperation.Checkpoint(copy.id(), 1, copy.number(), copy.state()) : operation,
					(operation, outcome) -> (operation instanceof SlotOperation.Checkpoint)
							? new Outcome(true, 0, 0, null, null) : outcome);
		}
	},

	/** Answers do not wait until the state is saved. */
	ANSWER_BEFORE_THE_SAVE("D1") {
		@Override
		Durability durability() {
			return Durability.CLUSTER;
		}

		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> outcome) {

				@Override
				CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands, boolean backedUp) {
					if (!savesStates(commands)) {
						return super.execute(commands, backedUp);
					}
					cluster.world().at(LATE_NANOS, () -> super.execute(commands, backedUp));
					Map<Integer, SlotReply> done = new HashMap<>();
					commands.forEach((slot, command) -> done.put(slot,
							new SlotReply(0, 0, 0,
									((SlotCommand.Change) command).operations()
										.stream()
										.map((operation) -> new Outcome(true, 0, 0, null, null))
										.toList(),
									List.of())));
					return CompletableFuture.completedFuture(done);
				}

			};
		}
	},

	/** A state counts as saved although the backup of its slot has not replied. */
	IGNORE_A_SILENT_BACKUP("D1") {
		@Override
		Durability durability() {
			return Durability.CLUSTER;
		}

		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> outcome) {

				@Override
				CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands, boolean backedUp) {
					return super.execute(commands, false);
				}

			};
		}
	},

	/**
	 * Under a quorum, a state is replicated to no other node than that of its process.
	 */
	REPLICATE_TO_NO_OTHER_NODE("D9") {
		@Override
		SimulationPlan plan() {
			return new QuorumPlan(Durability.CLUSTER, 3, new StaticQuorum(2, true)) {

				@Override
				Directory directory(SimulatedCluster cluster, Directory directory) {
					return new Rewriting(directory, UnaryOperator.identity(), (operation, outcome) -> outcome) {

						@Override
						public int backupCount() {
							return 0;
						}

					};
				}

			};
		}
	},

	/** The calls that a state counts are not saved with it. */
	FORGET_THE_HANDLED_CALLS("D4") {
		@Override
		Durability durability() {
			return Durability.CLUSTER;
		}

		@Override
		Directory directory(Directory directory, SimulatedCluster cluster) {
			return new Rewriting(directory,
					(operation) -> (operation instanceof SlotOperation.Checkpoint copy)
							? new SlotOperation.Checkpoint(copy.id(), copy.expectedEpoch(), copy.number(),
									SavedStates.withoutCalls(copy.state()))
							: operation,
					(operation, outcome) -> outcome) {

				@Override
				CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands, boolean backedUp) {
					CompletionStage<Map<Integer, SlotReply>> replies = super.execute(commands, backedUp);
					if (!savesStates(commands)) {
						return replies;
					}
					// Nodes die between the save and the answer
					CompletableFuture<Map<Integer, SlotReply>> late = new CompletableFuture<>();
					replies.thenAccept((all) -> cluster.world().at(LATE_NANOS, () -> late.complete(all)));
					return late;
				}

			};
		}
	},

	/** A node can save in the store after another has taken the process. */
	SAVE_WITHOUT_THE_FENCE("D1") {
		@Override
		Durability durability() {
			return Durability.STORE;
		}

		@Override
		SimulatedStore store(SimulatedWorld world) {
			return new SimulatedStore(world) {

				@Override
				public List<Boolean> save(String hub, List<StateSave> saves) {
					Map<String, Long> epochs = new HashMap<>();
					processes(hub, 0, Slots.COUNT).forEach((process) -> epochs.put(process.id(), process.epoch()));
					return super.save(hub,
							saves.stream()
								.map((save) -> new StateSave(save.id(), epochs.getOrDefault(save.id(), save.epoch()),
										save.revision(), save.state()))
								.toList());
				}

			};
		}
	},

	/**
	 * A call that changes nothing is answered without a confirmation of the ownership.
	 */
	REPLY_WITHOUT_A_CONFIRMATION("D8") {
		@Override
		Course course(long seed) {
			return Course.partitions(seed, 5);
		}

		@Override
		Durability durability() {
			return Durability.STORE;
		}

		@Override
		MessageHandlers handlers(SimulatedMember member, Map<String, SimulatedTwin> latest) {
			MessageHandler.Invoker invoker = (instance, message, context) -> ((SimulatedTwin) instance)
				.handle((Long) message);
			MessageHandler changing = new MessageHandler(invoker);
			MessageHandler readOnly = new MessageHandler(invoker, true);
			return (id, message) -> SimulatedTwin.isRead((Long) message) ? readOnly : changing;
		}
	},

	/** What was stopped stays in the store. */
	LOSE_A_REMOVAL("I2") {
		@Override
		Durability durability() {
			return Durability.STORE;
		}

		@Override
		SimulatedStore store(SimulatedWorld world) {
			return new SimulatedStore(world) {

				@Override
				public void remove(String hub, List<RemoveRequest> requests) {
					super.remove(hub,
							requests.stream()
								.filter((request) -> !world.random(Concern.PLANTED_BUG).chance(0.1))
								.toList());
				}

			};
		}
	},

	/** The store does not know when to wake a process. */
	SLEEP_WITHOUT_AN_ALARM("D3") {
		@Override
		boolean hasRooms() {
			return true;
		}

		@Override
		SimulatedStore store(SimulatedWorld world) {
			return new SimulatedStore(world) {

				@Override
				public List<Boolean> sleep(String hub, List<SleepRequest> requests) {
					return super.sleep(hub,
							requests.stream()
								.map((request) -> new SleepRequest(request.id(), request.epoch(), null))
								.toList());
				}

			};
		}
	},

	/** A process that has slept begins anew. */
	WAKE_WITHOUT_THE_STATE("D1") {
		@Override
		boolean hasRooms() {
			return true;
		}

		@Override
		SimulatedStore store(SimulatedWorld world) {
			return new SimulatedStore(world) {

				@Override
				public List<TakeResult> take(String hub, List<TakeRequest> requests) {
					Set<String> asleep = asleep(hub, requests.stream().map(TakeRequest::id).toList()).stream()
						.map(StoredProcess::id)
						.collect(Collectors.toSet());
					List<TakeResult> results = new ArrayList<>(super.take(hub, requests));
					for (int i = 0; i < results.size(); i++) {
						if (asleep.contains(requests.get(i).id()) && results.get(i).state() != null) {
							results.set(i, new TakeResult(results.get(i).epoch(), false, StoredState.NONE));
						}
					}
					return results;
				}

			};
		}
	},

	/**
	 * A request is removed and its outcome is added in two commits, of which the second
	 * can fail.
	 */
	COMPLETE_IN_TWO_COMMITS("D11") {
		@Override
		SimulationPlan plan() {
			return new WorkflowsPlan() {

				@Override
				SimulatedStore store(SimulatedWorld world) {
					return new SimulatedStore(world) {

						@Override
						List<Boolean> complete(List<CompletedMessage> messages) {
							return super.complete(world.random(Concern.PLANTED_BUG).chance(0.03) ? messages.stream()
								.map((each) -> new CompletedMessage(each.message(), null, each.processId(),
										each.epoch()))
								.toList() : messages);
						}

					};
				}

			};
		}
	},

	/**
	 * A queue stops counting an attempt that is still running.
	 */
	ABANDON_RUNNING_TASKS("D12") {
		@Override
		SimulationPlan plan() {
			return new WorkflowsPlan() {

				@Override
				ProcessType queueType(TaskType task) {
					return new TaskType(task.name(), task.argumentType(), task.method(),
							(argument, context) -> Mono
								.fromFuture((CompletableFuture<?>) task.invoker().invoke(argument, context), true)
								.toFuture(),
							task.concurrency(), task.interval(), task.key(), Duration.ofMillis(100))
						.queueType(Duration.ofMillis(1));
				}

			};
		}
	},

	/** A node deletes a task without notifying the nodes that have read the task. */
	DELETE_WITHOUT_ANNOUNCEMENT("D12") {
		@Override
		SimulationPlan plan() {
			return new DeletionsPlan() {

				@Override
				CompletionStage<Boolean> delete(SimulatedMember member, long id) {
					return CompletableFuture
						.completedStage(member.cluster().store().reliableMessages().drop(member.hub().hubId(), id));
				}

			};
		}
	},

	/** A queue starts its tasks at twice their rate. */
	DOUBLE_THE_RATE("D12") {
		@Override
		SimulationPlan plan() {
			return new WorkflowsPlan() {

				@Override
				ProcessType queueType(TaskType task) {
					return super.queueType(new TaskType(task.name(), task.argumentType(), task.method(), task.invoker(),
							task.concurrency(), task.interval().dividedBy(2), task.key()));
				}

			};
		}
	};

	private static final long LATE_NANOS = 300_000_000;

	private final String invariant;

	PlantedBug(String invariant) {
		this.invariant = invariant;
	}

	/**
	 * Return the invariant whose check must report this bug.
	 */
	String invariant() {
		return this.invariant;
	}

	private static boolean savesStates(Map<Integer, SlotCommand> commands) {
		return commands.values()
			.stream()
			.anyMatch((command) -> command instanceof SlotCommand.Change change
					&& change.operations().stream().anyMatch(SlotOperation.Checkpoint.class::isInstance));
	}

	Course course(long seed) {
		return Course.standard(seed);
	}

	Durability durability() {
		return hasRooms() ? Durability.STORE : Durability.NONE;
	}

	boolean hasRooms() {
		return false;
	}

	Directory directory(Directory directory, SimulatedCluster cluster) {
		return directory;
	}

	SimulatedStore store(SimulatedWorld world) {
		return new SimulatedStore(world);
	}

	boolean awaitsBackups() {
		return true;
	}

	@Nullable MessageHandlers handlers(SimulatedMember member, Map<String, SimulatedTwin> latest) {
		return null;
	}

	/**
	 * Return nodes that make the mistake.
	 */
	SimulationPlan plan() {
		return new SimulationPlan() {

			private final Map<SimulatedCluster, Map<String, SimulatedTwin>> latest = new WeakHashMap<>();

			@Override
			Course course(long seed) {
				return PlantedBug.this.course(seed);
			}

			@Override
			Durability durability() {
				return PlantedBug.this.durability();
			}

			@Override
			boolean hasRooms() {
				return PlantedBug.this.hasRooms();
			}

			@Override
			Directory directory(SimulatedCluster cluster, Directory directory) {
				return PlantedBug.this.directory(directory, cluster);
			}

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return PlantedBug.this.store(world);
			}

			@Override
			boolean awaitsBackups() {
				return PlantedBug.this.awaitsBackups();
			}

			@Override
			synchronized MessageHandlers handlers(SimulatedMember member) {
				MessageHandlers handlers = PlantedBug.this.handlers(member,
						this.latest.computeIfAbsent(member.cluster(), (cluster) -> new HashMap<>()));
				return (handlers != null) ? handlers : super.handlers(member);
			}

		};
	}

	/**
	 * A directory that carries out something else than it was told, or says so.
	 */
	static class Rewriting implements Directory {

		private final Directory directory;

		private final UnaryOperator<SlotOperation> operations;

		private final Answers answers;

		Rewriting(Directory directory, UnaryOperator<SlotOperation> operations, Answers answers) {
			this.directory = directory;
			this.operations = operations;
			this.answers = answers;
		}

		@Override
		public CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands) {
			return execute(commands, false);
		}

		@Override
		public CompletionStage<Map<Integer, SlotReply>> executeBackedUp(Map<Integer, SlotCommand> commands) {
			return execute(commands, true);
		}

		CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands, boolean backedUp) {
			if (commands.isEmpty()) {
				return CompletableFuture.completedFuture(new HashMap<>());
			}
			Map<Integer, SlotCommand> rewritten = new HashMap<>();
			commands.forEach((slot, command) -> rewritten.put(slot, rewrite(command)));
			return (backedUp ? this.directory.executeBackedUp(rewritten) : this.directory.execute(rewritten))
				.thenApply((replies) -> {
					Map<Integer, SlotReply> answered = new HashMap<>();
					replies.forEach((slot, reply) -> answered.put(slot, rewrite(commands.get(slot), reply)));
					return answered;
				});
		}

		SlotCommand rewrite(SlotCommand command) {
			return (command instanceof SlotCommand.Change change) ? new SlotCommand.Change(change.knownRevision(),
					change.memberId(), change.operations().stream().map(this.operations).toList()) : command;
		}

		private SlotReply rewrite(SlotCommand command, SlotReply reply) {
			if (!(command instanceof SlotCommand.Change change)) {
				return reply;
			}
			List<Outcome> outcomes = new ArrayList<>();
			for (int i = 0; i < change.operations().size(); i++) {
				outcomes.add(this.answers.rewrite(change.operations().get(i), reply.outcomes().get(i)));
			}
			return new SlotReply(reply.revision(), reply.incompleteUpToRevision(), reply.digest(), outcomes,
					reply.records());
		}

		@Override
		public CompletionStage<Boolean> isSafe() {
			return this.directory.isSafe();
		}

		@Override
		public List<Integer> ownedSlots() {
			return this.directory.ownedSlots();
		}

	}

	@FunctionalInterface
	interface Answers {

		Outcome rewrite(SlotOperation operation, Outcome outcome);

	}

}
