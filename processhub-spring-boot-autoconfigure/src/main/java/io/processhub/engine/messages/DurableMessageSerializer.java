/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.engine.database.StoredClassNames;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.ProcessResult;
import io.processhub.state.ReminderMessage;
import io.processhub.store.StoreCodec;
import io.processhub.supervisor.DurableDelivery.Content;
import io.processhub.supervisor.handler.KotlinValues;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.MessageTypes;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.value.StoredNames;
import io.processhub.value.ValueRefusedException;

/**
 * Serializes durable messages to JSON for the store, and deserializes them. Only classes
 * that the receiving process handles are deserialized.
 */
final class DurableMessageSerializer {

	static final int MAX_SIZE = 1 << 20;

	/**
	 * The JSON of a {@code null} argument. The space distinguishes it from the JSON of an
	 * empty {@code Optional}.
	 */
	private static final String NULL = " null";

	private static final StoredClassNames NAMES = new StoredClassNames(
			Map.of("durable.MessageDocument", MessageDocument.class, "durable.WorkflowHeader", WorkflowHeader.class,
					"durable.WorkflowHeader$Kind", WorkflowHeader.Kind.class, "durable.WorkflowHeader$Expected",
					WorkflowHeader.Expected.class, "durable.WorkflowHeader$Result", WorkflowHeader.Result.class));

	/**
	 * A plain message is written as {@link Json}, but is read as a
	 * {@link MessageDocument}, so it is stored under that name.
	 */
	private static final StoredClassNames PLAIN_NAMES = new StoredClassNames(
			Map.of("durable.MessageDocument", Json.class));

	private final JsonStateSerializer checked;

	private final StoreCodec codec;

	DurableMessageSerializer(StoreCodec codec) {
		this.codec = codec;
		this.checked = new JsonStateSerializer(codec, Object.class, Object.class);
	}

	StoreCodec codec() {
		return this.codec;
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
			MessageDocument document = toDocument(content);
			json = new Json(document.type(), null, List.of(), document.values(), content.context(), content.trace());
		}
		return checkSize(PLAIN_NAMES.write(this.codec, json));
	}

	/**
	 * Serialize the payload of a message that is not a method invocation.
	 */
	MessageDocument toDocument(Content content) {
		Class<?> type = concreteClassOf(content.message());
		return new MessageDocument(StoredNames.of(type), null, List.of(),
				List.of(text(checkSize(this.checked.write(content.message(), type)))), content.context(),
				content.trace(), null);
	}

	byte[] write(MessageDocument document) {
		return NAMES.write(this.codec, document);
	}

	/**
	 * Serialize a reply. A class of the application is written as itself, so that a
	 * method can return any subtype. Generic classes and those of the JDK need the
	 * declared type.
	 */
	WorkflowHeader.Result writeReply(Object reply, ResolvableType declared) {
		Class<?> actual = classOf(reply);
		boolean concrete = actual.getTypeParameters().length == 0
				&& !(reply instanceof Collection<?> || reply instanceof Map<?, ?>)
				&& (!actual.getName().startsWith("java.") || Modifier.isPublic(actual.getModifiers()));
		byte[] json = checkSize(this.checked.write(reply, concrete ? actual : MessageTypes.resolveVariables(declared)));
		return new WorkflowHeader.Result(List.of(StoredNames.of(concrete ? actual : declared.toClass())), text(json),
				0);
	}

	@Nullable Object readReply(WorkflowHeader.Result reply, ResolvableType parameter, @Nullable ClassLoader loader) {
		return read(reply, parameter, loader, "The reply is a %s, but the @OnReply method takes a %s");
	}

	/**
	 * Serialize the result of a process, which has no declared type.
	 */
	ProcessResult writeResult(Object value) {
		WorkflowHeader.Result written = writeReply(value, ResolvableType.forClass(concreteClassOf(value)));
		return new ProcessResult(false, written.types(), written.text());
	}

	@Nullable Object readResult(ProcessResult result, Class<?> type, @Nullable ClassLoader loader) {
		return result.types().isEmpty() ? null : read(new WorkflowHeader.Result(result.types(), result.text(), 0),
				ResolvableType.forClass(type), loader, "It is a %s, not a %s");
	}

	private @Nullable Object read(WorkflowHeader.Result reply, ResolvableType parameter, @Nullable ClassLoader loader,
			String mismatch) {
		String name = reply.types().get(0);
		Class<?> wanted = ClassUtils.resolvePrimitiveIfNecessary(parameter.toClass());
		Class<?> written = Objects.requireNonNullElse(MessageTypes.load(List.of(wanted), name, loader), wanted);
		if (KotlinValues.isErasedTo(written, parameter.toClass())) {
			Object boxed = readReply(reply, ResolvableType.forClass(written), loader);
			return (boxed != null) ? KotlinValues.unbox(boxed) : null;
		}
		Assert.isTrue(wanted.isAssignableFrom(written) || written.isAssignableFrom(wanted),
				() -> mismatch.formatted(name, wanted.getName()));
		boolean subtype = wanted != written && wanted.isAssignableFrom(written)
				&& written.getTypeParameters().length == 0;
		return this.codec.read(reply.text().getBytes(StandardCharsets.UTF_8),
				subtype ? written : MessageTypes.resolveVariables(parameter));
	}

	private static byte[] checkSize(byte[] bytes) {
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

	MessageDocument parse(byte[] body) {
		return NAMES.read(this.codec, body, MessageDocument.class);
	}

	/**
	 * Parse a body that may be damaged.
	 */
	Optional<MessageDocument> tryParse(byte[] body) {
		try {
			return Optional.of(parse(body));
		}
		catch (RuntimeException ex) {
			return Optional.empty();
		}
	}

	/**
	 * Deserialize the payload of a message that is not an outcome.
	 */
	Object message(MessageDocument json, MessageHandlers handlers) {
		String method = json.method();
		if (method == null || json.workflow() != null) {
			return single(json, (json.workflow() != null) ? json.header().type() : json.type(), handlers);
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

	private Object single(MessageDocument json, String className, MessageHandlers handlers) {
		Class<?> primitive = ClassUtils.resolvePrimitiveClassName(className);
		return Objects
			.requireNonNull(
					value(json, 0,
							(primitive != null) ? primitive
									: ReminderMessage.classOf(className, handlers::messageClass)),
					"The message is null");
	}

	@Nullable Object value(MessageDocument json, int index, Type type) {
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

	private static Class<?> concreteClassOf(Object value) {
		Class<?> type = classOf(value);
		Assert.isTrue(type.getTypeParameters().length == 0 && !(value instanceof Collection<?>),
				"its class is generic, so what it contains would lose its type. Put it into a record");
		return type;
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
