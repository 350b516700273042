/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

import io.processhub.store.NamedValues;
import io.processhub.store.StoreCodec;
import io.processhub.value.ValueRefusedException;

/**
 * The default codec. A value is {@link Inspection inspected}, written by Jackson, and
 * stored together with the {@link TypeHints type hints} that are needed to restore it.
 * The value is read back and compared during the write only if the inspection has raised
 * a {@link Doubt}, or if a {@link Plan} is used for the first time.
 */
final class ExactCodec implements StoreCodec, KeyModule.KeyCodec {

	/**
	 * Matches an escaped backslash, or the escape sequence of a surrogate.
	 */
	private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u(D[89A-F][0-9A-F]{2}))");

	private final Mappers mappers;

	private final Plans plans;

	private final Map<Type, Root> roots = new ConcurrentHashMap<>();

	private final TruncationReporter truncations = new TruncationReporter();

	ExactCodec(NameableClasses allowed, Supplier<? extends Collection<? extends JacksonModule>> modules) {
		this.mappers = new Mappers(allowed, modules, this);
		this.plans = new Plans(this.mappers);
	}

	@Override
	public byte[] write(@Nullable Object value, Type type) {
		Root root = this.roots.computeIfAbsent(type, this::root);
		try {
			Inspection inspection = inspect(value, root, false);
			try {
				return write(value, root, inspection);
			}
			catch (ValueRefusedException ex) {
				return writeAsReleased(value, root, inspection, ex);
			}
		}
		catch (StackOverflowError ex) {
			throw Doubt.DEPTH.refuse(value, Position.ROOT, null);
		}
	}

	/**
	 * Try to write a value that the current format has refused in the format of the
	 * earlier release {@code 96ec812d}. That format writes enums and map keys with
	 * {@code toString()}, which a custom deserializer of the application may rely on.
	 */
	private byte[] writeAsReleased(@Nullable Object value, Root root, Inspection failed,
			ValueRefusedException refusal) {
		if (!failed.hasDoubts()) {
			throw refusal;
		}
		try {
			return write(value, root, inspect(value, root, true));
		}
		catch (ValueRefusedException ex) {
			throw refusal;
		}
	}

	private byte[] writeTrial(Object value, JavaType type, Inspection inspection) {
		Root root = this.roots.computeIfAbsent(type, this::root);
		return write(value, root, inspect(value, root, inspection));
	}

	private Inspection inspect(@Nullable Object value, Root root, boolean releasedForm) {
		return inspect(value, root, new Inspection(releasedForm, root.warnings(), new IgnoredParts(this::writeTrial)));
	}

	private Inspection inspect(@Nullable Object value, Root root, Inspection inspection) {
		for (RootPart part : root.parts()) {
			inspection.visit(part.slot(), part.of(value), part.position(), part.initial(value));
		}
		return inspection;
	}

	private byte[] write(@Nullable Object value, Root root, Inspection inspection) {
		boolean named = root.type() instanceof NamedValues;
		EnumModule.Output json = new EnumModule.Output();
		JsonMapper mapper = this.mappers.writing(inspection.isReleasedForm());
		boolean unknownEnumNames;
		try (JsonGenerator generator = mapper.createGenerator(json)) {
			if (named) {
				generator.writeStartObject();
			}
			for (RootPart part : root.parts()) {
				part.write(value, generator, inspection);
			}
			unknownEnumNames = named && UnknownValue.writeAll(value, generator, inspection.hints());
		}
		catch (RuntimeException ex) {
			json.checkLimit();
			throw ex;
		}
		TypeHints hints = inspection.hints();
		boolean member = !hints.isEmpty() && (named || root.parts().get(0).slot().plan(value).ignoresUnknownMembers());
		byte[] bytes = new StoredDocument(json.takeBytes(), hints.isEmpty() ? null : hints.toJson(mapper), member,
				json.hasLabels() || (unknownEnumNames && !inspection.isReleasedForm()), named, false)
			.toBytes();
		if (inspection.needsReadBack()) {
			readBack(value, bytes, root, inspection);
		}
		return bytes;
	}

	private void readBack(@Nullable Object value, byte[] bytes, Root root, Inspection inspection) {
		Object read;
		try {
			read = read(bytes, root.type());
		}
		catch (RuntimeException ex) {
			throw inspection.explain(ex, Position.ROOT, root.typeAt(ex).getTypeName(), Doubt.CHANGED);
		}
		ReadBackComparison comparison = new ReadBackComparison(this.plans, inspection);
		for (RootPart part : root.parts()) {
			comparison.compare(part.of(value), part.of(read), part.position(), Doubt.CHANGED);
		}
		inspection.confirmPlans();
	}

	@Override
	public @Nullable Object read(byte[] bytes, Type type) {
		StoredDocument document = StoredDocument.parse(bytes);
		try {
			return read(document, type, (reader) -> reader.createParser(document.json()));
		}
		catch (StreamReadException ex) {
			// Retry with the parser for strings, because the parser for bytes rejects a
			// lone Unicode surrogate in a map key
			String text = new String(document.json(), StandardCharsets.UTF_8);
			if (!text.contains("\\uD")) {
				throw ex;
			}
			String unescaped = unescapeSurrogates(text);
			return read(document, type, (reader) -> reader.createParser(unescaped));
		}
	}

	/**
	 * Replace the escape sequences of surrogates with the characters themselves. From
	 * Jackson 3.1.8 on, the parser for strings accepts a lone surrogate in a map key only
	 * in that form.
	 */
	private static String unescapeSurrogates(String json) {
		return ESCAPE.matcher(json)
			.replaceAll((escape) -> (escape.group(1) != null)
					? Character.toString(Integer.parseInt(escape.group(1), 16)) : "$0");
	}

	private @Nullable Object read(StoredDocument document, Type type, Function<ObjectReader, JsonParser> parsers) {
		byte[] hints = document.hints();
		// Ignore the type hints if a NamedValues document is read as Object. A codec that
		// wraps this one reads it that way to compare the plain JSON
		if (hints == null || (type == Object.class && document.named())) {
			ObjectReader reader = document.firstRelease() ? this.mappers.first().reader()
					: this.mappers.reader(false, document.enumNames());
			return new DocumentReader(document, null, reader, parsers).read(type, this.truncations);
		}
		ObjectReader reader = this.mappers.reader(true, document.enumNames());
		TypeHints.Node tree = TypeHints.parse(hints, this.mappers.current());
		boolean split = type instanceof NamedValues named && named.types().size() > 1;
		try (JsonParser json = parsers.apply(reader)) {
			TokenBuffer tokens = HintedParser.merge(json, split ? tree.withoutHint() : tree);
			return new DocumentReader(document, tree, reader, (unused) -> tokens.asParser(json.objectReadContext()))
				.read(type, this.truncations);
		}
	}

	@Override
	public String writeKey(@Nullable Object key, JavaType type) {
		byte[] bytes = write(key, type);
		return new String(bytes, 0, bytes.length - 1, StandardCharsets.UTF_8);
	}

	@Override
	public @Nullable Object readKey(String document, JavaType type) {
		return read((document + "\n").getBytes(StandardCharsets.UTF_8), type);
	}

	@Override
	public boolean isExact() {
		return true;
	}

	@Override
	public void check(Type type) {
		new StateTypeCheck(this.plans, new Warnings(type)).check(type);
	}

	JsonMapper mapper() {
		return this.mappers.current();
	}

	private Root root(Type type) {
		List<RootPart> parts = new ArrayList<>();
		if (type instanceof NamedValues named) {
			named.types().forEach((name, part) -> parts.add(new RootPart(name, part, this.plans)));
		}
		else {
			parts.add(new RootPart(null, type, this.plans));
		}
		return new Root(type, parts, new Warnings(type));
	}

	private record Root(Type type, List<RootPart> parts, Warnings warnings) {

		/**
		 * Return the declared type of the part that Jackson has failed to read.
		 */
		Type typeAt(RuntimeException failure) {
			if (this.type instanceof NamedValues named && failure instanceof JacksonException jackson
					&& !jackson.getPath().isEmpty()) {
				return named.types().getOrDefault(jackson.getPath().get(0).getPropertyName(), named);
			}
			return this.type;
		}

	}

}
