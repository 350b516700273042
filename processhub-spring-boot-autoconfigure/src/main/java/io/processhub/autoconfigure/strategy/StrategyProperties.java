/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.util.Collection;
import java.util.Map;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.bind.TypedBinder;
import io.processhub.autoconfigure.bind.UnknownPropertyWarnings;

/**
 * Binds the options of a custom strategy, which are configured under
 * {@code processhub.hubs.<hub>.<kind>.properties}.
 */
final class StrategyProperties {

	private final TypedBinder typedBinder;

	private final Environment environment;

	private final Binder binder;

	private final String prefix;

	private final ConfigurationPropertyName name;

	StrategyProperties(ListableBeanFactory beanFactory, Environment environment, String hub, String kind) {
		this.typedBinder = new TypedBinder(beanFactory);
		this.environment = environment;
		this.binder = Binder.get(environment);
		this.prefix = "processhub.hubs." + hub + "." + kind + ".properties";
		this.name = TypedBinder.name(environment, hub).append(kind).append("properties");
	}

	String prefix() {
		return this.prefix;
	}

	/**
	 * Return the fully qualified names of the properties that are set.
	 */
	Collection<String> names() {
		return this.binder.bind(this.name, Bindable.mapOf(String.class, String.class))
			.orElse(Map.of())
			.keySet()
			.stream()
			.map((key) -> this.prefix + "." + key)
			.toList();
	}

	<P> P bind(Class<P> type) {
		BindHandler handler = this.typedBinder.handler(type, new IgnoreTopLevelConverterNotFoundBindHandler());
		P bound = this.binder.bindOrCreate(this.name, Bindable.of(type), handler);
		UnknownPropertyWarnings.warn(this.environment, this.name, type);
		return bound;
	}

}
