/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.cluster.PayloadCodec;
import io.processhub.directory.StoredSpec;
import io.processhub.process.HandoverAware;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;
import io.processhub.state.StateAccess;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.HubScheduler;

/**
 * Restores a stored state into a temporary object of a process class, without starting
 * the process.
 *
 * @param hub the hub id
 * @param node this node
 * @param processType the type of the process
 * @param spec the spec of the process
 * @param codec the codec between nodes
 * @param scheduler the source of the time
 */
public record DetachedInstance(String hub, HubNode node, ProcessType processType, StoredSpec spec, PayloadCodec codec,
		HubScheduler scheduler) {

	/**
	 * Pass an object with the state of a snapshot to an action, unless the state is that
	 * of a new object and has never been projected.
	 */
	public void ifChanged(Snapshot snapshot, Consumer<Object> action) {
		EncodedState state = snapshot.state();
		boolean projected = snapshot.deduplicationTable().isProjected();
		if (state == null && !projected) {
			return;
		}
		Object bean = create();
		try {
			Object target = this.processType.factory().unwrap(bean);
			HandoverAware<?> access = Objects.requireNonNull(this.processType.stateOf(target));
			EncodedState initial = encode(access);
			if (state != null) {
				InstanceCallbacks.restore(access, this.processType, this.codec, state);
			}
			if (projected || !Objects.equals(initial, encode(access))) {
				action.accept(target);
			}
		}
		finally {
			InstanceCallbacks.destroyTarget(bean, this.processType);
		}
	}

	/**
	 * Return an object with the given state, for a test to inspect. The bean is not
	 * destroyed, because its callbacks might change the state.
	 */
	public Object withState(@Nullable EncodedState state) {
		Object target = this.processType.factory().unwrap(create());
		HandoverAware<?> access = this.processType.stateOf(target);
		if (access != null && state != null) {
			InstanceCallbacks.restore(access, this.processType, this.codec, state);
		}
		return target;
	}

	private Object create() {
		try {
			Object bean = this.processType.factory()
				.create(new DetachedContext(this.hub, this.node, this.processType, this.spec, this.codec,
						this.scheduler));
			StateAccess fields = this.processType.states().access();
			if (fields != null) {
				fields.check(bean);
			}
			return bean;
		}
		catch (Exception ex) {
			throw new IllegalStateException(
					"Cannot create an instance of type '%s'".formatted(this.processType.currentName()), ex);
		}
	}

	private @Nullable EncodedState encode(HandoverAware<?> access) {
		Object state = access.handoverState();
		return (state != null) ? this.processType.serializer(this.codec).encode(state) : null;
	}

}
