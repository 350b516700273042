/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.LimitedOutputStream;
import io.processhub.memory.SizeLimit;

/**
 * Writes and reads an object graph with Java serialization, but only as far as it
 * consists of {@link AllowedClasses}. Every other object, such as a record in a subclass
 * of {@code ArrayList}, is replaced by a placeholder in the stream. The codec writes
 * these <em>embedded</em> objects separately, after the stream.
 */
final class JavaSerialization {

	private JavaSerialization() {
	}

	static Result write(Object value, AllowedClasses allowed) {
		LimitedOutputStream bytes = new LimitedOutputStream(SizeLimit.current(PayloadCodec.MAX_SIZE));
		try (Output output = new Output(bytes, value, allowed)) {
			output.writeObject(value);
			output.flush();
			Result result = new Result(bytes.toByteArray(), output.embedded, output.listed, output.forbidden);
			return output.embedded.stream().anyMatch(JsonTrees::isSerializedForm)
					? withOriginalTrees(result, output, bytes) : result;
		}
		catch (IOException | RuntimeException ex) {
			bytes.checkLimit();
			throw Refusals.failed(value.getClass(), ex);
		}
		catch (StackOverflowError ex) {
			throw Refusals.tooDeep(value.getClass());
		}
	}

	/**
	 * Put the original {@code JsonNode} trees back into the list of embedded objects,
	 * which the codec writes after the stream. Java serialization has replaced each tree
	 * with a serialization proxy, which loses the types of numbers.
	 * <p>
	 * The stream does not expose which tree a proxy stands for. To find out, each
	 * placeholder and each tree is written to the stream a second time. The stream then
	 * writes only a back reference, which is the same for a tree and its placeholder.
	 */
	private static Result withOriginalTrees(Result result, Output output, ByteArrayOutputStream bytes)
			throws IOException {
		List<Object> embedded = new ArrayList<>(result.embedded());
		Map<ByteBuffer, Integer> indexes = new HashMap<>();
		for (int i = 0; i < embedded.size(); i++) {
			indexes.put(writeAgain(output.placeholders.get(i), output, bytes), i);
		}
		for (Object tree : ObjectPaths.findAll(output.root, (part) -> JsonTrees.isNode(part.getClass()))) {
			Integer index = indexes.get(writeAgain(tree, output, bytes));
			if (index != null) {
				embedded.set(index, tree);
			}
		}
		return new Result(result.bytes(), embedded, result.listed(), result.forbidden());
	}

	private static ByteBuffer writeAgain(Object value, Output output, ByteArrayOutputStream bytes) throws IOException {
		bytes.reset();
		output.writeObject(value);
		output.flush();
		return ByteBuffer.wrap(bytes.toByteArray());
	}

	static Object read(byte[] bytes, List<@Nullable Object> embedded, AllowedClasses allowed, KnownClasses classes) {
		try (Input input = new Input(new Source(bytes), embedded, allowed, classes)) {
			return input.readObject();
		}
		catch (IOException | ClassNotFoundException ex) {
			throw (ex.getCause() instanceof UnreadableValueException missing) ? missing
					: new IllegalArgumentException(ex);
		}
	}

	/**
	 * A serialized object.
	 *
	 * @param bytes the stream
	 * @param embedded the objects that the stream has placeholders for
	 * @param listed whether Hazelcast's filter accepts all classes in the stream
	 * @param forbidden a class in the stream that other nodes would reject, if any
	 */
	record Result(byte[] bytes, List<Object> embedded, boolean listed, @Nullable Class<?> forbidden) {

		/**
		 * Return whether Hazelcast can read the stream without this codec.
		 */
		boolean isSelfContained() {
			return this.listed && this.embedded.isEmpty();
		}

	}

	/**
	 * Takes the place of an object that is written after the Java serialization stream
	 * instead of in it. The name of this class is part of the wire format.
	 *
	 * @param index the position of that object among those that follow the stream
	 */
	record Placeholder(int index) implements Serializable {

	}

	private static final class Output extends ObjectOutputStream {

		private final Object root;

		private final AllowedClasses allowed;

		private final List<Object> embedded = new ArrayList<>();

		private final List<Placeholder> placeholders = new ArrayList<>();

		private boolean listed = true;

		private @Nullable Class<?> forbidden;

		Output(OutputStream out, Object root, AllowedClasses allowed) throws IOException {
			super(out);
			this.root = root;
			this.allowed = allowed;
			enableReplaceObject(true);
		}

		@Override
		protected Object replaceObject(Object value) {
			Class<?> type = value.getClass();
			// Keep the root and allowed objects in the stream, and replace all others
			// with placeholders. Always replace a nested JDK proxy, because it may be the
			// client of a process.
			if (value == this.root || (this.allowed.isSerializable(type) && !Proxy.isProxyClass(type))) {
				return value;
			}
			Placeholder placeholder = new Placeholder(this.embedded.size());
			this.embedded.add(value);
			this.placeholders.add(placeholder);
			return placeholder;
		}

		@Override
		protected void writeClassDescriptor(ObjectStreamClass descriptor) throws IOException {
			if (RenamedDescriptors.isRenamed(descriptor.forClass())) {
				RenamedDescriptors.writeFormer(descriptor, this);
			}
			else {
				super.writeClassDescriptor(descriptor);
			}
		}

		@Override
		protected void annotateClass(Class<?> type) {
			if (!this.allowed.isListed(type.getName())) {
				this.listed = false;
				this.forbidden = this.allowed.isAllowed(type) ? this.forbidden : type;
			}
		}

	}

	private static final class Source extends ByteArrayInputStream {

		Source(byte[] bytes) {
			super(bytes);
		}

		int position() {
			return this.pos;
		}

		byte[] bytes() {
			return this.buf;
		}

	}

	private static final class Input extends ObjectInputStream {

		private final Source source;

		private final List<@Nullable Object> embedded;

		private final AllowedClasses allowed;

		private final KnownClasses classes;

		private final List<Class<?>> exceptions = new ArrayList<>();

		Input(Source source, List<@Nullable Object> embedded, AllowedClasses allowed, KnownClasses classes)
				throws IOException {
			super(source);
			this.source = source;
			this.embedded = embedded;
			this.allowed = allowed;
			this.classes = classes;
			enableResolveObject(true);
		}

		@Override
		protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
			int offset = this.source.position();
			ObjectStreamClass received = super.readClassDescriptor();
			Class<?> type;
			try {
				type = resolveClass(received);
			}
			catch (ClassNotFoundException ex) {
				// The stream skips an object of a missing class if its field was removed
				// too
				return received;
			}
			return RenamedDescriptors.isRenamed(type) ? RenamedDescriptors.toCurrent(received,
					RenamedDescriptors.flagsAt(this.source.bytes(), offset), type) : received;
		}

		@Override
		protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
			String name = description.getName();
			Class<?> type;
			try {
				type = name.equals(Placeholder.class.getName()) ? Placeholder.class : this.classes.named(name);
			}
			catch (UnreadableValueException ex) {
				throw new ClassNotFoundException(name, ex);
			}
			// Also accept the superclasses of an allowed exception, which follow it in
			// the stream
			if (!this.allowed.isAllowed(type) && this.exceptions.stream().noneMatch(type::isAssignableFrom)) {
				throw new InvalidClassException("Resolving class " + name + " is not allowed");
			}
			if (Throwable.class.isAssignableFrom(type)) {
				this.exceptions.add(type);
			}
			return type;
		}

		@Override
		protected Class<?> resolveProxyClass(String[] interfaces) throws IOException {
			throw new InvalidClassException("Resolving a proxy class is not allowed");
		}

		@Override
		protected @Nullable Object resolveObject(Object value) {
			return (value instanceof Placeholder placeholder) ? this.embedded.get(placeholder.index()) : value;
		}

	}

}
