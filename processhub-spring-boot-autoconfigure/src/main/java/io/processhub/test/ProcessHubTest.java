/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.boot.test.context.filter.annotation.TypeExcludeFilters;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.core.annotation.AliasFor;
import org.springframework.core.env.Environment;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Annotation for a test slice that focuses on processes. Only {@code @HubProcess} beans,
 * beans with {@code @HubTask} methods, hooks and strategies are scanned, and only the
 * auto-configuration that hubs need is applied. Regular {@code @Component} and
 * {@code @ConfigurationProperties} beans are not scanned: mock, import or enable those
 * that the processes need.
 * <p>
 * Each hub has one in-memory node, which starts in milliseconds and opens no ports. By
 * default, {@linkplain #time() time} stands still until the test advances it.
 * {@link ProcessHubTester} and {@link ManualTime} are available as beans. The hubs are
 * reset after each test method.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@BootstrapWith(ProcessHubTestContextBootstrapper.class)
@ExtendWith(SpringExtension.class)
@OverrideAutoConfiguration(enabled = false)
@TypeExcludeFilters(ProcessHubTypeExcludeFilter.class)
@AutoConfigureTestProcessHub
@ImportAutoConfiguration
public @interface ProcessHubTest {

	/**
	 * Properties in the form <em>key=value</em> that are added to the
	 * {@link Environment}.
	 * @return the properties
	 */
	String[] properties() default {};

	/**
	 * The source of time for the hubs. By default, time stands still until the test
	 * advances it.
	 * @return the source of time
	 */
	@AliasFor(annotation = AutoConfigureTestProcessHub.class)
	TestTime time() default TestTime.MANUAL;

	/**
	 * The instant at which {@link ManualTime} starts, such as
	 * {@code 2026-01-07T12:00:00Z}.
	 * @return the start time, or an empty string for the system time
	 * @see AutoConfigureTestProcessHub#startTime()
	 */
	@AliasFor(annotation = AutoConfigureTestProcessHub.class)
	String startTime() default "";

	/**
	 * Whether the test fails if a value could not be serialized for another node.
	 * @return whether serialization is verified
	 * @see AutoConfigureTestProcessHub#verifySerialization()
	 */
	@AliasFor(annotation = AutoConfigureTestProcessHub.class)
	boolean verifySerialization() default false;

	/**
	 * Whether to use the default filters, which include processes, tasks, hooks and
	 * strategies in the component scan.
	 * @return whether the default filters are used
	 * @see #includeFilters()
	 * @see #excludeFilters()
	 */
	boolean useDefaultFilters() default true;

	/**
	 * Filters for additional beans to include in the component scan.
	 * @return the filters
	 */
	Filter[] includeFilters() default {};

	/**
	 * Filters for beans to exclude from the component scan.
	 * @return the filters
	 */
	Filter[] excludeFilters() default {};

	/**
	 * Auto-configuration classes to exclude.
	 * @return the classes
	 */
	@AliasFor(annotation = ImportAutoConfiguration.class, attribute = "exclude")
	Class<?>[] excludeAutoConfiguration() default {};

}
