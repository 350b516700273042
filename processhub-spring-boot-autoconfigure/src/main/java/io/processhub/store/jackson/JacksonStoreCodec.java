/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.store.StoreCodec;
import io.processhub.value.ValueRefusedException;

/**
 * Writes and reads values with Jackson.
 * <p>
 * Unless it is created with a mapper of the application, the codec is
 * {@linkplain #isExact() exact}: a value is read back with its class, content and
 * ordering, or is refused with a {@link ValueRefusedException} when it is written.
 *
 * @since 0.1.0
 */
public final class JacksonStoreCodec implements StoreCodec {

	private final StoreCodec delegate;

	/**
	 * Create a codec that serializes the fields of a class and uses all Jackson modules
	 * on the class path. The JSON settings of the application are not applied, because
	 * changing them could make stored values unreadable. Annotations that hide or
	 * reformat parts of a value, such as {@code @JsonIgnore} and {@code @JsonFormat}, are
	 * not applied either.
	 * <p>
	 * A value whose class is not the declared type must be in the package of that type,
	 * or be one of its permitted subclasses.
	 */
	public JacksonStoreCodec() {
		this(List.of(), null, List::of);
	}

	/**
	 * Create a codec like {@link #JacksonStoreCodec()} that knows the classes and the
	 * modules of an application.
	 * @param allowedPackages the packages, with their subpackages, whose classes may
	 * stand in for any declared supertype
	 * @param classLoader loads these classes, or {@code null} for the default one
	 * @param modules supplies the modules for classes that cannot be created without
	 * them; called when such a class is first written or read
	 */
	public JacksonStoreCodec(Collection<String> allowedPackages, @Nullable ClassLoader classLoader,
			Supplier<? extends Collection<? extends JacksonModule>> modules) {
		this.delegate = new ExactCodec(new NameableClasses(allowedPackages, classLoader), modules);
	}

	/**
	 * Create a codec that uses the given mapper. Unknown properties are always ignored,
	 * regardless of the mapper's configuration.
	 * @param mapper reads and writes the values. Its settings must not change once values
	 * have been stored
	 */
	public JacksonStoreCodec(JsonMapper mapper) {
		this.delegate = new MapperCodec(mapper);
	}

	@Override
	public byte[] write(Object value, Type type) {
		return this.delegate.write(value, type);
	}

	@Override
	public @Nullable Object read(byte[] json, Type type) {
		return this.delegate.read(json, type);
	}

	@Override
	public void check(Type type) {
		this.delegate.check(type);
	}

	@Override
	public boolean isExact() {
		return this.delegate.isExact();
	}

	JsonMapper mapper() {
		return (this.delegate instanceof ExactCodec exact) ? exact.mapper() : ((MapperCodec) this.delegate).mapper();
	}

}
