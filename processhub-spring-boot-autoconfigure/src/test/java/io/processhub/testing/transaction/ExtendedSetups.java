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
 * Runs a test class with each {@link TransactionSetup} that neither
 * {@link EmbeddedSetups} nor {@link ServerSetups} has.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("database")
@Tag("slow")
@Tag("extended")
@ParameterizedClass
@EnumSource(value = TransactionSetup.class,
		names = { "POSTGRESQL_JDBC", "PGBOUNCER_JDBC", "PGBOUNCER_JPA", "MARIADB_JPA", "MYSQL_JDBC", "MYSQL_JPA" })
public @interface ExtendedSetups {

}
