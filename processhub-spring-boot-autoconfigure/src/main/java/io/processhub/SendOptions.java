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
 * How a durable message is sent: one that stays in the database of the process store
 * until it has been handled. Immutable.
 *
 * @since 0.1.0
 */
public final class SendOptions {

	/**
	 * The most characters that a key may have.
	 */
	public static final int MAX_KEY_LENGTH = 255;

	private static final Duration MAX_DELAY = Duration.ofDays(36_500);

	private static final SendOptions DURABLE = new SendOptions(Duration.ZERO, null, null);

	private final Duration delay;

	private final @Nullable Instant time;

	private final @Nullable String key;

	private SendOptions(Duration delay, @Nullable Instant time, @Nullable String key) {
		this.delay = delay;
		this.time = time;
		this.key = key;
	}

	/**
	 * Return the options of a durable message that is handled as soon as possible.
	 * @return the options
	 */
	public static SendOptions durable() {
		return DURABLE;
	}

	/**
	 * Return options with a delay, in place of any other delay or time.
	 * @param delay how long after it was sent the message is handled at the earliest
	 * @return the options
	 */
	public SendOptions after(Duration delay) {
		Assert.notNull(delay, "'delay' must not be null");
		Assert.isTrue(!delay.isNegative(), "'delay' must not be negative");
		return new SendOptions(delay, null, this.key);
	}

	/**
	 * Return options with a time, in place of any other time or delay.
	 * @param time when the message is handled at the earliest, which may be in the past
	 * @return the options
	 */
	public SendOptions at(Instant time) {
		Assert.notNull(time, "'time' must not be null");
		return new SendOptions(Duration.ZERO, time, this.key);
	}

	/**
	 * Return options with an idempotency key. A message is ignored if the hub has one
	 * with the same key, for whichever process, or has handled one within
	 * {@code processhub.messages.keep-keys}.
	 * @param key the key, of at most {@value #MAX_KEY_LENGTH} characters
	 * @return the options
	 */
	public SendOptions key(String key) {
		Assert.hasText(key, "'key' must not be empty");
		Assert.isTrue(key.length() <= MAX_KEY_LENGTH,
				"'key' must not be longer than " + MAX_KEY_LENGTH + " characters");
		Assert.isTrue(key.indexOf(0) < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(key),
				"'key' must be valid Unicode without U+0000");
		return new SendOptions(this.delay, this.time, key);
	}

	/**
	 * Return the idempotency key.
	 * @return the key, or {@code null} if there is none
	 */
	public @Nullable String key() {
		return this.key;
	}

	/**
	 * Return when a message is due.
	 * @param now when it is sent
	 * @return a time within the next hundred years, or {@code null} if it is due at once
	 */
	public @Nullable Instant dueAt(Instant now) {
		Duration left = (this.time != null) ? Duration.between(now, this.time) : this.delay;
		return (left.isNegative() || left.isZero()) ? null
				: now.plus((left.compareTo(MAX_DELAY) < 0) ? left : MAX_DELAY);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof SendOptions that && this.delay.equals(that.delay)
				&& Objects.equals(this.time, that.time) && Objects.equals(this.key, that.key);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.delay, this.time, this.key);
	}

	@Override
	public String toString() {
		return "SendOptions[after=%s, at=%s, key=%s]".formatted(this.delay, this.time, this.key);
	}

}
