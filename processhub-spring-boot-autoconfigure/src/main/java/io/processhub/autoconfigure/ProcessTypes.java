/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.context.HubConfigurationException;
import io.processhub.context.HubProcessScanner;
import io.processhub.context.HubProcesses;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.logging.ErrorText;
import io.processhub.process.StateUpgrade;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.NamedValues;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.value.ValueRefusedException;

/**
 * Validates process types against the configuration of their hub, and attaches the JSON
 * serializers for their state.
 */
final class ProcessTypes {

	private ProcessTypes() {
	}

	/**
	 * Find the process types of all hubs.
	 */
	static Map<String, HubProcesses> scan(ConfiguredHubs configured, StoreProperties store,
			ConfigurableListableBeanFactory beanFactory) {
		// The test kit has a store even if the application has declined one
		boolean stored = store.type() != StoreProperties.Type.NONE && hasStore(beanFactory);
		Durability single = stored ? Durability.STORE : Durability.CLUSTER;
		Map<String, Durability> safest = new LinkedHashMap<>();
		configured.hubs()
			.forEach((id, hub) -> safest.put(id,
					"singularity".equals(hub.redundancy().strategy()) ? single : Durability.PERIODIC));
		return HubProcessScanner.scan(beanFactory, safest, configured.primary());
	}

	/**
	 * Return whether the application has a store, or a database that is meant to be one.
	 */
	static boolean hasStore(ListableBeanFactory beanFactory) {
		return hasBean(beanFactory, StoreDatabase.class)
				|| (hasBean(beanFactory, StoreCodec.class) && hasBean(beanFactory, ProcessStore.class));
	}

	private static boolean hasBean(ListableBeanFactory beanFactory, Class<?> type) {
		return beanFactory.getBeanNamesForType(type, true, false).length > 0;
	}

	static void check(String hub, HubEngineStrategies strategies, Map<String, ProcessType> types, boolean store) {
		List<String> writeThrough = names(types, (type) -> type.states().isWriteThrough());
		if (!writeThrough.isEmpty() && strategies.redundancy() instanceof Replication) {
			String property = "processhub.hubs." + hub + ".redundancy.strategy";
			throw new InvalidHubPropertyException(property,
					("The property '%s' gives each process several instances, but the states of the types %s are saved "
							+ "before replies are sent, which is possible with one instance only.")
						.formatted(property, writeThrough),
					"Use 'singularity', or move these types to another hub with 'hub' in the @HubProcess annotation.",
					null);
		}
		List<String> stored = names(types, (type) -> type.durability() == Durability.STORE);
		if (!stored.isEmpty() && !store) {
			throw new InvalidHubPropertyException("processhub.store.type",
					"The process types %s of hub '%s' are durable = STORE, but there is no store.".formatted(stored,
							hub),
					"Add spring-boot-starter-jdbc with a DataSource, and leave 'processhub.store.type' unset, "
							+ "or define a bean of type ProcessStore." + WorkflowStoreCheck.USE_MEMORY,
					null);
		}
		List<String> onDemand = names(types, (type) -> type.onDemand() != null);
		if (!onDemand.isEmpty() && strategies.distribution().isGuided()) {
			String property = "processhub.hubs." + hub + ".distribution.strategy";
			throw new InvalidHubPropertyException(property,
					("With the value 'guided' of the property '%s', the caller that starts a process chooses its node, but "
							+ "processes of the types %s start on demand.")
						.formatted(property, onDemand),
					"Use another strategy, or remove 'onDemand' from the @HubProcess annotations.", null);
		}
	}

	static List<String> names(Map<String, ProcessType> types, Predicate<ProcessType> condition) {
		return types.values().stream().filter(condition).map(ProcessType::currentName).distinct().sorted().toList();
	}

	/**
	 * Return the process types with a JSON serializer attached to each type that has
	 * state or is stored.
	 * @param codec the codec that converts state to JSON, or {@code null} if there is
	 * none
	 * @param beanFactory the bean factory in which to look for {@link StateUpgrade} beans
	 */
	static Map<String, ProcessType> withSerializers(HubProcesses beans, @Nullable StoreCodec codec,
			ListableBeanFactory beanFactory) {
		Map<String, ProcessType> types = new LinkedHashMap<>(beans.types());
		if (codec != null) {
			types.replaceAll((name, type) -> withSerializer(type, beans, codec, beanFactory));
			types.values().forEach(ProcessTypes::checkJsonTypes);
		}
		types.values()
			.stream()
			.filter((type) -> type.states().access() != null && type.states().json() == null)
			.forEach((type) -> {
				throw new HubConfigurationException("",
						"The state of the process type '%s' is in @ProcessState fields, but nothing turns them into JSON."
							.formatted(type.name()),
						"Add spring-boot-starter-jackson, or let its class implement HandoverAware.");
			});
		return types;
	}

	private static ProcessType withSerializer(ProcessType type, HubProcesses beans, StoreCodec codec,
			ListableBeanFactory beanFactory) {
		Type state = beans.states().get(type.name());
		Class<?> argument = beans.arguments().getOrDefault(type.name(), Object.class);
		if (state != null) {
			return type
				.withJsonSerializer(new JsonStateSerializer(codec, state, argument, upgrade(state, beanFactory)));
		}
		// A stored type without state needs JSON for its argument and its reminders
		return (type.durability() == Durability.STORE)
				? type.withJsonSerializer(new JsonStateSerializer(codec, Object.class, argument)) : type;
	}

	/**
	 * Fail at startup if a part of the state or the argument could not be read back from
	 * JSON. Otherwise the problem would only surface when a process moves.
	 */
	private static void checkJsonTypes(ProcessType type) {
		JsonStateSerializer json = type.states().json();
		if (json == null) {
			return;
		}
		StoreCodec codec = json.codec();
		boolean exactlyStored = type.isStored() && codec.isExact();
		if (exactlyStored) {
			codec.check(json.argumentType());
		}
		if (json.stateType() instanceof NamedValues fields) {
			try {
				codec.check(fields);
			}
			catch (RuntimeException ex) {
				throw new HubConfigurationException("",
						"The @ProcessState fields of the process type '%s' cannot be its state. %s"
							.formatted(type.name(), describe(ex)),
						("Give the field in %s another type, such as a record, or name the classes of an interface "
								+ "with @JsonTypeInfo. If it is not data, leave it out of the state.")
							.formatted(fields.owner().getName()),
						ex);
			}
		}
		else if (exactlyStored) {
			codec.check(json.stateType());
		}
	}

	/**
	 * Describe a failure without the advice that a {@link ValueRefusedException} includes
	 * in its message, because the caller appends its own advice.
	 */
	private static String describe(RuntimeException failure) {
		return (failure instanceof ValueRefusedException refusal) ? "'%s' (%s) is refused because %s."
			.formatted(refusal.getPath(), refusal.getTypeName(), refusal.getReason()) : ErrorText.message(failure);
	}

	/**
	 * Return a delegate to the {@link StateUpgrade} bean for a state type, or
	 * {@code null} if there is no such bean. The bean is resolved on first use, because
	 * it may itself depend on a hub.
	 */
	private static @Nullable StateUpgrade<?> upgrade(Type state, ListableBeanFactory beanFactory) {
		Type upgraded = (state instanceof NamedValues fields) ? fields.owner() : state;
		ResolvableType type = ResolvableType.forClassWithGenerics(StateUpgrade.class, ResolvableType.forType(upgraded));
		if (beanFactory.getBeanNamesForType(type, true, false).length == 0) {
			return (upgraded instanceof Class<?> owner && sharesStateWithSuperclass(owner))
					? upgrade(owner.getSuperclass(), beanFactory) : null;
		}
		ObjectProvider<StateUpgrade<?>> upgrade = beanFactory.getBeanProvider(type);
		return (stored) -> upgrade.getObject().upgrade(stored);
	}

	/**
	 * Return whether a process class has the state fields and the state version of its
	 * superclass, like a subclass that keeps the former name of a type.
	 */
	private static boolean sharesStateWithSuperclass(Class<?> type) {
		HubProcess own = AnnotatedElementUtils.findMergedAnnotation(type, HubProcess.class);
		HubProcess inherited = (own != null)
				? AnnotatedElementUtils.findMergedAnnotation(type.getSuperclass(), HubProcess.class) : null;
		return own != null && inherited != null && own.stateVersion() == inherited.stateVersion()
				&& Stream.of(type.getDeclaredFields())
					.noneMatch((field) -> field.isAnnotationPresent(ProcessState.class));
	}

}
