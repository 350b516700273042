/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.bind.Suggestions;
import io.processhub.context.HubConfigurationException;
import io.processhub.context.ManagedHub;
import io.processhub.strategy.StrategyFactory;

/**
 * Looks up a strategy by name. A strategy bean or {@link StrategyFactory} bean of that
 * name takes precedence over the built-in strategy.
 */
public final class StrategyBeans {

	private final ListableBeanFactory beanFactory;

	private final Environment environment;

	private final Map<String, List<HubStrategyContext>> contexts = new HashMap<>();

	public StrategyBeans(ListableBeanFactory beanFactory, Environment environment) {
		this.beanFactory = beanFactory;
		this.environment = environment;
	}

	public <S> S find(String hub, String kind, String name, Class<S> type, Map<String, Supplier<S>> builtIn) {
		StrategyProperties properties = new StrategyProperties(this.beanFactory, this.environment, hub, kind);
		if (isBean(name, type)) {
			rejectIfAnySet(properties, "the bean '%s' takes none".formatted(name),
					"Remove them, or make the bean a StrategyFactory, which binds them.");
			return this.beanFactory.getBean(name, type);
		}
		if (isBean(name, StrategyFactory.class)) {
			return createFromFactory(hub, kind, name, type, properties);
		}
		Supplier<S> supplier = builtIn.get(name);
		if (supplier == null) {
			Collection<String> known = known(type, builtIn.keySet());
			throw new HubConfigurationException(hub,
					"The property '%s' is '%s', but there is no strategy of this name.".formatted(property(hub, kind),
							name),
					Suggestions.didYouMean(name, known)
							+ "Use one of %s, or define a bean of this name.".formatted(Suggestions.list(known)));
		}
		rejectIfAnySet(properties, "'%s' takes none of them".formatted(name),
				"Remove them: the options of '%s' belong beside 'strategy', as in '%s'.".formatted(name,
						properties.prefix().replaceFirst("properties$", "<option>")));
		return supplier.get();
	}

	/**
	 * Return whether the name refers to a custom strategy, that is, to a strategy bean or
	 * a {@link StrategyFactory} bean.
	 */
	public boolean isCustom(String name, Class<?> type) {
		return isBean(name, type) || isBean(name, StrategyFactory.class);
	}

	private boolean isBean(String name, Class<?> type) {
		return this.beanFactory.containsBean(name) && this.beanFactory.isTypeMatch(name, type);
	}

	private <S> S createFromFactory(String hub, String kind, String name, Class<S> type,
			StrategyProperties properties) {
		HubStrategyContext context = new HubStrategyContext(hub, properties);
		Object strategy = this.beanFactory.getBean(name, StrategyFactory.class).create(context);
		if (!type.isInstance(strategy)) {
			Collection<String> known = known(type, Set.of());
			throw new HubConfigurationException(hub,
					"The property '%s' is '%s', but the StrategyFactory of this name does not create a %s."
						.formatted(property(hub, kind), name, type.getSimpleName()),
					known.isEmpty() ? "Use the name of another strategy."
							: "Use one of %s, or the name of a built-in strategy.".formatted(Suggestions.list(known)));
		}
		if (!context.isBound()) {
			rejectIfAnySet(properties, "the StrategyFactory '%s' did not ask for any".formatted(name),
					"Remove them, or bind them to a type with StrategyContext.bind.");
		}
		this.contexts.computeIfAbsent(hub, (id) -> new ArrayList<>()).add(context);
		return type.cast(strategy);
	}

	private static void rejectIfAnySet(StrategyProperties properties, String why, String action) {
		Collection<String> names = properties.names();
		if (!names.isEmpty()) {
			throw new HubConfigurationException("",
					"There are properties for a strategy, %s, but %s.".formatted(Suggestions.list(names), why), action);
		}
	}

	private Set<String> known(Class<?> type, Collection<String> builtIn) {
		Set<String> known = new TreeSet<>(builtIn);
		known.addAll(Arrays
			.asList(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beanFactory, type, true, false)));
		known.addAll(Arrays.asList(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beanFactory,
				ResolvableType.forClassWithGenerics(StrategyFactory.class, type), true, false)));
		return known;
	}

	/**
	 * Attach a newly created hub to the contexts of its custom strategies.
	 */
	public void attach(String hub, ManagedHub managed) {
		this.contexts.getOrDefault(hub, List.of()).forEach((context) -> context.attach(managed));
	}

	private static String property(String hub, String kind) {
		return "processhub.hubs." + hub + "." + kind + ".strategy";
	}

}
