/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.client.ProcessProxy.Mode;
import io.processhub.memory.NameLimit;
import io.processhub.supervisor.definition.ProcessType;

/**
 * The library's implementation of {@link ProcessReference}. Two references are equal if
 * they have the same hub id, {@link ProcessAddress} and options, regardless of how they
 * were obtained.
 *
 * @param target the object that delivers the messages. Its {@code ProcessAddress} also
 * holds the timeout and the spec of this reference
 * @param mode how the clients of this reference treat {@code void} methods; ignored if
 * the reference is durable
 * @param sendOptions the options for durable messages, or {@code null} if the reference
 * is not durable
 * @param idempotencyKey the key of the calls, or {@code null} if they have none
 */
public record DefaultProcessReference(ReferenceTarget target, Mode mode, @Nullable SendOptions sendOptions,
		@Nullable String idempotencyKey) implements ProcessReference {

	public DefaultProcessReference {
		ProcessAddress address = target.address();
		if (idempotencyKey != null) {
			Assert.state(sendOptions == null && mode == Mode.CLIENT, () -> conflict(target,
					"cannot combine withIdempotencyKey() with durable() or oneWay(). " + KeyedTarget.SEND_REMEDY));
		}
		if (address.creation() != null) {
			Assert.state(!address.isSecondaryReplica(),
					() -> conflict(target, "cannot have a spec, because it refers to a replica. Use reference(id)"));
		}
		if (sendOptions != null) {
			Assert.state(address.timeout() == null, () -> conflict(target,
					"cannot be durable and have a timeout, because a durable message has no reply to wait for. Use a separate reference for calls"));
			Assert.state(address.creation() == null,
					() -> conflict(target,
							"cannot be durable and have a spec, because the spec is not stored with the message. "
									+ "Start the process first, or declare its type with @HubProcess(onDemand = ...)"));
			Assert.state(!address.isSecondaryReplica(), () -> conflict(target,
					"cannot be durable, because it refers to a replica and durable messages go to the active instance. Use reference(id)"));
		}
	}

	public DefaultProcessReference(ReferenceTarget target) {
		this(target, Mode.CLIENT, null, null);
	}

	private static String conflict(ReferenceTarget target, String reason) {
		return "The reference to process '%s' of hub '%s' %s".formatted(target.id(), target.hub(), reason);
	}

	@Override
	public String id() {
		return this.target.id();
	}

	@Override
	public String hub() {
		return this.target.hub();
	}

	@Override
	public <R> CompletableFuture<R> call(Object message) {
		return call(this.target, message, null);
	}

	@Override
	public <R> CompletableFuture<R> call(Object message, Class<R> replyType) {
		Assert.notNull(replyType, "'replyType' must not be null");
		return call(this.target, message, replyType);
	}

	@Override
	public <R> CompletableFuture<R> call(Object message, Class<R> replyType, Duration timeout) {
		Assert.notNull(replyType, "'replyType' must not be null");
		Assert.notNull(timeout, "'timeout' must not be null");
		return call(this.target.withAddress(this.target.address().withTimeout(timeout)), message, replyType);
	}

	@SuppressWarnings("unchecked")
	private <R> CompletableFuture<R> call(ReferenceTarget target, Object message, @Nullable Class<R> replyType) {
		Assert.notNull(message, "'message' must not be null");
		if (this.sendOptions != null) {
			throw new UnsupportedOperationException(conflict(target,
					"is durable, and a durable message has no reply. Use send(), or a separate reference for calls"));
		}
		return (CompletableFuture<R>) (CompletableFuture<?>) withKey(target).call(message, replyType);
	}

	private ProcessProxy.Target withKey(ReferenceTarget target) {
		return (this.idempotencyKey != null) ? new KeyedTarget(target, this.idempotencyKey) : target;
	}

	@Override
	public void send(Object message) {
		Assert.notNull(message, "'message' must not be null");
		if (this.sendOptions != null) {
			new DurableTarget(this.target, null, this.sendOptions).send(message);
		}
		else {
			withKey(this.target).send(message);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> result(Class<R> type, Duration timeout) {
		Assert.notNull(type, "'type' must not be null");
		Assert.notNull(timeout, "'timeout' must not be null");
		Assert.isTrue(!timeout.isNegative(), "'timeout' must not be negative");
		ProcessType process = this.target.type();
		Assert.state(process == null || process.isStored(),
				() -> conflict(this.target, "cannot wait for a result, which only a process with durable = STORE has"));
		return (CompletableFuture<R>) (CompletableFuture<?>) this.target.result(type, timeout);
	}

	@Override
	public <T> T as(Class<T> type) {
		return (this.sendOptions != null)
				? ProcessProxy.create(type, new DurableTarget(this.target, type, this.sendOptions), Mode.ONE_WAY)
				: ProcessProxy.create(type, withKey(this.target), this.mode);
	}

	@Override
	public ProcessReference withTimeout(Duration timeout) {
		Assert.notNull(timeout, "'timeout' must not be null");
		Assert.isTrue(!timeout.isNegative() && !timeout.isZero(), "'timeout' must be positive");
		return withAddress(this.target.address().withTimeout(timeout));
	}

	@Override
	public ProcessReference withSpec(ProcessSpec spec) {
		Assert.notNull(spec, "'spec' must not be null");
		Assert.isTrue(id().equals(spec.id()),
				() -> "'spec' must have the id of the reference, '%s', but has '%s'".formatted(id(), spec.id()));
		return withAddress(this.target.address().withCreation(spec));
	}

	private ProcessReference withAddress(ProcessAddress address) {
		return new DefaultProcessReference(this.target.withAddress(address), this.mode, this.sendOptions,
				this.idempotencyKey);
	}

	@Override
	public ProcessReference withIdempotencyKey(String key) {
		NameLimit.check("key", key);
		return new DefaultProcessReference(this.target, this.mode, this.sendOptions, key);
	}

	@Override
	public ProcessReference oneWay() {
		return new DefaultProcessReference(this.target, Mode.ONE_WAY, this.sendOptions, this.idempotencyKey);
	}

	@Override
	public ProcessReference durable(SendOptions options) {
		Assert.notNull(options, "'options' must not be null");
		return new DefaultProcessReference(this.target, this.mode, options, this.idempotencyKey);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof DefaultProcessReference that && hub().equals(that.hub())
				&& this.target.address().equals(that.target.address()) && this.mode == that.mode
				&& Objects.equals(this.sendOptions, that.sendOptions)
				&& Objects.equals(this.idempotencyKey, that.idempotencyKey);
	}

	@Override
	public int hashCode() {
		return Objects.hash(hub(), id(), this.target.address().replica());
	}

	@Override
	public String toString() {
		return "process '" + id() + "' of hub '" + hub() + "'";
	}

}
