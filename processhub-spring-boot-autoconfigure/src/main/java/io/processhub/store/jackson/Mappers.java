/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.BitSet;
import java.util.Collection;
import java.util.Set;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

/**
 * The Jackson mappers of the default codec: for the current format, for the formats of
 * earlier releases, and for documents with type hints. The mappers for the oldest format
 * and for hints are created on first use.
 */
final class Mappers {

	private final UnknownPropertyReporter unknownProperties = new UnknownPropertyReporter();

	private final Supplier<JsonMapper> first = SingletonSupplier
		.of(() -> builder(new LegacyStateIntrospector()).build());

	private final JsonMapper released = builder(new StateIntrospector()).build();

	private final IgnoredPartsModule ignored = new IgnoredPartsModule(this.released);

	private final NameableClasses allowed;

	private final ApplicationModules modules;

	private final KeyModule.KeyCodec keys;

	private final JsonMapper current;

	private final Supplier<JsonMapper> hinted;

	Mappers(NameableClasses allowed, Supplier<? extends Collection<? extends JacksonModule>> modules,
			KeyModule.KeyCodec keys) {
		this.allowed = allowed;
		this.modules = new ApplicationModules(this.released, modules);
		this.keys = keys;
		this.current = currentBuilder().build();
		this.hinted = SingletonSupplier.of(() -> currentBuilder().addModule(new HintModule(this)).build());
	}

	/**
	 * Create a builder with the settings that all mappers share.
	 * @param fallbacks modules that must take effect after the modules on the class path.
	 * Some class path modules, such as Kotlin's, fail if another module has already
	 * customized a type
	 */
	private JsonMapper.Builder builder(AnnotationIntrospector annotations, JacksonModule... fallbacks) {
		// Lift the length limits for numbers, strings and names, because every value that
		// can be written must be readable
		StreamReadConstraints unlimited = StreamReadConstraints.builder()
			.maxNumberLength(Integer.MAX_VALUE)
			.maxStringLength(Integer.MAX_VALUE)
			.maxNameLength(Integer.MAX_VALUE)
			.build();
		return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(unlimited).build())
			.annotationIntrospector(annotations)
			.addModules(fallbacks)
			.findAndAddModules()
			.addModules(new ContainerModule(), new SingletonModule(), new FormerNamesModule())
			.addHandler(this.unknownProperties)
			.changeDefaultVisibility((visibility) -> visibility.withFieldVisibility(Visibility.ANY)
				.withGetterVisibility(Visibility.NONE)
				.withIsGetterVisibility(Visibility.NONE)
				.withSetterVisibility(Visibility.NONE))
			.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE, DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
			.disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
			.addMixIn(BitSet.class, BitSetForm.class);
	}

	private JsonMapper.Builder currentBuilder() {
		return builder(this.ignored.introspector(), new AllocationModule()).filterProvider(this.ignored.filters())
			.addModules(this.ignored, new SurrogateModule(), new KeyModule(this.released, this.keys), new EnumModule(),
					new EmptyBytesModule(), this.modules.forwardingModule())
			.disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING, EnumFeature.READ_ENUMS_USING_TO_STRING);
	}

	/**
	 * Return the mapper that reads JSON from release {@code c2f0cb6} or an older one.
	 */
	JsonMapper first() {
		return this.first.get();
	}

	/**
	 * Return the mapper that writes and reads the "released form": the JSON format of
	 * release {@code 96ec812d}.
	 */
	JsonMapper released() {
		return this.released;
	}

	JsonMapper current() {
		return this.current;
	}

	JsonMapper writing(boolean releasedForm) {
		return releasedForm ? this.released : this.current;
	}

	/**
	 * Return the reader for a stored document.
	 * @param hinted whether the document has type hints
	 * @param enumNames whether enums were written by name rather than with
	 * {@code toString()}
	 */
	ObjectReader reader(boolean hinted, boolean enumNames) {
		ObjectReader reader = (hinted ? this.hinted.get() : this.current).reader();
		return enumNames ? reader : reader.with(EnumFeature.READ_ENUMS_USING_TO_STRING);
	}

	Set<String> ignoredProperties(Class<?> type) {
		return this.ignored.namesOf(type);
	}

	NameableClasses allowed() {
		return this.allowed;
	}

	ApplicationModules modules() {
		return this.modules;
	}

	KeyModule.KeyCodec keys() {
		return this.keys;
	}

	boolean isReadable(Class<?> type) {
		return ApplicationModules.isReadable(this.current, type);
	}

	@Nullable Object readOrNull(String json, JavaType type) {
		try {
			return this.current.readValue(json, type);
		}
		catch (RuntimeException ex) {
			return null;
		}
	}

	/**
	 * Write a small value without hints and read it back.
	 * @return the copy, or {@code null} if either has failed
	 */
	@Nullable Object copy(Object value, JavaType type, boolean releasedForm) {
		try {
			byte[] json = writing(releasedForm).writer().forType(type).writeValueAsBytes(value);
			return reader(false, !releasedForm).forType(type).readValue(json);
		}
		catch (RuntimeException ex) {
			return null;
		}
	}

	/**
	 * A mix-in that serializes a {@link BitSet} as a {@code long[]}, because its fields
	 * are not accessible.
	 */
	private abstract static class BitSetForm {

		@JsonValue
		abstract long[] toLongArray();

		@JsonCreator
		static BitSet valueOf(long[] bits) {
			return BitSet.valueOf(bits);
		}

	}

}
