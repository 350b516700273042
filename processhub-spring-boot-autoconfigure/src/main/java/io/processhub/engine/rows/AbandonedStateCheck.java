/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.directory.StoredSpec;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.EscapingLog;
import io.processhub.store.ListedProcess;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;

/**
 * Warns at startup about stored processes whose type has been renamed or removed, or does
 * not use the store any more. The type has no column of its own, so the check samples the
 * rows of each family of ids, such as {@code cart-}.
 */
public final class AbandonedStateCheck {

	private static final Log logger = EscapingLog.of(AbandonedStateCheck.class);

	private static final int PAGE_SIZE = 50;

	private static final int MAX_PAGES = 20;

	private static final Pattern FAMILY = Pattern.compile("(\\p{L}*)([ -@_])");

	private final Set<String> reported = new HashSet<>();

	private final HubContext context;

	private final Cluster cluster;

	private final ProcessStore store;

	private final StoredSpecSerializer specs;

	public AbandonedStateCheck(HubContext context, Cluster cluster, ProcessStore store, StoreCodec codec) {
		this.context = context;
		this.cluster = cluster;
		this.store = store;
		this.specs = new StoredSpecSerializer(codec);
	}

	/**
	 * Run the check. Blocks.
	 */
	public void run() {
		try {
			String after = checkPage("", "");
			if (after == null) {
				return;
			}
			for (int page = 1; page < MAX_PAGES && after != null; page++) {
				after = checkPage("", endOfFamily(after));
			}
			for (ProcessType type : this.context.types().values()) {
				OnDemand onDemand = type.onDemand();
				if (onDemand != null && !type.isAlias() && TaskType.of(type) == null) {
					checkPage(onDemand.prefix(), "");
				}
			}
		}
		catch (RuntimeException ex) {
			// A custom store need not list its processes, and an outage is reported
			// elsewhere
			logger.debug("Hub '%s' could not check its stored processes".formatted(this.context.hubId()), ex);
		}
	}

	private static String endOfFamily(String id) {
		Matcher family = FAMILY.matcher(id);
		if (!family.lookingAt()) {
			return id;
		}
		char separator = family.group(2).charAt(0);
		return family.group(1) + (char) ((Character.isDigit(separator) ? '9' : separator) + 1);
	}

	/**
	 * Check one page of rows.
	 * @return the last id, or {@code null} if no more rows follow
	 */
	private @Nullable String checkPage(String prefix, String after) {
		List<ListedProcess> rows = this.store.list(this.context.hubId(), prefix, after, PAGE_SIZE);
		rows.forEach((row) -> check(this.specs.read(row.process().id(), row.process().spec())));
		return (rows.size() == PAGE_SIZE) ? rows.get(PAGE_SIZE - 1).process().id() : null;
	}

	private void check(StoredSpec process) {
		ProcessType type = this.context.types().get(process.type());
		if (type == null && (this.context.onDemand(process.id()) != null || !isKnownElsewhere(process.type()))) {
			warn(process,
					"this node has no such type. If the type has been renamed, annotate its class with @FormerNames(\"%s\")"
						.formatted(process.type()));
		}
		else if (type != null && !type.isStored()) {
			warn(process,
					"the type is not durable = STORE on this node, so its passivated processes start without their state. "
							+ "Set durable = STORE again");
		}
	}

	private boolean isKnownElsewhere(String type) {
		return this.cluster.types().values().stream().anyMatch((types) -> types.contains(type));
	}

	private void warn(StoredSpec process, String problem) {
		if (this.reported.add(process.type())) {
			logger.warn(
					"Hub '%s' has stored processes of type '%s', such as '%s', but %s. If their state is obsolete, delete their rows"
						.formatted(this.context.hubId(), process.type(), process.id(), problem));
		}
	}

}
