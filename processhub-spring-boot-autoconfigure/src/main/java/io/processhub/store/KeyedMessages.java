/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;

/**
 * The handling of idempotency keys that the built-in stores share: which messages are
 * replacements, and which duplicates are reported. For internal use.
 *
 * @since 0.1.0
 */
public final class KeyedMessages {

	private static final Log logger = EscapingLog.of(KeyedMessages.class);

	private final Map<NewMessage, Replacement> replacements = Collections.synchronizedMap(new WeakHashMap<>());

	private final RateLimitedLog warnings;

	/**
	 * Create a new {@code KeyedMessages}.
	 * @param clock limits the rate of warnings
	 */
	public KeyedMessages(InstantSource clock) {
		this.warnings = new RateLimitedLog(logger, () -> clock.millis() * 1_000_000);
	}

	/**
	 * Return whether the application has chosen the key of a message. Duplicates of the
	 * hub's own keys are intended.
	 * @param message the message
	 * @return whether a collision must be reported
	 */
	public static boolean hasApplicationKey(NewMessage message) {
		return message.key() != null && !message.key().startsWith("processhub.");
	}

	/**
	 * Mark a message as a replacement.
	 * @param message the message
	 * @param replacement its callbacks
	 */
	public void prepareReplacement(NewMessage message, Replacement replacement) {
		this.replacements.put(message, replacement);
	}

	/**
	 * Return the callbacks of a replacement.
	 * @param change any change
	 * @return the callbacks, or {@code null} if the change is not a replacement
	 */
	public @Nullable Replacement replacement(MessageChange change) {
		return (change instanceof NewMessage message && message.key() != null) ? this.replacements.get(message) : null;
	}

	/**
	 * Log a warning if the key of a message belongs to a different message.
	 * @param hub the hub id
	 * @param message the new message
	 * @param processId the recipient of the stored message
	 * @param name the name of the stored message
	 */
	public void reportIfDifferent(String hub, NewMessage message, String processId, String name) {
		if (hasApplicationKey(message) && !(message.processId().equals(processId) && message.name().equals(name))) {
			this.warnings
				.warn(() -> ("Hub '%s' has ignored the durable message %s to process '%s', because its key '%s' "
						+ "belongs to the message %s to process '%s'. Give different messages different keys, or use SendOptions.replacing()")
					.formatted(hub, message.name(), message.processId(), message.key(), name, processId));
		}
	}

}
