/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;

import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.annotation.Durability;

/**
 * Provides each level of durability. {@link Durability#AUTO} is not a level, because it
 * is resolved to one before the engine sees the process type.
 */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
@EnumSource(value = Durability.class, mode = EnumSource.Mode.EXCLUDE, names = "AUTO")
public @interface DurabilitySource {

	List<Durability> LEVELS = List.of(Durability.NONE, Durability.PERIODIC, Durability.CLUSTER, Durability.STORE);

}
