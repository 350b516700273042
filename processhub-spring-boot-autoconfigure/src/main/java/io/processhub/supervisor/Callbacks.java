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
import io.processhub.state.UnopenedStateException;

/**
 * Calls the user's code at the beginning and at the end of an instance. Whatever that
 * throws stays here.
 */
final class Callbacks {

	private Callbacks() {
	}

	/**
	 * Make an instance and start it.
	 * @param state the serialized state that it begins with, or {@code null}
	 * @param retained the state that it begins with instead, or {@code null}
	 * @param role the role that it is told of, or {@code null}
	 * @return what went wrong, or {@code null}
	 */
	static @Nullable Throwable start(Instance instance, ProcessType type, @Nullable EncodedState state,
			@Nullable RetainedState retained, @Nullable ProcessRole role) {
		try {
			Object prepared = instance.cell().supervision.preparation.take(instance.id(), type);
			Object target = (prepared != null) ? prepared : type.factory().create(instance);
			Assert.state(target != null, "The instance factory made no instance");
			instance.target(target);
			StateAccess access = type.states().access();
			if (access != null) {
				access.check(target);
			}
			HandoverAware<?> handoverAware = type.stateOf(target);
			if (retained == null) {
				instance.cell().supervision.stateWatch.forgetUnserializable(instance.id());
			}
			if (handoverAware != null && retained != null) {
				retained.restore(handoverAware, type, instance.cell().supervision.codec);
				instance.restored();
			}
			else if (handoverAware != null) {
				if (state != null && restore(handoverAware, type, instance.cell().supervision.codec, state)) {
					instance.restored();
				}
				instance.lacksState(state == null);
			}
			instance.cell().supervision.stateWatch.forgetUnreadable(instance.id());
			if (target instanceof ProcessLifecycle lifecycle) {
				lifecycle.started(instance);
			}
			if (access != null) {
				checkFirst(instance, type);
			}
			if (role != null && target instanceof RoleAware aware) {
				aware.roleChanged(role);
			}
			instance.startLoop();
			return null;
		}
		catch (Throwable ex) {
			keepInterrupt(ex);
			return ex;
		}
	}

	/**
	 * Check with the first instance of a type that its state can be written and read
	 * back. Only a process whose replies depend on a save fails to start otherwise.
	 */
	private static void checkFirst(Instance instance, ProcessType type) {
		Supervision supervision = instance.cell().supervision;
		if (supervision.checkedTypes.contains(type.name())) {
			return;
		}
		if (instance.cell().persistence().gatesOutput()) {
			EncodedState state = serialize(instance);
			if (state != null) {
				check(instance, state);
			}
		}
		else if (supervision.stateWatch.capture(instance, true).snapshot() == null) {
			return;
		}
		supervision.checkedTypes.add(type.name());
	}

	/**
	 * Tell an instance that it has another role.
	 * @return what went wrong, or {@code null}
	 */
	static @Nullable Throwable roleChanged(Instance instance, ProcessRole role) {
		try {
			if (instance.target() instanceof RoleAware aware) {
				aware.roleChanged(role);
			}
			return null;
		}
		catch (Throwable ex) {
			keepInterrupt(ex);
			return ex;
		}
	}

	/**
	 * Ask an instance whether it may move.
	 * @return whether it may; an exception is logged, and does not keep it here for ever
	 */
	static boolean mayMove(Instance instance) {
		try {
			return !(instance.target() instanceof MoveAware aware) || aware.mayMove();
		}
		catch (Throwable ex) {
			keepInterrupt(ex);
			warn(instance, "it could not say whether it may move, so it does", ex);
			return true;
		}
	}

	@SuppressWarnings("unchecked")
	static <S> boolean restore(HandoverAware<S> target, ProcessType type, PayloadCodec codec, EncodedState state) {
		try {
			Object restored = type.serializer(codec).decode(state);
			if (restored != null) {
				target.restoreState((S) restored);
			}
			return restored != null;
		}
		catch (RuntimeException | LinkageError ex) {
			throw new UnopenedStateException(
					(ex instanceof ProcessHubException) ? ErrorText.message(ex) : ErrorText.of(ex), ex);
		}
	}

	static @Nullable Object state(Instance instance) {
		ProcessType type = instance.cell().type();
		Object target = instance.target();
		// Bypass proxies, or @Transactional on the class would open a transaction for
		// this
		HandoverAware<?> handoverAware = type.stateOf((target != null) ? type.factory().unwrap(target) : null);
		return (handoverAware != null) ? handoverAware.handoverState() : null;
	}

	/**
	 * Return the state of an instance.
	 * @return the serialized state, or {@code null} if there is none
	 */
	static @Nullable EncodedState serialize(Instance instance) {
		Reversal reversal = instance.incompleteReversal();
		return (reversal != null) ? reversal.state() : serializeTarget(instance);
	}

	static @Nullable EncodedState serializeTarget(Instance instance) {
		Object state = state(instance);
		return (state != null) ? serializer(instance).encode(state) : null;
	}

	/**
	 * Check whether a state that is about to be stored can be read again.
	 * @param state the serialized state
	 * @throws RuntimeException if it cannot be
	 */
	static void check(Instance instance, EncodedState state) {
		StateSerializer serializer = serializer(instance);
		if (serializer.isVerifying()) {
			serializer.verify(state, instance.isToBeCheckedClosely());
		}
	}

	private static StateSerializer serializer(Instance instance) {
		return instance.cell().type().serializer(instance.cell().supervision.codec);
	}

	/**
	 * Tell an instance that it stops.
	 * @param reason why
	 */
	static void stopping(Instance instance, StopReason reason) {
		instance.cell().type().monitor().stopped(reason);
		try {
			if (instance.target() instanceof ProcessLifecycle lifecycle) {
				lifecycle.stopping(reason);
			}
		}
		catch (Throwable ex) {
			keepInterrupt(ex);
			warn(instance, "stopping failed", ex);
		}
	}

	/**
	 * Release an instance.
	 */
	static void destroy(Instance instance, ProcessType type) {
		Object target = instance.target();
		if (target == null) {
			return;
		}
		try {
			type.factory().destroy(target);
		}
		catch (Throwable ex) {
			keepInterrupt(ex);
			warn(instance, "its instance could not be destroyed", ex);
		}
	}

	static void keepInterrupt(Throwable error) {
		if (error instanceof InterruptedException) {
			Thread.currentThread().interrupt();
		}
	}

	static void warn(Instance instance, String what, Throwable cause) {
		SafeLog.warn(Supervision.logger, instance.cell().supervision.text(instance.id(), what), cause);
	}

}
