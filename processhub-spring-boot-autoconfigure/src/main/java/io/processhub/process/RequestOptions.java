/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.memory.NameLimit;

/**
 * Options for a {@linkplain ProcessContext#request(String, Object, RequestOptions)
 * request} that can be cancelled. Such a request is also cancelled when its requester is
 * deleted. Immutable.
 *
 * @since 0.1.0
 */
public final class RequestOptions {

	private final String name;

	private final @Nullable Duration timeout;

	private final boolean cancelOnTimeout;

	private final boolean untilComplete;

	private RequestOptions(String name, @Nullable Duration timeout, boolean cancelOnTimeout, boolean untilComplete) {
		this.name = name;
		this.timeout = timeout;
		this.cancelOnTimeout = cancelOnTimeout;
		this.untilComplete = untilComplete;
	}

	/**
	 * Return the options of a request with a name. Requests of one process that share a
	 * name are cancelled together.
	 * @param name the name to pass to {@link ProcessContext#cancelRequest}, with at most
	 * 4,096 characters
	 * @return the options
	 */
	public static RequestOptions named(String name) {
		NameLimit.check("name", name);
		Assert.isTrue(name.indexOf(0) < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(name),
				"'name' must not contain a NUL character or an unpaired surrogate");
		return new RequestOptions(name, null, false, false);
	}

	/**
	 * Return a copy with a {@linkplain ProcessContext#request(String, Object, Duration)
	 * timeout}.
	 * @param timeout how long to wait for the reply
	 * @return the options
	 */
	public RequestOptions timeout(Duration timeout) {
		Assert.notNull(timeout, "'timeout' must not be null");
		Assert.isTrue(timeout.compareTo(Duration.ZERO) > 0, "'timeout' must be positive");
		return new RequestOptions(this.name, timeout, this.cancelOnTimeout, this.untilComplete);
	}

	/**
	 * Return a copy whose timeout cancels the request, so that neither a further attempt
	 * nor a late reply follows. The options must have a timeout when they are used.
	 * @return the options
	 */
	public RequestOptions cancelOnTimeout() {
		return new RequestOptions(this.name, this.timeout, true, this.untilComplete);
	}

	/**
	 * Return a copy whose reply is the result with which the receiving process completes,
	 * instead of the return value of its handler. Not applicable to tasks.
	 * @return the options
	 */
	public RequestOptions untilComplete() {
		return new RequestOptions(this.name, this.timeout, this.cancelOnTimeout, true);
	}

	/**
	 * Return the name of the request.
	 * @return the name
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Return how long to wait for the reply.
	 * @return the timeout, or {@code null} if there is none
	 */
	public @Nullable Duration timeout() {
		return this.timeout;
	}

	/**
	 * Return whether the timeout cancels the request.
	 * @return whether {@link #cancelOnTimeout()} has been called
	 */
	public boolean isCancelOnTimeout() {
		return this.cancelOnTimeout;
	}

	/**
	 * Return whether the reply is the result of the receiving process.
	 * @return whether {@link #untilComplete()} has been called
	 */
	public boolean isUntilComplete() {
		return this.untilComplete;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof RequestOptions that && this.name.equals(that.name)
				&& Objects.equals(this.timeout, that.timeout) && this.cancelOnTimeout == that.cancelOnTimeout
				&& this.untilComplete == that.untilComplete;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.name, this.timeout, this.cancelOnTimeout, this.untilComplete);
	}

	@Override
	public String toString() {
		return "RequestOptions[name=%s, timeout=%s, cancelOnTimeout=%s, untilComplete=%s]".formatted(this.name,
				this.timeout, this.cancelOnTimeout, this.untilComplete);
	}

}
