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

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.PropertyMapping;

/**
 * Replaces the real cluster of each hub with an in-memory one, so that a test opens no
 * ports. Each hub starts with one node, and {@link ProcessHubTester} and
 * {@link ManualTime} are available as beans. The hubs are reset after each test method.
 * <p>
 * Use this annotation in tests of a whole application, for example with
 * {@code @SpringBootTest}. {@link ProcessHubTest @ProcessHubTest} already includes it.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ImportAutoConfiguration
@PropertyMapping("processhub-test")
public @interface AutoConfigureTestProcessHub {

	/**
	 * The source of time for the hubs. By default, time stands still until the test
	 * advances it.
	 * @return the source of time
	 */
	TestTime time() default TestTime.MANUAL;

	/**
	 * The instant at which {@link ManualTime} starts, in ISO-8601 format with an offset,
	 * such as {@code 2026-01-07T12:00:00Z}. Set it if the result of the test depends on
	 * the date or the time of day, as with cron reminders. The clock starts with the
	 * application context, and is not set back between tests. Ignored with
	 * {@link TestTime#SYSTEM}.
	 * @return the start time, or an empty string for the system time
	 */
	String startTime() default "";

	/**
	 * Whether the test fails if a value could not be sent to another node. If enabled,
	 * even calls on the same node serialize their arguments, replies and exceptions, and
	 * the state of a process is serialized and read back after each message.
	 * @return whether serialization is verified
	 */
	boolean verifySerialization() default false;

}
