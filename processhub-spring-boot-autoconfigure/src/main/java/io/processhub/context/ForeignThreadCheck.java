/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/**
 * Finds annotations that make a framework invoke a method of a process class on its own
 * thread, concurrently with the handlers. An effective {@code @Scheduled} is rejected.
 * The other annotations cause a warning, because a method that leaves the state alone can
 * work with them.
 */
final class ForeignThreadCheck {

	private static final Log logger = LogFactory.getLog(ForeignThreadCheck.class);

	/**
	 * Matches the annotations of message endpoints: {@code @KafkaListener},
	 * {@code @RabbitListener}, {@code @JmsListener} and others that follow this naming
	 * convention, and those of Spring Messaging, Spring Integration and JMX.
	 */
	private static final Pattern ENDPOINT = Pattern.compile(".*Listener|org\\.springframework\\..*\\."
			+ "(MessageMapping|ServiceActivator|InboundChannelAdapter|Transformer|Filter|Router|Splitter|Aggregator"
			+ "|ManagedOperation)");

	private static final String USE_TIMER = "Use a timer or a reminder of the ProcessContext instead, or schedule "
			+ "a method of a singleton bean that sends the process a message.";

	private final ListableBeanFactory beanFactory;

	private final String beanName;

	private final String hub;

	ForeignThreadCheck(ListableBeanFactory beanFactory, String beanName, String hub) {
		this.beanFactory = beanFactory;
		this.beanName = beanName;
		this.hub = hub;
	}

	void check(Class<?> processClass) {
		check(processClass, "its class");
		for (Method method : ReflectionUtils.getUniqueDeclaredMethods(processClass,
				ReflectionUtils.USER_DECLARED_METHODS)) {
			check(method, "its method '%s'".formatted(method.getName()));
		}
	}

	private void check(AnnotatedElement element, String location) {
		MergedAnnotations annotations = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
		if (annotations.isPresent(Scheduled.class)) {
			String problem = describe(Scheduled.class, location);
			if (this.beanFactory.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false,
					false).length > 0) {
				throw new HubConfigurationException(this.hub, problem, USE_TIMER);
			}
			logger.warn(problem + " The annotation has no effect only because scheduling is not enabled. " + USE_TIMER);
		}
		if (annotations.isPresent(Async.class)) {
			logger.warn(describe(Async.class, location) + " Move asynchronous work to a singleton bean, and return "
					+ "its CompletableFuture from the handler, or let it send the process a message.");
		}
		annotations.stream()
			.filter((annotation) -> ENDPOINT.matcher(annotation.getType().getName()).matches())
			.findFirst()
			.ifPresent((annotation) -> logger.warn(describe(annotation.getType(), location)
					+ " Move the annotation to a singleton bean that sends the process a message."));
	}

	private String describe(Class<?> annotation, String location) {
		return ("The @HubProcess bean '%s' has @%s on %s, which runs code of the process on another thread than "
				+ "its handlers. Changes that this code makes to the state are not thread-safe and can be lost.")
			.formatted(this.beanName, annotation.getSimpleName(), location);
	}

}
