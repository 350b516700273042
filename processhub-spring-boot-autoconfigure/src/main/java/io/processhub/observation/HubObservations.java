/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.ObservationRegistry;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;

/**
 * Creates the observations of a hub. Thread-safe.
 *
 * @since 0.1.0
 */
public final class HubObservations {

	private static final Log logger = EscapingLog.of(HubObservations.class);

	private static final int MAX_LISTED_IDS = 3;

	/**
	 * An instance that records no observations.
	 */
	public static final HubObservations NONE = new HubObservations(ObservationRegistry.NOOP);

	private final ObservationRegistry registry;

	private final boolean registered;

	private final Conventions conventions;

	private final RateLimitedLog warnings = new RateLimitedLog(logger, System::nanoTime);

	/**
	 * Create an instance that uses the default conventions.
	 * @param registry the observation registry
	 */
	public HubObservations(ObservationRegistry registry) {
		this(registry, Conventions.DEFAULTS);
	}

	/**
	 * Create an instance that uses the given conventions.
	 * @param registry the observation registry
	 * @param conventions the conventions that define names and key values
	 */
	public HubObservations(ObservationRegistry registry, Conventions conventions) {
		this.registry = registry;
		this.registered = registry != ObservationRegistry.NOOP;
		this.conventions = conventions;
	}

	/**
	 * Return whether observations are recorded. Check this first to avoid the cost of
	 * creating a context.
	 * @return whether there is a registry with at least one handler
	 */
	public boolean isActive() {
		return this.registered && !this.registry.isNoop();
	}

	/**
	 * Start an observation for sending a message.
	 * @param context describes the message
	 * @return the started observation
	 */
	public HubObservation message(MessageContext context) {
		return start(HubObservationDocumentation.MESSAGE, this.conventions.message(), context, context.getCarrier());
	}

	/**
	 * Start an observation for handling a message.
	 * @param context describes the message
	 * @return the started observation
	 */
	public HubObservation handler(HandlerContext context) {
		return start(HubObservationDocumentation.HANDLER, this.conventions.handler(), context, null);
	}

	/**
	 * Start an observation for a start, migration or failover of processes.
	 * @param context describes the operation
	 * @return the started observation
	 */
	public HubObservation operation(OperationContext context) {
		return start(HubObservationDocumentation.OPERATION, this.conventions.operation(), context,
				context.getCarrier());
	}

	/**
	 * Start an observation for starting the processes that another node has handed over.
	 * @param context describes the handover
	 * @return the started observation
	 */
	public HubObservation handover(HandoverContext context) {
		return start(HubObservationDocumentation.HANDOVER, this.conventions.handover(), context, null);
	}

	private <T extends Observation.Context> HubObservation start(HubObservationDocumentation documentation,
			ObservationConvention<T> convention, T context, @Nullable Map<String, String> carrier) {
		try {
			Observation observation = documentation.start(null, convention, () -> context, this.registry);
			return observation.isNoop() ? HubObservation.NONE
					: new HubObservation(this, observation, (carrier != null) ? carrier : Map.of());
		}
		catch (Throwable ex) {
			failed(ex);
			return HubObservation.NONE;
		}
	}

	Observation.@Nullable Scope current() {
		return this.registry.getCurrentObservationScope();
	}

	/**
	 * Reset the current observation scope of the calling thread to the given one. An
	 * observation handler that has thrown an exception could otherwise leave its scope
	 * open on this thread.
	 */
	void restore(Observation.@Nullable Scope scope) {
		this.registry.setCurrentObservationScope(scope);
	}

	/**
	 * Run a task that calls observation handlers or conventions, and log any failure. A
	 * handler that throws, or that was compiled against another version, must not crash a
	 * process or leave a caller waiting forever.
	 */
	void guard(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			failed(ex);
		}
	}

	private void failed(Throwable ex) {
		this.warnings.warn(() -> "An observation failed. Look at your observation handlers and conventions", ex);
	}

	static void put(@Nullable Map<String, String> carrier, String key, String value) {
		if (carrier != null) {
			carrier.put(key, value);
		}
	}

	static String summary(Collection<String> ids) {
		String first = ids.stream().limit(MAX_LISTED_IDS).collect(Collectors.joining(", "));
		return (ids.size() > MAX_LISTED_IDS) ? "%s and %d more".formatted(first, ids.size() - MAX_LISTED_IDS) : first;
	}

	/**
	 * The conventions that define the names and key values of observations.
	 *
	 * @param message the convention for sending a message
	 * @param handler the convention for handling a message
	 * @param operation the convention for starts, migrations and failovers
	 * @param handover the convention for starting processes that another node has handed
	 * over
	 */
	public record Conventions(MessageObservationConvention message, HandlerObservationConvention handler,
			OperationObservationConvention operation, HandoverObservationConvention handover) {

		/**
		 * The default conventions, with the documented names and keys.
		 */
		public static final Conventions DEFAULTS = new Conventions(MessageObservationConvention.DEFAULT,
				HandlerObservationConvention.DEFAULT, OperationObservationConvention.DEFAULT,
				HandoverObservationConvention.DEFAULT);

	}

}
