/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubTask;
import io.processhub.process.TaskContext;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.definition.TypeNames;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.handler.MethodInvokers;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.supervisor.handler.ReactiveDependencies;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.value.StoredNames;

/**
 * Finds and validates the {@link HubTask} methods of an application, and converts them to
 * the process types of their queues. No bean is instantiated.
 */
public final class HubTaskScanner {

	private static final Pattern NAME = Pattern.compile("(?U)[\\w.-]{1,100}");

	private static final ClassValue<List<Method>> TASK_METHODS = new ClassValue<>() {

		@Override
		protected List<Method> computeValue(Class<?> type) {
			return findTaskMethods(type);
		}
	};

	private final Map<String, Map<String, ProcessType>> found = new LinkedHashMap<>();

	private final ConfigurableListableBeanFactory beanFactory;

	private final Set<String> hubIds;

	private final String primary;

	private final Function<String, Duration> durations;

	HubTaskScanner(ConfigurableListableBeanFactory beanFactory, Set<String> hubIds, String primary,
			Function<String, Duration> durations) {
		this.beanFactory = beanFactory;
		this.hubIds = hubIds;
		this.primary = primary;
		this.durations = durations;
	}

	/**
	 * Return the {@link HubTask} methods of a class.
	 */
	public static List<Method> taskMethods(@Nullable Class<?> type) {
		return (type != null) ? TASK_METHODS.get(type) : List.of();
	}

	private static List<Method> findTaskMethods(Class<?> type) {
		if (type.getName().startsWith("org.springframework.boot.")
				|| !AnnotationUtils.isCandidateClass(type, HubTask.class)) {
			return List.of();
		}
		try {
			return OnMessageHandlers.annotatedMethods(ClassUtils.getUserClass(type), HubTask.class);
		}
		catch (IllegalStateException | LinkageError ex) {
			// The class belongs to a library and refers to a missing optional dependency
			return List.of();
		}
	}

	/**
	 * Return the names of the beans that have {@link HubTask} methods.
	 */
	static List<String> taskBeans(ConfigurableListableBeanFactory beanFactory) {
		return Arrays.stream(beanFactory.getBeanDefinitionNames())
			.filter((name) -> !beanFactory.getMergedBeanDefinition(name).isAbstract()
					&& !ScopedProxyUtils.isScopedTarget(name) && !taskMethods(classOf(beanFactory, name)).isEmpty())
			.toList();
	}

	private static @Nullable Class<?> classOf(ConfigurableListableBeanFactory beanFactory, String name) {
		try {
			return (beanFactory.getType(name, false) != null) ? AutoProxyUtils.determineTargetClass(beanFactory, name)
					: null;
		}
		catch (BeansException ex) {
			// A lazy bean may have a class that cannot be loaded
			return null;
		}
	}

	/**
	 * Return the types of the queues by their names, for each hub that has tasks.
	 */
	Map<String, Map<String, ProcessType>> scan() {
		for (String name : taskBeans(this.beanFactory)) {
			HandlerMethods bean = HandlerMethods.of(this.beanFactory, name);
			taskMethods(bean.userClass()).forEach((method) -> add(bean, method));
		}
		return this.found;
	}

	private void add(HandlerMethods bean, Method method) {
		HubTask annotation = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, HubTask.class));
		String description = "@HubTask method '%s' of bean '%s'".formatted(method.getName(), bean.beanName());
		String hub = resolve(annotation.hub(), this.primary);
		if (!this.hubIds.contains(hub)) {
			throw HubConfigurationException.unknownHub(hub, description, this.hubIds);
		}
		if (ClassUtils.isPresent("org.springframework.transaction.TransactionManager", getClass().getClassLoader())) {
			ReactiveTransactionCheck.check(this.beanFactory, bean, List.of(method), "@HubTask", hub, false);
		}
		Map<String, ProcessType> queues = this.found.computeIfAbsent(hub, (key) -> new LinkedHashMap<>());
		try {
			checkMethod(bean, method);
			TaskType task = task(bean, method, annotation);
			queues.values()
				.stream()
				.map(TaskType::of)
				.filter(Objects::nonNull)
				.forEach((other) -> checkDistinct(task, other));
			Duration timeout = TaskLimits.shutdownTimeout(resolve(annotation.shutdownTimeout(), ""));
			task.names()
				.all()
				.stream()
				.map(task::withName)
				.forEach((each) -> queues.put(each.typeName(), each.queueType(timeout)));
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			throw new HubConfigurationException(hub, "The %s is not valid: %s.".formatted(description, ex.getMessage()),
					"Correct the method in %s.".formatted(bean.userClass().getName()), ex);
		}
	}

	private void checkMethod(HandlerMethods bean, Method method) {
		Assert.state(this.beanFactory.getMergedBeanDefinition(bean.beanName()).isSingleton(),
				"a task must be a method of a singleton bean, not of a process or another prototype");
		Assert.state(!Modifier.isStatic(method.getModifiers()), "the method must not be static");
		Class<?>[] types = ReactiveTypes.parameterTypes(method);
		Assert.state(
				(types.length == 1 || (types.length == 2 && types[1] == TaskContext.class))
						&& types[0] != TaskContext.class,
				"the method must take the task, optionally followed by a TaskContext");
		Assert.state(
				!AnnotatedElementUtils.hasAnnotation(method, Async.class)
						&& !AnnotatedElementUtils.hasAnnotation(bean.userClass(), Async.class),
				"with @Async the task would count as completed before it has run; remove @Async, because a task has its own thread");
		Assert.state(
				!Future.class.isAssignableFrom(method.getReturnType())
						|| CompletionStage.class.isAssignableFrom(method.getReturnType()),
				"the hub cannot observe a plain Future; return a CompletableFuture, or wait in the method");
		String dependency = ReactiveDependencies.findMissing(method.getReturnType());
		Assert.state(dependency == null, () -> "a task that returns a %s needs the dependency %s"
			.formatted(method.getReturnType().getSimpleName(), dependency));
		String problem = ReactiveTypes.findSuspensionProblem(method, bean.userClass());
		Assert.state(problem == null, () -> String.valueOf(problem));
	}

	private TaskType task(HandlerMethods bean, Method method, HubTask annotation) {
		Class<?> argument = ClassUtils
			.resolvePrimitiveIfNecessary(ResolvableType.forMethodParameter(method, 0, bean.userClass()).toClass());
		Assert.state(argument.getTypeParameters().length == 0,
				"the class of the task must not be generic; put the value into a record");
		String name = resolve(annotation.name(), ClassUtils.getShortName(argument));
		Assert.state(NAME.matcher(name).matches(),
				"'name' must consist of up to 100 letters, digits, dots, hyphens and underscores");
		MethodInvokers.Invocable invocable = MethodInvokers.invocable(bean.invocable(method), bean.userClass());
		SingletonSupplier<Object> receiver = SingletonSupplier
			.of(() -> ProxyTargets.receiver(this.beanFactory.getBean(bean.beanName()), method));
		return new TaskType(name, argument, HandlerMethod.of(method, bean.userClass(), this.durations),
				(task, context) -> invocable.invoke(receiver.obtain(), new Object[] { task, context }),
				TaskLimits.concurrency(resolve(annotation.concurrency(), "")),
				TaskLimits.interval(resolve(annotation.rate(), "")), TaskLimits.key(annotation.per(), method),
				TaskLimits.timeout(resolve(annotation.timeout(), "")),
				TypeNames.of(name, formerNames(method, annotation, argument)));
	}

	private List<String> formerNames(Method method, HubTask annotation, Class<?> argument) {
		List<String> names = new ArrayList<>(
				StoredNames.listedBy(AnnotatedElementUtils.findMergedAnnotation(method, FormerNames.class)));
		if (resolve(annotation.name(), "").isEmpty()) {
			StoredNames.all(argument).forEach((name) -> names.add(ClassUtils.getShortName(name)));
		}
		names.forEach((name) -> Assert.state(NAME.matcher(name).matches(),
				() -> "'%s' in @FormerNames is not a valid name of a task".formatted(name)));
		return names;
	}

	private static void checkDistinct(TaskType task, TaskType other) {
		Assert.state(task.argumentType() != other.argumentType(),
				() -> "%s also takes a %s; give each task its own class".formatted(other.method().name(),
						task.argumentType().getName()));
		Assert.state(!task.name().equals(other.names().current()),
				() -> "%s also has the name '%s'; set 'name' on one of them".formatted(other.method().name(),
						task.name()));
		Assert.state(!task.names().all().contains(other.name()),
				() -> "%s also has or had the name '%s'; a name in @FormerNames cannot be used for another task"
					.formatted(other.method().name(), other.name()));
	}

	private String resolve(String value, String otherwise) {
		String resolved = this.beanFactory.resolveEmbeddedValue(value);
		return StringUtils.hasText(resolved) ? resolved.strip() : otherwise;
	}

}
