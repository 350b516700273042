/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.GenericTypeResolver;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.state.JsonStateSerializer;
import io.processhub.state.ReminderMessage;
import io.processhub.store.StoreCodec;
import io.processhub.supervisor.DurableDelivery.Content;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.value.ValueRefusedException;

/**
 * Serializes durable messages to JSON for the store, and deserializes them. Only classes
 * that the receiving process handles are deserialized.
 */
final class DurableMessageSerializer {

	private static final int MAX_SIZE = 1 << 20;

	/**
	 * The JSON of a {@code null} argument. The space distinguishes it from the JSON of an
	 * empty {@code Optional}.
	 */
	private static final String NULL = " null";

	private final JsonStateSerializer checked;

	private final StoreCodec codec;

	DurableMessageSerializer(StoreCodec codec) {
		this.codec = codec;
		this.checked = new JsonStateSerializer(codec, Object.class, Object.class);
	}

	/**
	 * Serialize a message, and verify that it can be read back.
	 * @param through the interface, if the message is an invocation of one of its methods
	 */
	byte[] write(Content content, @Nullable Class<?> through) {
		Json json;
		if (through != null && content.message() instanceof MethodInvocation call) {
			List<Type> types = parameterTypes(call, through);
			List<String> values = IntStream.range(0, types.size())
				.mapToObj((i) -> writeArgument(call.arguments()[i], types.get(i)))
				.toList();
			json = new Json(call.interfaceName(), call.method(), List.of(call.parameterTypes()), values,
					content.context(), content.trace());
		}
		else {
			Class<?> type = classOf(content.message());
			Assert.isTrue(type.getTypeParameters().length == 0 && !(content.message() instanceof Collection<?>),
					"its class is generic, so what it contains would lose its type. Put it into a record");
			json = new Json(type.getName(), null, List.of(), List.of(text(this.checked.write(content.message(), type))),
					content.context(), content.trace());
		}
		byte[] bytes = this.codec.write(json, Json.class);
		Assert.isTrue(bytes.length <= MAX_SIZE,
				() -> "it has %,d bytes, and the limit is %,d".formatted(bytes.length, MAX_SIZE));
		return bytes;
	}

	private String writeArgument(@Nullable Object value, Type type) {
		if (value == null) {
			return NULL;
		}
		byte[] json;
		try {
			json = this.checked.write(value, type);
		}
		catch (ValueRefusedException ex) {
			throw new IllegalArgumentException(
					"it has a parameter of the type %s. %s".formatted(type.getTypeName(), ex.getMessage()), ex);
		}
		Assert.isTrue(
				this.codec.isExact() || value instanceof Iterable<?> || value instanceof Map<?, ?>
						|| classOf(value).isInstance(this.codec.read(json, type)),
				() -> "its %s would not be read as one from a parameter of the type %s"
					.formatted(value.getClass().getName(), type.getTypeName()));
		return text(json);
	}

	Content read(byte[] body, MessageHandlers handlers) {
		Json json = (Json) Objects.requireNonNull(this.codec.read(body, Json.class));
		return new Content(message(json, handlers), json.context(), json.trace());
	}

	private Object message(Json json, MessageHandlers handlers) {
		String method = json.method();
		if (method == null) {
			return single(json, json.type(), handlers);
		}
		Class<?> through = handlers.implemented(json.type());
		if (through == null) {
			Assert.isTrue(json.parameters().size() == 1, () -> "The process does not implement " + json.type());
			return single(json, json.parameters().get(0), handlers);
		}
		@Nullable Object[] arguments = new Object[json.values().size()];
		MethodInvocation call = new MethodInvocation(json.type(), method, json.parameters().toArray(String[]::new),
				arguments);
		List<Type> types = parameterTypes(call, through);
		for (int i = 0; i < arguments.length; i++) {
			arguments[i] = value(json, i, types.get(i));
		}
		return call;
	}

	private Object single(Json json, String className, MessageHandlers handlers) {
		Class<?> primitive = ClassUtils.resolvePrimitiveClassName(className);
		return Objects
			.requireNonNull(
					value(json, 0,
							(primitive != null) ? primitive
									: ReminderMessage.classOf(className, handlers::messageClass)),
					"The message is null");
	}

	private @Nullable Object value(Json json, int index, Type type) {
		String value = json.values().get(index);
		return value.equals(NULL) ? null : this.codec.read(value.getBytes(StandardCharsets.UTF_8), type);
	}

	private static List<Type> parameterTypes(MethodInvocation call, Class<?> through) {
		Method method = call.methodOf(through);
		Assert.isTrue(method != null, () -> "There is no method " + call);
		return Stream.of(method.getGenericParameterTypes())
			.limit(call.parameterTypes().length)
			.map((type) -> GenericTypeResolver.resolveType(type, through))
			.toList();
	}

	private static Class<?> classOf(Object value) {
		return (value instanceof Enum<?> constant) ? constant.getDeclaringClass() : value.getClass();
	}

	private static String text(byte[] json) {
		return new String(json, StandardCharsets.UTF_8);
	}

	/**
	 * The persistence format of a message.
	 *
	 * @param type the class of the message, or the interface of an invocation
	 * @param method the invoked method, or {@code null} if the message is not an
	 * invocation
	 * @param parameters the parameter classes of the method
	 * @param values the message or the arguments, each as JSON
	 * @param context the named values that are propagated from the sender's thread
	 * @param trace the trace context to propagate
	 */
	record Json(String type, @Nullable String method, List<String> parameters, List<String> values,
			Map<String, String> context, Map<String, String> trace) {
	}

}
