/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.directory.Ids;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessLifecycle;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.DurationParser;

/**
 * Finds the {@link HubProcess} bean definitions of an application, validates them and
 * converts them to process types. No bean is instantiated.
 */
public final class HubProcessScanner {

	private final ConfigurableListableBeanFactory beanFactory;

	private final Map<String, Durability> safest;

	private final String primary;

	private final ProjectionBeans projections;

	private final Map<String, Map<String, FoundType>> found = new LinkedHashMap<>();

	private HubProcessScanner(ConfigurableListableBeanFactory beanFactory, Map<String, Durability> safest,
			String primary) {
		this.beanFactory = beanFactory;
		this.safest = safest;
		this.primary = primary;
		this.projections = new ProjectionBeans(beanFactory);
		safest.keySet().forEach((hub) -> this.found.put(hub, new LinkedHashMap<>()));
	}

	/**
	 * Make {@code ProcessContext} injectable into process classes. Any other bean that
	 * asks for it fails with an explanatory message.
	 * @param beanFactory the bean factory that creates the process instances
	 */
	public static void prepare(ConfigurableListableBeanFactory beanFactory) {
		InjectedContext.register(beanFactory);
	}

	/**
	 * Scan the bean definitions for process types.
	 * @param beanFactory the bean factory to scan
	 * @param safest for the id of each hub, the safest level of durability that the hub
	 * supports. That level is {@code PERIODIC} if the hub replicates its processes
	 * @param primary the id of the primary hub, to which the types that name no hub are
	 * assigned
	 * @return the process types by hub id
	 * @throws HubConfigurationException if a bean is not a valid process type
	 */
	public static Map<String, HubProcesses> scan(ConfigurableListableBeanFactory beanFactory,
			Map<String, Durability> safest, String primary) {
		prepare(beanFactory);
		HubProcessScanner scanner = new HubProcessScanner(beanFactory, safest, primary);
		for (String beanName : beanFactory.getBeanDefinitionNames()) {
			scanner.scanBean(beanName);
		}
		scanner.projections.warnOfUnused();
		return scanner.results();
	}

	private void scanBean(String beanName) {
		BeanDefinition definition = this.beanFactory.getMergedBeanDefinition(beanName);
		if (definition.isAbstract()) {
			return;
		}
		HubProcess annotation = this.beanFactory.findAnnotationOnBean(beanName, HubProcess.class, false);
		if (annotation == null) {
			return;
		}
		String hub = hub(beanName, annotation);
		if (!definition.isPrototype()) {
			throw notPrototype(beanName, hub);
		}
		String type = StringUtils.hasText(annotation.value()) ? annotation.value() : beanName;
		HubProcessBeanNames.warnIfNamedByScanOrder(this.beanFactory, beanName, annotation);
		String id = resolve(annotation.id());
		if (id != null && Ids.hasSurroundingWhitespace(id)) {
			throw new HubConfigurationException(hub,
					"The id '%s' of the @HubProcess bean '%s' begins or ends with a blank.".formatted(id, beanName),
					"Remove the blank, because the id would look like another one.");
		}
		HandlerMethods methods = HandlerMethods.of(this.beanFactory, beanName);
		StateFields fields = StateFields.of(methods.userClass(), beanName, hub, annotation.droppedFields());
		ProcessAttributes attributes = new ProcessAttributes(this.beanFactory, beanName, hub, annotation);
		PersistenceAttributes persistence = new PersistenceAttributes(attributes, methods.userClass(), fields != null,
				Objects.requireNonNull(this.safest.get(hub)));
		ProcessType processType = processType(methods, attributes, persistence, type, fields).withName(type,
				TypeRenaming.namesOf(type, definition, methods, annotation));
		Type state = methods.stateType(fields);
		if (persistence.isStateful() && persistence.durability() == Durability.STORE && state == Object.class) {
			throw new HubConfigurationException(hub,
					"The state of the @HubProcess bean '%s' is to be stored, but is of no known class."
						.formatted(beanName),
					"Name its class, as in HandoverAware<Balance>.");
		}
		FoundType foundType = new FoundType(beanName, processType, annotation.argumentType(), state, id);
		FoundType other = this.found.computeIfAbsent(hub, (each) -> new LinkedHashMap<>()).put(type, foundType);
		if (other != null) {
			throw new HubConfigurationException(hub,
					"The beans '%s' and '%s' both define process type '%s' of hub '%s'.".formatted(other.beanName(),
							beanName, type, hub),
					"Give one of them another name with @HubProcess(\"…\"), or another hub.");
		}
	}

	private HubConfigurationException notPrototype(String beanName, String hub) {
		String target = ScopedProxyUtils.getTargetBeanName(beanName);
		if (this.beanFactory.containsBeanDefinition(target)
				&& this.beanFactory.getMergedBeanDefinition(target).isPrototype()) {
			return new HubConfigurationException(hub,
					"The @HubProcess bean '%s' is a scoped proxy, which makes a new instance for each message."
						.formatted(beanName),
					"Remove 'proxyMode' from its @Scope, or 'scopedProxy' from the @ComponentScan that finds it.");
		}
		return new HubConfigurationException(hub,
				"The @HubProcess bean '%s' needs prototype scope, or its processes would share one instance."
					.formatted(beanName),
				"Remove its other scope, or put @Scope(\"prototype\") on its @Bean method.");
	}

	private String hub(String beanName, HubProcess annotation) {
		String hub = resolve(annotation.hub());
		if (hub == null) {
			return this.primary;
		}
		if (!this.safest.keySet().contains(hub)) {
			throw HubConfigurationException.unknownHub(hub, "@HubProcess bean '%s'".formatted(beanName),
					this.safest.keySet());
		}
		return hub;
	}

	private ProcessType processType(HandlerMethods methods, ProcessAttributes attributes,
			PersistenceAttributes persistence, String type, @Nullable StateFields fields) {
		String beanName = methods.beanName();
		String hub = attributes.hub();
		HubProcess annotation = attributes.annotation();
		Durability durability = persistence.durability();
		methods.rejectListeners(hub);
		new ForeignThreadCheck(this.beanFactory, beanName, hub).check(methods.userClass());
		InstanceFields others = new InstanceFields(this.beanFactory, methods);
		if (annotation.durable() != Durability.NONE && !HandoverAware.class.isAssignableFrom(methods.userClass())) {
			others.rejectUnmarked(hub);
		}
		ProxyTargets targets = new ProxyTargets(methods.userClass());
		ProcessType onWorkers = new ProcessType(type, annotation.restart(),
				attributes.duration("shutdownTimeout", annotation.shutdownTimeout()), resolve(annotation.tag()),
				new PrototypeInstanceFactory(this.beanFactory, beanName, targets,
						SendableTypes.ofInstances(durability, annotation.argumentType(), methods.stateType(fields)),
						others.mayReferToState(),
						ProcessLifecycle.class.isAssignableFrom(methods.userClass()) || others.mayInjectContext()),
				methods.handlers(targets, this::parseDuration, hub, type))
			.withErrorPolicy(annotation.onError());
		ProcessType processType = annotation.callerRuns() ? onWorkers.withCallerRuns() : onWorkers;
		if (ClassUtils.isPresent("org.springframework.transaction.TransactionManager", getClass().getClassLoader())) {
			ReactiveTransactionCheck.check(this.beanFactory, methods, hub,
					persistence.isStateful() && durability == Durability.STORE);
		}
		return processType
			.withPersistence(new PersistenceSettings(durability, persistence.stateVersion(), null, fields,
					this.projections.find(methods, attributes, durability), persistence.isAtomic(),
					persistence.journal()))
			.withOnDemand(persistence.onDemand())
			.withReconfigurable(annotation.reconfigurable())
			.withLabels(attributes.labels())
			.withMaxConcurrency(attributes.maxConcurrency());
	}

	private Duration parseDuration(String text) {
		return DurationParser.parse(Objects.requireNonNullElse(resolve(text), text));
	}

	private @Nullable String resolve(String value) {
		return ProcessAttributes.resolve(this.beanFactory, value);
	}

	private Map<String, HubProcesses> results() {
		Map<String, HubProcesses> results = new LinkedHashMap<>();
		Map<String, Map<String, ProcessType>> queues = new HubTaskScanner(this.beanFactory, this.safest.keySet(),
				this.primary, this::parseDuration)
			.scan();
		this.found.forEach((hub, byName) -> results.put(hub, result(hub, byName, queues.getOrDefault(hub, Map.of()))));
		return results;
	}

	private static HubProcesses result(String hub, Map<String, FoundType> byName, Map<String, ProcessType> queues) {
		Map<String, ProcessType> types = new LinkedHashMap<>(queues);
		Map<String, Class<?>> arguments = new LinkedHashMap<>();
		Map<String, Type> states = new LinkedHashMap<>();
		Map<String, String> beanNames = new LinkedHashMap<>();
		List<ProcessSpec> processes = new ArrayList<>();
		Map<String, String> patterns = new HashMap<>();
		byName.forEach((name, found) -> {
			types.put(name, found.type());
			OnDemand onDemand = found.type().onDemand();
			String same = (onDemand != null) ? patterns.put(onDemand.pattern(), found.beanName()) : null;
			if (onDemand != null && same != null) {
				throw new HubConfigurationException(hub,
						"The beans '%s' and '%s' both start the processes '%s' of hub '%s' on demand.".formatted(same,
								found.beanName(), onDemand.pattern(), hub),
						"Change 'onDemand' in one of the two @HubProcess annotations.");
			}
			arguments.put(name, found.argument());
			if (found.state() != Object.class) {
				states.put(name, found.state());
			}
			if (found.id() != null) {
				processes.add(ProcessSpec.of(found.id(), name));
				String other = beanNames.put(found.id(), found.beanName());
				if (other != null) {
					throw new HubConfigurationException(hub,
							"The beans '%s' and '%s' both define the process '%s' of hub '%s'.".formatted(other,
									found.beanName(), found.id(), hub),
							"Change the id in one of the two @HubProcess annotations.");
				}
			}
		});
		OutcomeHandlerCheck.check(hub, types.values());
		HubProcesses declared = new HubProcesses(types, arguments, states, processes);
		new FormerNamesCheck(hub).check(declared);
		return TypeRenaming.withFormerNames(declared);
	}

	private record FoundType(String beanName, ProcessType type, Class<?> argument, Type state, @Nullable String id) {
	}

}
