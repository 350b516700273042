/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.registry.Registry;
import io.processhub.state.JournalSettings;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Knows which processes keep a journal, and names the senders of their messages.
 */
public final class JournaledTypes {

	private final HubContext context;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final boolean empty;

	private final String nodeAsSender;

	public JournaledTypes(HubContext context, Registry registry, ProcessSupervisor supervisor) {
		this.context = context;
		this.registry = registry;
		this.supervisor = supervisor;
		this.empty = context.types().values().stream().allMatch((type) -> type.states().journal() == null);
		this.nodeAsSender = "node:" + context.node().name();
	}

	public boolean isEmpty() {
		return this.empty;
	}

	public @Nullable JournalSettings settingsOf(String id) {
		ProcessType type = this.empty ? null : typeOf(id);
		return (type != null) ? type.states().journal() : null;
	}

	/**
	 * Return the name of the calling code, or {@code null} if the recipient is known to
	 * keep no journal.
	 */
	public @Nullable String senderFor(String recipient) {
		if (this.empty) {
			return null;
		}
		ProcessType type = typeOf(recipient);
		return (type == null || type.states().journal() != null) ? sender() : null;
	}

	/**
	 * Return the name of the calling code.
	 */
	public String sender() {
		return Objects.requireNonNullElse(this.supervisor.callers().currentProcess(), this.nodeAsSender);
	}

	private @Nullable ProcessType typeOf(String id) {
		ProcessRecord record = this.registry.get(id);
		if (record != null) {
			return this.context.types().get(record.spec().type());
		}
		ProcessSpec spec = this.context.onDemand(id);
		return (spec != null) ? this.context.types().get(spec.type()) : null;
	}

}
