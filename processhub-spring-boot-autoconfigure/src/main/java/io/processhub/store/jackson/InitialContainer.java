/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

/**
 * Describes the collection or map that a newly constructed object already holds in a
 * field. Deserialization can add the stored elements to that container (fill it) instead
 * of replacing it.
 *
 * @param kind the kind of the container
 * @param alwaysFilled whether deserialization fills the container by default, for example
 * because the field is final. Otherwise it does so only if the value has the type hint
 * {@code FILL}
 * @param ofProcess whether the field belongs to the process instance itself, which the
 * codec does not create
 */
record InitialContainer(ContainerKind kind, boolean alwaysFilled, boolean ofProcess) {
}
