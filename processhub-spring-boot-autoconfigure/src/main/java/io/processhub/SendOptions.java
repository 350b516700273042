/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Options for sending a durable message, which stays in the database of the process store
 * until it has been handled. Immutable.
 *
 * @since 0.1.0
 */
public final class SendOptions {

	/**
	 * The maximum length of an idempotency key, in characters.
	 */
	public static final int MAX_KEY_LENGTH = 255;

	private static final Duration MAX_DELAY = Duration.ofDays(36_500);

	private static final SendOptions DURABLE = new SendOptions(Duration.ZERO, null, null, false);

	private final Duration delay;

	private final @Nullable Instant time;

	private final @Nullable String key;

	private final boolean replacing;

	private SendOptions(Duration delay, @Nullable Instant time, @Nullable String key, boolean replacing) {
		this.delay = delay;
		this.time = time;
		this.key = key;
		this.replacing = replacing;
	}

	/**
	 * Return the options of a durable message that is handled as soon as possible.
	 * @return the options
	 */
	public static SendOptions durable() {
		return DURABLE;
	}

	/**
	 * Return a copy that delays the message, replacing any earlier delay or due time.
	 * @param delay the minimum time between sending and handling the message
	 * @return the options
	 */
	public SendOptions after(Duration delay) {
		Assert.notNull(delay, "'delay' must not be null");
		Assert.isTrue(!delay.isNegative(), "'delay' must not be negative");
		return new SendOptions(delay, null, this.key, this.replacing);
	}

	/**
	 * Return a copy that schedules the message, replacing any earlier delay or due time.
	 * @param time the earliest time at which the message is handled, which may be in the
	 * past
	 * @return the options
	 */
	public SendOptions at(Instant time) {
		Assert.notNull(time, "'time' must not be null");
		return new SendOptions(Duration.ZERO, time, this.key, this.replacing);
	}

	/**
	 * Return a copy with an idempotency key. The message is ignored if the hub already
	 * stores a message with the same key, for any process, or has handled one within
	 * {@code processhub.messages.keep-keys}. The hub logs a warning if that message has
	 * another recipient or type.
	 * @param key the key, of at most {@value #MAX_KEY_LENGTH} characters
	 * @return the options
	 */
	public SendOptions key(String key) {
		Assert.hasText(key, "'key' must not be empty");
		Assert.isTrue(key.length() <= MAX_KEY_LENGTH,
				"'key' must not be longer than " + MAX_KEY_LENGTH + " characters");
		Assert.isTrue(key.indexOf(0) < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(key),
				"'key' must be valid Unicode without U+0000");
		return new SendOptions(this.delay, this.time, key, this.replacing);
	}

	/**
	 * Return a copy whose message replaces the unhandled message with the same
	 * {@linkplain #key(String) key}. The new message is always stored, even if the key
	 * belongs to a message that has been handled. Together with {@link #after}, this
	 * debounces a series of messages. The options must have a key when they are used.
	 * @return the options
	 */
	public SendOptions replacing() {
		return new SendOptions(this.delay, this.time, this.key, true);
	}

	/**
	 * Return whether the message replaces the one with the same key.
	 * @return whether {@link #replacing()} has been called
	 */
	public boolean isReplacing() {
		return this.replacing;
	}

	/**
	 * Return the idempotency key.
	 * @return the key, or {@code null} if there is none
	 */
	public @Nullable String key() {
		return this.key;
	}

	/**
	 * Return the due time of a message with these options.
	 * @param now the time at which the message is sent
	 * @return the due time, at most a hundred years ahead, or {@code null} if the message
	 * is due immediately
	 */
	public @Nullable Instant dueAt(Instant now) {
		Duration left = (this.time != null) ? Duration.between(now, this.time) : this.delay;
		return (left.isNegative() || left.isZero()) ? null
				: now.plus((left.compareTo(MAX_DELAY) < 0) ? left : MAX_DELAY);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof SendOptions that && this.delay.equals(that.delay)
				&& Objects.equals(this.time, that.time) && Objects.equals(this.key, that.key)
				&& this.replacing == that.replacing;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.delay, this.time, this.key, this.replacing);
	}

	@Override
	public String toString() {
		return "SendOptions[after=%s, at=%s, key=%s, replacing=%s]".formatted(this.delay, this.time, this.key,
				this.replacing);
	}

}
