/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.internal.serialization.impl.compact.SchemaService;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import org.jspecify.annotations.Nullable;

/**
 * A schema service that fails quickly if the Compact schema of a class has not reached
 * all members yet. Hazelcast's own service waits for that, so one unresponsive member
 * would block the calls between all others. This service supports only writing.
 */
final class SharedSchemas implements SchemaService {

	/**
	 * How long to wait for the Compact schema of a class to reach all members, when the
	 * class is serialized for the first time. The wait lets a healthy cluster use the
	 * Compact encoding from the first message. Later calls do not wait.
	 */
	private static final long REPLICATION_TIMEOUT_MILLIS = 100;

	private final Function<Schema, CompletableFuture<?>> replicator;

	private final Map<Long, CompletableFuture<?>> replications = new ConcurrentHashMap<>();

	SharedSchemas(Function<Schema, CompletableFuture<?>> replicator) {
		this.replicator = replicator;
	}

	@Override
	public void put(Schema schema) {
		long id = schema.getSchemaId();
		long timeout = this.replications.containsKey(id) ? 0 : REPLICATION_TIMEOUT_MILLIS;
		CompletableFuture<?> replication = this.replications.compute(id, (key,
				known) -> (known != null && !known.isCompletedExceptionally()) ? known : this.replicator.apply(schema));
		try {
			replication.get(timeout, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new PendingException(ex);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new PendingException(ex);
		}
	}

	@Override
	public void putLocal(Schema schema) {
		put(schema);
	}

	@Override
	public @Nullable Schema get(long schemaId) {
		return null;
	}

	/**
	 * Return whether a value could not be written only because a member lacks a schema.
	 */
	static boolean isPending(@Nullable Throwable failure) {
		return failure != null && (failure instanceof PendingException || isPending(failure.getCause()));
	}

	private static final class PendingException extends HazelcastSerializationException {

		private static final long serialVersionUID = 1L;

		PendingException(Exception cause) {
			super("Not all members know the class yet", cause);
		}

	}

}
