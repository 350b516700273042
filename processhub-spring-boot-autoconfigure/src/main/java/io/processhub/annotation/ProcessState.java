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
 * Marks a field of a {@link HubProcess} as part of its state. The state is passed to the
 * next instance after a move or a crash and, depending on {@link HubProcess#durable()},
 * after the loss of the node.
 * <p>
 * The state is a JSON object of the annotated fields, including those of superclasses. A
 * field that is missing from the stored state keeps its initial value. A stored field
 * that the class lacks is saved again unchanged, unless
 * {@link HubProcess#droppedFields()} lists it. Use {@link FormerNames} to rename a field.
 * Only collections and maps may be {@code final}; they are filled in place.
 *
 * @since 0.1.0
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ProcessState {

}
