/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

/**
 * Describes the collection or map that a newly constructed object already holds in a
 * field. Deserialization can fill that container instead of replacing it.
 *
 * @param kind the kind of the container
 * @param alwaysFilled whether the container is filled even without a {@code FILL} hint
 * @param ofProcess whether the field belongs to the process instance itself, which the
 * codec does not create
 */
record InitialContainer(ContainerKind kind, boolean alwaysFilled, boolean ofProcess) {
}
