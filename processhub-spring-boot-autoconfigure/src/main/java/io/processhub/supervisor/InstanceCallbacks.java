/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessHubException;
import io.processhub.ProcessRole;
import io.processhub.StopReason;
import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.logging.SafeLog;
import io.processhub.process.HandoverAware;
import io.processhub.process.MoveAware;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.RoleAware;
import io.processhub.state.EncodedState;
import io.processhub.state.StateAccess;
import io.processhub.state.StateSerializer;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;

/**
 * Invokes the lifecycle callbacks of an instance and accesses its state. Exceptions from
 * lifecycle callbacks are returned or logged rather than thrown.
 */
final class InstanceCallbacks {

	private InstanceCallbacks() {
	}

	/**
	 * Create the application's object for an instance, restore its state and start it.
	 * @param state the serialized state to restore, or {@code null}
	 * @param retained an unserializable or oversized state to restore instead of
	 * {@code state}, or {@code null}
	 * @param role the role to notify the instance of, or {@code null} for no notification
	 * @return the exception if the start failed, otherwise {@code null}
	 */
	static @Nullable Throwable start(Instance instance, ProcessType type, @Nullable EncodedState state,
			@Nullable RetainedState retained, @Nullable ProcessRole role) {
		try {
			Object prepared = instance.cell().context.preparedInstances.take(instance.id(), type);
			Object target = (prepared != null) ? prepared : type.factory().create(instance);
			Assert.state(target != null, "The instance factory returned null");
			instance.target(target);
			StateAccess access = type.states().access();
			if (access != null) {
				access.check(target);
			}
			HandoverAware<?> handoverAware = type.stateOf(target);
			if (retained == null) {
				instance.cell().context.stateMonitor.forgetUnserializable(instance.id());
			}
			if (handoverAware != null && retained != null) {
				retained.restore(handoverAware, type, instance.cell().context.codec);
				instance.restored();
			}
			else if (handoverAware != null) {
				Object restored = (state != null)
						? restoreValue(handoverAware, type, instance.cell().context.codec, state) : null;
				if (state != null && restored != null) {
					instance.cell().measure(restored, state);
					instance.restored();
				}
				// A task queue loses no data if it starts without its state
				instance.lacksState(state == null && TaskType.of(type) == null);
			}
			else if (state != null) {
				keepUnknownState(instance, type, state);
			}
			instance.cell().context.stateMonitor.forgetUnreadable(instance.id());
			if (target instanceof ProcessLifecycle lifecycle) {
				lifecycle.started(instance);
			}
			if (access != null) {
				verifyFirstInstance(instance, type);
			}
			if (role != null && target instanceof RoleAware aware) {
				aware.roleChanged(role);
			}
			instance.startLoop();
			return null;
		}
		catch (Throwable ex) {
			restoreInterrupt(ex);
			return ex;
		}
	}

	private static void keepUnknownState(Instance instance, ProcessType type, EncodedState state) {
		instance.unknownState(state);
		synchronized (instance.cell()) {
			// The state is written together with the reminders, and then survives a
			// failover
			instance.cell().persistence().onRemindersChanged();
		}
		SupervisorContext context = instance.cell().context;
		if (context.typesWithUnknownState.add(type.name())) {
			String remedy = (state.encoding() != EncodedState.Encoding.BINARY)
					? "list its fields in droppedFields of @HubProcess" : "stop the process";
			SupervisorContext.logger.warn(context.describe(instance.id(),
					"it has saved state, but its class has no @ProcessState fields. The state is kept, in case another "
							+ "release needs it. To delete the state, " + remedy));
		}
	}

	/**
	 * Check on the first instance of a type that its state can be serialized and read
	 * back. If the process sends its replies only after its state has been persisted, a
	 * failed check prevents the start. For other processes the failure is only logged.
	 */
	private static void verifyFirstInstance(Instance instance, ProcessType type) {
		SupervisorContext context = instance.cell().context;
		if (context.checkedTypes.contains(type.name())) {
			return;
		}
		if (instance.cell().persistence().gatesOutput()) {
			EncodedState state = serialize(instance);
			if (state != null) {
				check(instance, state);
			}
		}
		else if (context.stateMonitor.capture(instance, true).snapshot() == null) {
			return;
		}
		context.checkedTypes.add(type.name());
	}

	/**
	 * Notify an instance that its role has changed.
	 * @return the exception from the callback, or {@code null} if there was none
	 */
	static @Nullable Throwable roleChanged(Instance instance, ProcessRole role) {
		try {
			if (instance.target() instanceof RoleAware aware) {
				aware.roleChanged(role);
			}
			return null;
		}
		catch (Throwable ex) {
			restoreInterrupt(ex);
			return ex;
		}
	}

	/**
	 * Ask an instance whether it may move. An exception is logged and counts as consent,
	 * so that a broken callback cannot pin the process to this node.
	 */
	static boolean mayMove(Instance instance) {
		try {
			return !(instance.target() instanceof MoveAware aware) || aware.mayMove();
		}
		catch (Throwable ex) {
			restoreInterrupt(ex);
			warn(instance, "mayMove() threw an exception, so the move proceeds", ex);
			return true;
		}
	}

	static boolean restore(HandoverAware<?> target, ProcessType type, PayloadCodec codec, EncodedState state) {
		return restoreValue(target, type, codec, state) != null;
	}

	@SuppressWarnings("unchecked")
	private static <S> @Nullable Object restoreValue(HandoverAware<S> target, ProcessType type, PayloadCodec codec,
			EncodedState state) {
		try {
			Object restored = type.serializer(codec).decode(state);
			if (restored != null) {
				target.restoreState((S) restored);
			}
			return restored;
		}
		catch (RuntimeException | LinkageError ex) {
			throw new UnreadableStateException(
					(ex instanceof ProcessHubException) ? ErrorText.message(ex) : ErrorText.of(ex), ex);
		}
	}

	static @Nullable Object state(Instance instance) {
		ProcessType type = instance.cell().type();
		Object target = instance.target();
		// Bypass proxies, because @Transactional on the class would open a transaction
		// just to read the state
		HandoverAware<?> handoverAware = type.stateOf((target != null) ? type.factory().unwrap(target) : null);
		return (handoverAware != null) ? handoverAware.handoverState() : null;
	}

	/**
	 * Serialize the state of an instance. If a rollback could not revert the
	 * application's object, the state from before the rolled-back changes is returned
	 * instead.
	 * @return the serialized state, or {@code null} if there is none
	 */
	static @Nullable EncodedState serialize(Instance instance) {
		Reversal reversal = instance.incompleteReversal();
		return (reversal != null) ? reversal.state() : serializeTarget(instance);
	}

	static @Nullable EncodedState serializeTarget(Instance instance) {
		Object state = state(instance);
		if (state == null) {
			return instance.unknownState();
		}
		EncodedState encoded = serializer(instance).encode(state);
		instance.cell().measure(state, encoded);
		return encoded;
	}

	/**
	 * Verify that a state that is about to be persisted can be deserialized.
	 * @throws RuntimeException if the verification fails
	 */
	static void check(Instance instance, EncodedState state) {
		StateSerializer serializer = serializer(instance);
		if (serializer.isVerifying()) {
			serializer.verify(state, instance.isThoroughCheckDue());
		}
	}

	private static StateSerializer serializer(Instance instance) {
		return instance.cell().type().serializer(instance.cell().context.codec);
	}

	/**
	 * Record the stop in the metrics and invoke the {@code stopping} callback.
	 */
	static void stopping(Instance instance, StopReason reason) {
		instance.cell().type().monitor().stopped(reason);
		try {
			if (instance.target() instanceof ProcessLifecycle lifecycle) {
				lifecycle.stopping(reason);
			}
		}
		catch (Throwable ex) {
			restoreInterrupt(ex);
			warn(instance, "stopping failed", ex);
		}
	}

	/**
	 * Destroy the application's object of an instance, if it has been created.
	 */
	static void destroy(Instance instance, ProcessType type) {
		Object target = instance.target();
		if (target == null) {
			return;
		}
		try {
			destroyTarget(target, type);
		}
		catch (Throwable ex) {
			restoreInterrupt(ex);
			warn(instance, "its instance could not be destroyed", ex);
		}
	}

	static void destroyTarget(Object target, ProcessType type) {
		StateAccess access = type.states().access();
		if (access != null) {
			access.release(target);
		}
		type.factory().destroy(target);
	}

	static void restoreInterrupt(Throwable error) {
		if (error instanceof InterruptedException) {
			Thread.currentThread().interrupt();
		}
	}

	static void warn(Instance instance, String problem, Throwable cause) {
		SafeLog.warn(SupervisorContext.logger, instance.cell().context.describe(instance.id(), problem), cause);
	}

}
