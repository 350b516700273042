/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs a test class on PostgreSQL and on MariaDB, with one transaction manager each.
 * {@link ExtendedSetups} has the remaining combinations.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("database")
@Tag("slow")
@ParameterizedClass
@EnumSource(value = TransactionSetup.class, names = { "POSTGRESQL_JPA", "MARIADB_JDBC" })
public @interface ServerSetups {

}
