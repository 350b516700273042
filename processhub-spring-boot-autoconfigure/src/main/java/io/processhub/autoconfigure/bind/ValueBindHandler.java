/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.math.BigDecimal;
import java.math.BigInteger;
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
 * <li>a scalar value where nested properties are expected</li>
 * <li>a Kubernetes service link variable whose name collides with a property</li>
 * </ul>
 * This handler also binds an empty section to its defaults, which Spring Boot does only
 * from 4.1 on.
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
		ConfigurationProperty property = context.getConfigurationProperty();
		if (isWhole(result) && property != null && hasPoint(property.getValue()) && PREFIX.isAncestorOf(name)
				&& property.getName().equals(name)) {
			throw invalid(property, "Use a whole number, without a point: 10000 rather than 10.000.");
		}
		return super.onSuccess(name, target, context, result);
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		try {
			return super.onFailure(name, target, context, error);
		}
		catch (ConversionException ex) {
			if (PREFIX.isAncestorOf(name)) {
				for (ConfigurationPropertySource source : context.getSources()) {
					ConfigurationProperty property = source.getConfigurationProperty(name);
					if (property != null) {
						if (isEmptySection(property, target, ex)) {
							return super.onSuccess(name, target, context,
									new Binder().bindOrCreate(name, target, null));
						}
						explain(property, target, ex);
						break;
					}
				}
			}
			throw ex;
		}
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
			throw invalid(property, "Give it properties rather than a value: %s.".formatted(Suggestions.list(names)));
		}
	}

	private static InvalidHubPropertyException invalid(ConfigurationProperty property, String action) {
		return new InvalidHubPropertyException(property.getName().toString(),
				"The value '%s' of the property '%s' is not valid.%s".formatted(property.getValue(), property.getName(),
						PropertyChecks.origin(property)),
				action, null);
	}

	private static boolean isWhole(Object value) {
		return value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte
				|| value instanceof BigInteger;
	}

	private static boolean hasPoint(Object value) {
		return value instanceof Double || value instanceof Float || value instanceof BigDecimal;
	}

}
