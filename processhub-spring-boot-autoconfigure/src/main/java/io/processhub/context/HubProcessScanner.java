/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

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
import io.processhub.directory.Labels;
import io.processhub.process.HubRunnable;
import io.processhub.state.JournalSettings;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Durations;

/**
 * Finds the {@link HubProcess} bean definitions of an application, validates them and
 * converts them to process types. No bean is instantiated.
 */
public final class HubProcessScanner {

	private final ConfigurableListableBeanFactory beanFactory;

	private final Set<String> hubIds;

	private final String primary;

	private final ProjectionBeans projections;

	private final Function<String, Duration> durationParser;

	private final Map<String, Map<String, FoundType>> found = new LinkedHashMap<>();

	private HubProcessScanner(ConfigurableListableBeanFactory beanFactory, Set<String> hubIds, String primary,
			Function<String, Duration> durationParser) {
		this.beanFactory = beanFactory;
		this.hubIds = hubIds;
		this.primary = primary;
		this.projections = new ProjectionBeans(beanFactory);
		this.durationParser = durationParser;
		hubIds.forEach((hub) -> this.found.put(hub, new LinkedHashMap<>()));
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
	 * @param hubIds the ids of all hubs
	 * @param primary the id of the primary hub, to which the types that name no hub are
	 * assigned
	 * @param durationParser the parser for duration attributes, which throws an
	 * {@link IllegalArgumentException} for an invalid value
	 * @return the process types by hub id
	 * @throws HubConfigurationException if a bean is not a valid process type
	 */
	public static Map<String, HubProcesses> scan(ConfigurableListableBeanFactory beanFactory, Set<String> hubIds,
			String primary, Function<String, Duration> durationParser) {
		prepare(beanFactory);
		HubProcessScanner scanner = new HubProcessScanner(beanFactory, hubIds, primary, durationParser);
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
		FoundType foundType = new FoundType(beanName,
				processType(methods, annotation, hub, type, fields).withName(type,
						TypeRenaming.namesOf(type, definition, methods, annotation)),
				annotation.argumentType(), methods.stateType(fields), id);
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
		if (!this.hubIds.contains(hub)) {
			throw HubConfigurationException.unknownHub(hub, "@HubProcess bean '%s'".formatted(beanName), this.hubIds);
		}
		return hub;
	}

	private ProcessType processType(HandlerMethods methods, HubProcess annotation, String hub, String type,
			@Nullable StateFields fields) {
		String beanName = methods.beanName();
		methods.rejectListeners(hub);
		new ForeignThreadCheck(this.beanFactory, beanName, hub).check(methods.userClass());
		InstanceFields others = new InstanceFields(this.beanFactory, methods);
		ProxyTargets targets = new ProxyTargets(methods.userClass());
		ProcessType onWorkers = new ProcessType(type, annotation.restart(),
				duration(beanName, "shutdownTimeout", annotation.shutdownTimeout(), hub), resolve(annotation.tag()),
				new PrototypeInstanceFactory(this.beanFactory, beanName, targets,
						SendableTypes.ofInstances(annotation, methods.stateType(fields)), others.mayReferToState()),
				methods.handlers(targets, this::parseDuration, hub, type))
			.withErrorPolicy(annotation.onError());
		ProcessType processType = annotation.callerRuns() ? onWorkers.withCallerRuns() : onWorkers;
		Durability durability = methods.durability(hub, annotation.durable(), fields);
		if (ClassUtils.isPresent("org.springframework.transaction.TransactionManager", getClass().getClassLoader())) {
			ReactiveTransactionCheck.check(this.beanFactory, methods, hub, durability == Durability.STORE);
		}
		return processType
			.withPersistence(new PersistenceSettings(durability, stateVersion(beanName, annotation, hub), null, fields,
					this.projections.find(methods, annotation, hub), isAtomic(methods, annotation, hub),
					journal(methods, annotation, hub, durability)))
			.withOnDemand(onDemand(methods, annotation, hub, durability, fields))
			.withReconfigurable(annotation.reconfigurable())
			.withLabels(labels(beanName, annotation, hub))
			.withMaxConcurrency(maxConcurrency(beanName, annotation, hub));
	}

	private static boolean isAtomic(HandlerMethods methods, HubProcess annotation, String hub) {
		if (annotation.atomic() && HubRunnable.class.isAssignableFrom(methods.userClass())) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' cannot be atomic, because a rollback would also undo the changes of its background loop."
						.formatted(methods.beanName()),
					"Remove 'atomic', or move the handlers and their state to a process that is not a HubRunnable.");
		}
		return annotation.atomic();
	}

	private @Nullable JournalSettings journal(HandlerMethods methods, HubProcess annotation, String hub,
			Durability durability) {
		String subject = "The @HubProcess bean '%s' ".formatted(methods.beanName());
		if (annotation.journalContents() && annotation.journal().isEmpty()) {
			throw new HubConfigurationException(hub, subject + "has 'journalContents', but no journal.",
					"Add a retention such as journal = \"30d\", or remove 'journalContents'.");
		}
		Duration retention = duration(methods.beanName(), "journal", annotation.journal(), hub);
		if (retention == null) {
			return null;
		}
		if (durability != Durability.STORE || HubRunnable.class.isAssignableFrom(methods.userClass())) {
			throw new HubConfigurationException(hub, subject
					+ "cannot keep a journal, because its handlers do not commit their changes to the database.",
					"Use durable = STORE on a process that is not a HubRunnable, or remove 'journal'.");
		}
		if (retention.toMinutes() < 1 || retention.toDays() > 36_500) {
			throw new HubConfigurationException(hub, subject + "would keep its journal for " + retention + ".",
					"Set 'journal' to a duration from 1m to 36500d, with its unit.");
		}
		return new JournalSettings(retention, annotation.journalContents());
	}

	private int maxConcurrency(String beanName, HubProcess annotation, String hub) {
		String text = resolve(annotation.maxConcurrency());
		if (text != null && !text.strip().matches("0*[1-9]\\d{0,8}")) {
			throw new HubConfigurationException(hub,
					"The maxConcurrency '%s' of the @HubProcess bean '%s' is not valid.".formatted(text, beanName),
					"Use a whole number of 1 or more, or remove the attribute for no limit.");
		}
		return (text != null) ? Integer.parseInt(text.strip()) : 0;
	}

	private List<String> labels(String beanName, HubProcess annotation, String hub) {
		List<String> labels = Arrays.stream(annotation.labels()).map(this::resolve).filter(Objects::nonNull).toList();
		for (String label : labels) {
			if (!Labels.isValid(label)) {
				throw new HubConfigurationException(hub,
						"The label '%s' of the @HubProcess bean '%s' is not valid.".formatted(label, beanName),
						Labels.SYNTAX_HINT + ".");
			}
		}
		return labels;
	}

	private @Nullable OnDemand onDemand(HandlerMethods methods, HubProcess annotation, String hub,
			Durability durability, @Nullable StateFields fields) {
		String pattern = resolve(annotation.onDemand());
		Duration idle = duration(methods.beanName(), "idle", annotation.idle(), hub);
		Duration expiry = duration(methods.beanName(), "expireAfter", annotation.expireAfter(), hub);
		if (expiry != null && (idle == null || durability != Durability.STORE || expiry.toSeconds() < 1)) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' cannot expire after '%s'.".formatted(methods.beanName(),
							annotation.expireAfter()),
					"Only passivated processes expire, so set 'onDemand', 'idle' and durable = STORE. Use a duration of a second or more with a unit, such as 90d.");
		}
		if (idle == null) {
			return (pattern != null) ? new OnDemand(pattern, null) : null;
		}
		if (pattern == null) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' sets 'idle' without 'onDemand', so no message would reactivate its processes."
						.formatted(methods.beanName()),
					"Set 'onDemand' to the ids of these processes, such as \"room-*\", or remove 'idle'.");
		}
		if (idle.toSeconds() < 1) {
			throw new HubConfigurationException(hub, "The idle time '%s' of the @HubProcess bean '%s' is too short."
				.formatted(annotation.idle(), methods.beanName()), "Use a second or more.");
		}
		methods.checkPassivation(hub, durability, fields);
		return new OnDemand(pattern, idle, (expiry != null) ? Durations.bounded(expiry) : null);
	}

	private static int stateVersion(String beanName, HubProcess annotation, String hub) {
		if (annotation.stateVersion() < 1) {
			throw new HubConfigurationException(
					hub, "The stateVersion %d of the @HubProcess bean '%s' is below 1."
						.formatted(annotation.stateVersion(), beanName),
					"Start with 1, and raise it when the class of the state changes.");
		}
		return annotation.stateVersion();
	}

	private @Nullable Duration duration(String beanName, String attribute, String value, String hub) {
		String text = resolve(value);
		if (text == null) {
			return null;
		}
		try {
			Duration timeout = this.durationParser.apply(text);
			if (!timeout.isNegative()) {
				return timeout;
			}
			throw new IllegalArgumentException("'" + text + "' is negative");
		}
		catch (IllegalArgumentException ex) {
			throw new HubConfigurationException(hub, "The %s '%s' of the @HubProcess bean '%s' is not a valid duration."
				.formatted(attribute, text, beanName), "Use a duration such as 10s, 500ms, 2m or PT10S.", ex);
		}
	}

	private Duration parseDuration(String text) {
		return this.durationParser.apply(Objects.requireNonNullElse(resolve(text), text));
	}

	private @Nullable String resolve(String value) {
		String resolved = this.beanFactory.resolveEmbeddedValue(value);
		return StringUtils.hasText(resolved) ? resolved : null;
	}

	private Map<String, HubProcesses> results() {
		Map<String, HubProcesses> results = new LinkedHashMap<>();
		Map<String, Map<String, ProcessType>> queues = new HubTaskScanner(this.beanFactory, this.hubIds, this.primary,
				this::parseDuration)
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
			else if (found.type().durability() == Durability.STORE) {
				throw new HubConfigurationException(hub,
						"The state of the @HubProcess bean '%s' is to be stored, but is of no known class."
							.formatted(found.beanName()),
						"Name its class, as in HandoverAware<Balance>.");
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
