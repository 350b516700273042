/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.time.Duration;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ConflictAware;
import io.processhub.process.HandoverAware;
import io.processhub.process.HubRunnable;
import io.processhub.state.JournalSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.time.Durations;

/**
 * Resolves and validates the attributes of {@link HubProcess} for durability, rollbacks,
 * the journal and passivation.
 */
final class PersistenceAttributes {

	private static final Log logger = LogFactory.getLog(PersistenceAttributes.class);

	private static final String NEVER = "never";

	private static final String ADD_STORE = "Use durable = STORE, which is the default if the application has a DataSource";

	private final ProcessAttributes attributes;

	private final HubProcess annotation;

	private final Class<?> userClass;

	private final boolean stateful;

	private final Durability durability;

	/**
	 * Resolve the attributes of a process bean.
	 * @param hasStateFields whether the class has or drops {@code @ProcessState} fields
	 * @param safest the safest level that the hub of the bean supports
	 */
	PersistenceAttributes(ProcessAttributes attributes, Class<?> userClass, boolean hasStateFields, Durability safest) {
		this.attributes = attributes;
		this.annotation = attributes.annotation();
		this.userClass = userClass;
		this.stateful = hasStateFields || isA(HandoverAware.class);
		this.durability = this.stateful ? withState(safest) : withoutState(safest);
	}

	private Durability withState(Durability safest) {
		Durability wanted = this.annotation.durable();
		if (wanted == Durability.AUTO && safest == Durability.PERIODIC) {
			throw this.attributes.invalid(
					"has state, but its hub runs several instances of each process, whose state cannot be saved.",
					"Set durable = Durability.PERIODIC or Durability.NONE to accept that state can be lost, "
							+ "or move the type to a hub with the redundancy strategy 'singularity'.");
		}
		if ((wanted == Durability.AUTO || wanted == Durability.PERIODIC) && isA(ConflictAware.class)) {
			// If one side of a network partition restored the process from a backup, the
			// later merge would apply the changes in that backup twice
			logger.warn("The @HubProcess bean '" + this.attributes.beanName() + "' implements ConflictAware, so its "
					+ "state has no backup with durable = " + wanted
					+ ", and is lost if its node is killed. Set 'durable' "
					+ "to NONE to accept that, or to CLUSTER if mergeState() tolerates changes that both instances contain");
			return Durability.NONE;
		}
		return (wanted == Durability.AUTO) ? safest : wanted;
	}

	private Durability withoutState(Durability safest) {
		Durability wanted = this.annotation.durable();
		if (wanted == Durability.CLUSTER || wanted == Durability.STORE) {
			throw this.attributes.invalid("is durable = %s, but has no state that could be saved.".formatted(wanted),
					"Put @ProcessState on the fields of %s that are its state, or remove 'durable'."
						.formatted(this.userClass.getName()));
		}
		// Even NONE keeps the spec and the reminders in the cluster
		return (wanted == Durability.AUTO && safest == Durability.STORE) ? Durability.STORE : Durability.NONE;
	}

	Durability durability() {
		return this.durability;
	}

	boolean isStateful() {
		return this.stateful;
	}

	/**
	 * Return whether failed handlers are rolled back. The handlers of a background
	 * process are not, because a rollback would also undo the changes of its loop.
	 */
	boolean isAtomic() {
		return this.annotation.atomic() && !isA(HubRunnable.class);
	}

	int stateVersion() {
		int version = this.annotation.stateVersion();
		if (version < 1) {
			throw new HubConfigurationException(this.attributes.hub(),
					"The stateVersion %d of the @HubProcess bean '%s' is below 1.".formatted(version,
							this.attributes.beanName()),
					"Start with 1, and raise it when the class of the state changes.");
		}
		return version;
	}

	@Nullable JournalSettings journal() {
		if (this.annotation.journalContents() && this.annotation.journal().isEmpty()) {
			throw this.attributes.invalid("has 'journalContents', but no journal.",
					"Add a retention such as journal = \"30d\", or remove 'journalContents'.");
		}
		Duration retention = this.attributes.duration("journal", this.annotation.journal());
		if (retention == null) {
			return null;
		}
		if (this.durability != Durability.STORE || isA(HubRunnable.class)) {
			throw this.attributes.invalid(
					"cannot keep a journal, because its handlers do not commit their changes to the database.",
					ADD_STORE + ", on a process that is not a HubRunnable. Otherwise remove 'journal'.");
		}
		if (retention.toMinutes() < 1 || retention.toDays() > 36_500) {
			throw this.attributes.invalid("would keep its journal for " + retention + ".",
					"Set 'journal' to a duration from 1m to 36500d, with its unit.");
		}
		return new JournalSettings(retention, this.annotation.journalContents());
	}

	@Nullable OnDemand onDemand() {
		String pattern = this.attributes.resolve(this.annotation.onDemand());
		String text = this.attributes.resolve(this.annotation.idle());
		boolean never = text != null && NEVER.equalsIgnoreCase(text.strip());
		Duration idle = never ? null : this.attributes.duration("idle", this.annotation.idle());
		boolean passivated = pattern != null && !never && this.durability == Durability.STORE
				&& !isA(HubRunnable.class);
		Duration expiry = expiry(passivated);
		if (idle != null) {
			return new OnDemand(checkPassivation(pattern, idle), idle, expiry);
		}
		if (pattern == null) {
			return null;
		}
		return passivated ? OnDemand.withDefaultIdle(pattern, expiry) : new OnDemand(pattern, null);
	}

	private @Nullable Duration expiry(boolean passivated) {
		Duration expiry = this.attributes.duration("expireAfter", this.annotation.expireAfter());
		if (expiry != null && (!passivated || expiry.toSeconds() < 1)) {
			throw this.attributes.invalid("cannot expire after '%s'.".formatted(this.annotation.expireAfter()),
					"Only passivated processes expire. " + ADD_STORE + ", set 'onDemand', and do not set 'idle' to "
							+ "'never'. Use a duration of a second or more, such as 90d.");
		}
		return (expiry != null) ? Durations.bounded(expiry) : null;
	}

	/**
	 * Check that the processes can be passivated after a stated idle time.
	 * @return the pattern of their ids
	 */
	private String checkPassivation(@Nullable String pattern, Duration idle) {
		if (pattern == null) {
			throw this.attributes.invalid(
					"sets 'idle' without 'onDemand', so no message would reactivate its processes.",
					"Set 'onDemand' to the ids of these processes, such as \"room-*\", or remove 'idle'.");
		}
		if (idle.toSeconds() < 1) {
			throw new HubConfigurationException(this.attributes.hub(),
					"The idle time '%s' of the @HubProcess bean '%s' is too short.".formatted(this.annotation.idle(),
							this.attributes.beanName()),
					"Use a second or more, or 'never'.");
		}
		if (isA(HubRunnable.class)) {
			throw this.attributes.invalid("sets 'idle', but is a HubRunnable, which is never idle.",
					"Remove 'idle', or let timers and reminders do the work of the loop.");
		}
		if (this.stateful && this.durability != Durability.STORE) {
			throw this.attributes.invalid("sets 'idle', but would lose its state when it is passivated.",
					ADD_STORE + ", or remove 'idle'.");
		}
		return pattern;
	}

	private boolean isA(Class<?> type) {
		return type.isAssignableFrom(this.userClass);
	}

}
