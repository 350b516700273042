/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

/**
 * A started observation. Its methods never throw, even if an observation handler or
 * convention fails.
 *
 * @since 0.1.0
 */
public final class HubObservation {

	/**
	 * An observation that does nothing.
	 */
	public static final HubObservation NONE = new HubObservation(HubObservations.NONE, Observation.NOOP, Map.of());

	private final HubObservations observations;

	private final Observation observation;

	private final Map<String, String> trace;

	private final AtomicBoolean ended = new AtomicBoolean();

	private Observation.@Nullable Scope outer;

	private Observation.@Nullable Scope scope;

	HubObservation(HubObservations observations, Observation observation, Map<String, String> trace) {
		this.observations = observations;
		this.observation = observation;
		this.trace = trace;
	}

	/**
	 * Return the trace context to propagate to another node or thread.
	 * @return the fields of the trace context, or an empty map if there is no trace
	 */
	public Map<String, String> trace() {
		return this.trace;
	}

	/**
	 * Return the underlying observation, to make it the parent of work on other threads.
	 * @return the observation, which is {@link Observation#NOOP} for {@link #NONE}
	 */
	public Observation observation() {
		return this.observation;
	}

	/**
	 * Open a scope that makes this the current observation of the calling thread.
	 * @return {@code false} if this is {@link #NONE}
	 */
	public boolean enter() {
		if (this == NONE) {
			return false;
		}
		this.outer = this.observations.current();
		this.observations.guard(() -> this.scope = this.observation.openScope());
		if (this.scope == null) {
			this.observations.restore(this.outer);
		}
		return true;
	}

	/**
	 * Close the scope that {@link #enter()} has opened, and restore the previous
	 * observation of the calling thread.
	 */
	public void leave() {
		Observation.Scope entered = this.scope;
		if (entered != null) {
			this.scope = null;
			this.observations.guard(entered::close);
			this.observations.restore(this.outer);
		}
	}

	/**
	 * Stop the observation, unless it has already been stopped.
	 * @param error the failure, or {@code null} on success
	 */
	public void end(@Nullable Throwable error) {
		end((error != null) ? ObservationOutcome.FAILURE : ObservationOutcome.SUCCESS, error);
	}

	/**
	 * Stop the observation with the given outcome, unless it has already been stopped.
	 * @param outcome the outcome
	 * @param error the failure, or {@code null} if there is none
	 */
	public void end(ObservationOutcome outcome, @Nullable Throwable error) {
		if (this == NONE || !this.ended.compareAndSet(false, true)) {
			return;
		}
		this.observations.guard(() -> {
			this.observation.getContext().put(ObservationOutcome.class, outcome);
			if (error != null) {
				this.observation.error(error);
			}
			this.observation.stop();
		});
	}

}
