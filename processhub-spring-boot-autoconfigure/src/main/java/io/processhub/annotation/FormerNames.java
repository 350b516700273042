/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the names that an element had in earlier releases of the application, so that the
 * hub finds the data that was stored under those names.
 * <p>
 * The hub reads the current name and all former names, but <b>keeps writing the first
 * listed name</b>, to the store and to other nodes. Earlier releases therefore understand
 * the renamed code during a rolling deployment and after a rollback. Keep the annotation
 * after the deployment.
 * <p>
 * The meaning of a name depends on the annotated element:
 * <ul>
 * <li>For the class of a message, task, reply or other value, and for the interface of a
 * typed client, a name is a fully qualified class name, or a simple name if the class has
 * not moved. Nested classes follow their enclosing class.</li>
 * <li>For a {@link HubProcess} class, a name is that of the process type. A fully
 * qualified class name declares that the class itself has been renamed.</li>
 * <li>For a {@link HubTask} method, a name is {@linkplain HubTask#name() that of the
 * task}.</li>
 * <li>For a method of a client interface, a name is a method name.</li>
 * <li>For a field or a record component, a name is a field name.</li>
 * </ul>
 * The annotation is not inherited by subclasses. The application fails to start if a name
 * belongs to two elements.
 *
 * @since 0.1.0
 */
@Target({ ElementType.TYPE, ElementType.METHOD, ElementType.FIELD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface FormerNames {

	/**
	 * The former names, oldest first.
	 * @return the former names
	 */
	String[] value();

}
