/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.protocol.SentException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.supervisor.Sampler;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.value.ValueRefusedException;

/**
 * Warns about values that work in a local call but would fail between nodes. The probe
 * serializes and deserializes the first value of each class, and the values of a sample
 * of the calls of each method. A value is always serialized by the thread that owns it: a
 * message by the caller, and a reply by the process before it handles its next message.
 */
final class SerializationProbe {

	private static final Log logger = EscapingLog.of(SerializationProbe.class);

	private final PayloadSerializer payloads;

	private final Function<Throwable, @Nullable SentException> exceptions;

	/**
	 * The samplers by method signature or message class.
	 */
	private final Map<Object, Sampler> samplers = new ConcurrentHashMap<>();

	private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	SerializationProbe(PayloadSerializer payloads, Function<Throwable, @Nullable SentException> exceptions) {
		this.payloads = payloads;
		this.exceptions = exceptions;
	}

	/**
	 * Check that the message of a call can be serialized, if the call is sampled or has
	 * an argument of a class that has not been checked yet.
	 * @return whether the call is sampled, in which case its reply is checked too
	 */
	boolean checkMessage(String processId, Object message) {
		Object key = (message instanceof MethodInvocation) ? message.toString() : message.getClass();
		Sampler sampler = this.samplers.get(key);
		boolean sampled = ((sampler != null) ? sampler : this.samplers.computeIfAbsent(key, (each) -> new Sampler()))
			.next();
		if (message instanceof MethodInvocation invocation) {
			for (Object argument : invocation.arguments()) {
				check(processId, "argument", message, argument, sampled);
			}
		}
		else if (sampled) {
			check(processId, "message", message, message, true);
		}
		return sampled;
	}

	void checkReply(String processId, Object message, @Nullable Object value, boolean sampled) {
		check(processId, "reply", message, value, sampled);
	}

	private void check(String processId, String what, Object message, @Nullable Object value, boolean sampled) {
		if (value == null || value instanceof String || value instanceof Long || value instanceof Integer
				|| !(isNew(value.getClass()) || sampled) || !logger.isWarnEnabled()) {
			return;
		}
		try {
			this.payloads.codec().decode(this.payloads.codec().encode(value));
		}
		catch (RuntimeException | Error ex) {
			ValueRefusedException refusal = ValueRefusedException.find(ex);
			String type = value.getClass().getName();
			if (this.reported.add((refusal != null) ? type + " " + refusal.getTypeName() : type)) {
				logger.warn(("Hub '%s', process '%s': the %s of type %s in a call of %s works on one node, but fails "
						+ "between nodes: %s")
					.formatted(this.payloads.hub(), processId, what, type, MessageNames.of(message),
							ErrorText.message((refusal != null) ? refusal : ex)));
			}
		}
	}

	/**
	 * Check the first exception of each class that a handler throws.
	 */
	void checkException(String processId, Throwable error) {
		Throwable thrown = FailureCode.unwrap(error);
		if (!(thrown instanceof Exception) || thrown instanceof ProcessHubException || !isNew(thrown.getClass())
				|| !logger.isWarnEnabled()) {
			return;
		}
		SentException sent = this.exceptions.apply(thrown);
		if (sent == null || SentException.read(sent.toBytes(), this.payloads.codec(), processId) == null) {
			logger.warn(("Hub '%s', process '%s': the exception %s cannot be sent between nodes, so callers on other "
					+ "nodes get a ProcessCallException instead. Throw an exception of the application whose fields "
					+ "can be sent, or add its package to processhub.cluster.deserialization.allowed-packages")
				.formatted(this.payloads.hub(), processId, thrown.getClass().getName()));
		}
	}

	private boolean isNew(Class<?> type) {
		return !this.seen.contains(type) && this.seen.add(type);
	}

}
