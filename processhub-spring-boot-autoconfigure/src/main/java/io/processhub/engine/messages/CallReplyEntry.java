/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.SentException;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.store.NewMessage;
import io.processhub.store.Replacement;
import io.processhub.supervisor.KeyedCall;
import io.processhub.supervisor.ReplyEntry;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A {@link ReplyEntry} in the form of a handled message whose key is retained. Every
 * release therefore deletes the entry when it expires or when its process is erased.
 */
final class CallReplyEntry implements ReplyEntry {

	private static final Replacement REPLACEMENT = new Replacement() {

		@Override
		public boolean spares(long id) {
			return false;
		}

		@Override
		public void onDeleted(long id) {
		}

	};

	private final HubContext context;

	private final MessageTable table;

	private final PayloadCodec codec;

	private final Function<String, CompletionStage<Optional<byte[]>>> reader;

	private final String processId;

	private final KeyedCall call;

	private final HandlerMethod method;

	private final String storeKey;

	private @Nullable String fingerprint;

	CallReplyEntry(HubContext context, MessageTable table, PayloadCodec codec,
			Function<String, CompletionStage<Optional<byte[]>>> reader, String processId, KeyedCall call,
			HandlerMethod method) {
		this.context = context;
		this.table = table;
		this.codec = codec;
		this.reader = reader;
		this.processId = processId;
		this.call = call;
		this.method = method;
		this.storeKey = NewMessage.CALL_REPLY_NAME + ":" + Fingerprint.of(List.of(processId, call.key()), codec);
	}

	@Override
	public String storeKey() {
		return this.storeKey;
	}

	@Override
	public CompletionStage<Optional<byte[]>> read() {
		return this.reader.apply(this.storeKey);
	}

	@Override
	public byte[] encodeUnfinished() {
		return write(new Json(fingerprint(), false, null, null, null));
	}

	@Override
	public byte[] encode(@Nullable Object value, @Nullable Throwable error) {
		if (error != null) {
			return write(new Json(fingerprint(), true, null, null, writeFailure(error)));
		}
		if (value == null || ClassUtils.isVoidType(this.method.replyType().toClass())) {
			return write(new Json(fingerprint(), true, null, null, null));
		}
		try {
			WorkflowHeader.Result reply = this.table.serializer().writeReply(value, this.method.replyType());
			return write(new Json(fingerprint(), true, reply.types().get(0), reply.text(), null));
		}
		catch (RuntimeException ex) {
			throw serializationFailure("has a reply that cannot be stored as JSON", ex);
		}
	}

	private byte[] write(Json json) {
		return this.table.policy().codec().write(json, Json.class);
	}

	private String writeFailure(Throwable error) {
		WireWriter writer = new WireWriter(256);
		FailureCode.write(FailureCode.typed(this.context.hubId(), this.processId, error),
				(thrown) -> SentException.of(thrown, this.codec, this.context.node().name()), writer);
		return Base64.getEncoder().encodeToString(writer.toByteArray());
	}

	@Override
	public @Nullable Object decode(byte[] body) {
		Json json = (Json) Objects.requireNonNull(this.table.policy().codec().read(body, Json.class));
		if (!fingerprint().equals(json.fingerprint())) {
			throw new IdempotencyKeyMismatchException(this.context.hubId(), this.processId, describe(
					"is refused, because that key has been used with another method or other arguments. Use a new key for each operation, and repeat a call with equal arguments"));
		}
		if (!json.finished()) {
			throw new MessageHandlerException(this.context.hubId(), this.processId, describe(
					"has committed changes, but its instance ended before the reply. The call is not handled again, so query the process for its state"));
		}
		if (json.failure() != null) {
			throw readFailure(json.failure());
		}
		return (json.type() != null && json.value() != null) ? readValue(json.type(), json.value()) : null;
	}

	private @Nullable Object readValue(String type, String value) {
		Method declaration = this.method.method();
		try {
			return this.table.serializer()
				.readReply(new WorkflowHeader.Result(List.of(type), value, 0), this.method.replyType(),
						(declaration != null) ? declaration.getDeclaringClass().getClassLoader() : null);
		}
		catch (RuntimeException ex) {
			throw serializationFailure("has been handled, but its stored reply cannot be read", ex);
		}
	}

	private ProcessHubException readFailure(String text) {
		WireReader bytes = new WireReader(Base64.getDecoder().decode(text));
		ProcessHubException failure = FailureCode.read(this.context.hubId(), this.processId, bytes);
		Method declaration = this.method.method();
		List<Class<?>> declared = (declaration != null) ? List.of(declaration.getExceptionTypes()) : List.of();
		return (failure instanceof ProcessCallException thrown && bytes.remaining() > 0)
				? FailureCode.withCause(thrown, this.processId, bytes.readBytes(), this.codec.withExceptions(declared))
				: failure;
	}

	@Override
	public NewMessage toChange(byte[] body, boolean replacing) {
		Instant now = this.table.now();
		NewMessage change = new NewMessage(this.processId, this.storeKey, NewMessage.CALL_REPLY_NAME, body, now,
				now.plus(this.table.policy().keepKeys()));
		if (replacing) {
			this.table.store().prepareReplacement(change, REPLACEMENT);
		}
		return change;
	}

	private String fingerprint() {
		if (this.fingerprint == null) {
			try {
				this.fingerprint = Fingerprint.of(this.call.message(), this.codec);
			}
			catch (RuntimeException | StackOverflowError ex) {
				throw serializationFailure("has arguments that cannot be serialized", ex);
			}
		}
		return this.fingerprint;
	}

	private MessageSerializationException serializationFailure(String problem, Throwable cause) {
		return new MessageSerializationException(this.context.hubId(), this.processId,
				describe(problem + ": " + ErrorText.message(cause)), cause);
	}

	private String describe(String problem) {
		return "The call %s with an idempotency key to process '%s' of hub '%s' %s"
			.formatted(MessageNames.of(this.call.message()), this.processId, this.context.hubId(), problem);
	}

	/**
	 * The persistence format of a reply.
	 *
	 * @param fingerprint the {@link Fingerprint} of the call
	 * @param finished whether the handler has returned or thrown
	 * @param type the class of the return value
	 * @param value the return value as JSON
	 * @param failure the exception as {@link FailureCode} writes it, in Base64
	 */
	record Json(String fingerprint, boolean finished, @Nullable String type, @Nullable String value,
			@Nullable String failure) {

	}

}
