/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the warnings that an ordinary join causes. Hazelcast's master sends
 * partitions to a new member without waiting until that member has processed its
 * acceptance. The member rejects them until then, and the master retries.
 */
public final class JoinLogFilter extends MembershipAdapter implements LifecycleListener {

	private static final Duration JOIN_TIME = Duration.ofSeconds(10);

	/**
	 * Matches the master's summary of a failure, and captures the UUID of the
	 * destination. The cause has a warning of its own.
	 */
	private static final Pattern FAILED_MIGRATION = Pattern
		.compile("Migration failed: .*? destination=\\S+ - ([0-9a-f-]{36})");

	private final Map<String, Long> joins = new ConcurrentHashMap<>();

	private final LongSupplier nanoTime;

	private volatile boolean started;

	public JoinLogFilter(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	@Override
	public void memberAdded(MembershipEvent event) {
		this.joins.put(event.getMember().getUuid().toString(), this.nanoTime.getAsLong());
	}

	@Override
	public void memberRemoved(MembershipEvent event) {
		this.joins.remove(event.getMember().getUuid().toString());
	}

	@Override
	public void stateChanged(LifecycleEvent event) {
		if (event.getState() == LifecycleEvent.LifecycleState.STARTED) {
			this.started = true;
		}
	}

	public boolean isExpected(String warning, @Nullable Throwable cause) {
		if (isEarlyPartition(warning) || (cause != null && isEarlyPartition(cause.toString()))) {
			return true;
		}
		if (warning.contains("Not Member!") && warning.contains("operation: com.hazelcast.internal.partition.")) {
			return !this.started;
		}
		Matcher migration = FAILED_MIGRATION.matcher(warning);
		Long joined = migration.find() ? this.joins.get(migration.group(1)) : null;
		return joined != null && this.nanoTime.getAsLong() - joined < JOIN_TIME.toNanos();
	}

	private static boolean isEarlyPartition(String text) {
		return text.contains("Migration operation is received before startup is completed")
				|| text.contains("Ignoring received partition table, startup is not completed yet")
				|| text.contains("Local partition stamp is not equal to master's stamp! Local: 0,")
				|| text.contains("Following unknown addresses are found in partition table sent from master");
	}

}
