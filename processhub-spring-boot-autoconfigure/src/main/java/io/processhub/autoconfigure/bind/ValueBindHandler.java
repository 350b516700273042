/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collection;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.util.ObjectUtils;

/**
 * Bind handler that reports mistakes which Spring Boot accepts or does not explain:
 * <ul>
 * <li>a decimal number for an integer property, which would be truncated so that 10.000
 * becomes 10</li>
 * <li>a duration without a unit, or with an upper-case M</li>
 * <li>a scalar value where nested properties are expected</li>
 * <li>a Kubernetes service link variable whose name collides with a property</li>
 * </ul>
 * This handler also binds an empty section to its defaults, which Spring Boot does only
 * from 4.1 on, and an empty value to its default, which Spring Boot would report as an
 * unknown property.
 */
public final class ValueBindHandler extends AbstractBindHandler {

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("processhub");

	/**
	 * Matches the value of a Kubernetes service link variable, such as
	 * {@code tcp://10.0.0.1:80}. Kubernetes sets such an environment variable, whose name
	 * ends in {@code _PORT}, for each service.
	 */
	private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://\\S+:\\d+");

	public ValueBindHandler(BindHandler parent) {
		super(parent);
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		ConfigurationProperty property = find(name, context);
		if (property == null) {
			return super.onSuccess(name, target, context, result);
		}
		if (isWhole(result) && hasPoint(property.getValue())) {
			throw InvalidHubPropertyException.of(property,
					"Use a whole number, without a point: 10000 rather than 10.000.");
		}
		if (isDuration(target)) {
			return bindDuration(property, target, context);
		}
		DurationValues.checkElements(property, target, context);
		return super.onSuccess(name, target, context, result);
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		ConfigurationProperty property = find(name, context);
		if (property != null && error instanceof ConversionException && isDuration(target)) {
			return bindDuration(property, target, context);
		}
		try {
			return super.onFailure(name, target, context, error);
		}
		catch (ConversionException ex) {
			if (property != null) {
				if (isEmptySection(property, target, ex)) {
					return super.onSuccess(name, target, context, new Binder().bindOrCreate(name, target, null));
				}
				explain(property, target, ex);
				DurationValues.checkElements(property, target, context);
			}
			throw ex;
		}
	}

	@Override
	public void onFinish(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			@Nullable Object result) throws Exception {
		ConfigurationProperty property = (result == null) ? find(name, context) : null;
		if (property != null && DurationValues.resolve(property, context).toString().isBlank()) {
			markAsBound(property, target, context);
		}
		super.onFinish(name, target, context, result);
	}

	private @Nullable Object bindDuration(ConfigurationProperty property, Bindable<?> target, BindContext context) {
		Duration duration = DurationValues.parse(property, target, context);
		if (duration == null) {
			markAsBound(property, target, context);
			return null;
		}
		return super.onSuccess(property.getName(), target, context, duration);
	}

	/**
	 * Keep a property with an empty value from being reported as unknown.
	 */
	private void markAsBound(ConfigurationProperty property, Bindable<?> target, BindContext context) {
		super.onSuccess(property.getName(), target, context, property.getValue());
	}

	/**
	 * Return the property that has the given name, if that is a name of this library.
	 */
	private static @Nullable ConfigurationProperty find(ConfigurationPropertyName name, BindContext context) {
		if (PREFIX.isAncestorOf(name)) {
			for (ConfigurationPropertySource source : context.getSources()) {
				ConfigurationProperty property = source.getConfigurationProperty(name);
				if (property != null) {
					return property;
				}
			}
		}
		return null;
	}

	private static boolean isDuration(Bindable<?> target) {
		return target.getType().resolve() == Duration.class;
	}

	private static boolean isEmptySection(ConfigurationProperty property, Bindable<?> target,
			ConversionException failure) {
		return failure instanceof ConverterNotFoundException && ObjectUtils.isEmpty(property.getValue())
				&& !PropertyNames.of(target.getType()).isEmpty();
	}

	private static void explain(ConfigurationProperty property, Bindable<?> target, ConversionException failure) {
		if (SERVICE_LINK.matcher(String.valueOf(property.getValue())).matches()) {
			String service = property.getName().getParent().toString().replace('.', '-');
			throw new InvalidHubPropertyException(property.getName().toString(),
					("The property '%s' has the value '%s' of an environment variable that Kubernetes makes for the service "
							+ "'%s'.%s")
						.formatted(property.getName(), property.getValue(), service, PropertyChecks.origin(property)),
					"Set 'enableServiceLinks: false' in the specification of the pod, so that there are no such variables, "
							+ "or give the service another name.",
					failure);
		}
		Collection<String> names = PropertyNames.of(target.getType());
		if (failure instanceof ConverterNotFoundException && !names.isEmpty()) {
			throw InvalidHubPropertyException.of(property,
					"Give it properties rather than a value: %s.".formatted(Suggestions.list(names)));
		}
	}

	private static boolean isWhole(Object value) {
		return value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte
				|| value instanceof BigInteger;
	}

	private static boolean hasPoint(Object value) {
		return value instanceof Double || value instanceof Float || value instanceof BigDecimal;
	}

}
