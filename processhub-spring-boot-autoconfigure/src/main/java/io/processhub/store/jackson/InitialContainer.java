/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

/**
 * The collection or map that a new instance has in a field, and that is filled when the
 * field is read.
 *
 * @param kind its kind
 * @param alwaysFilled whether it is filled even if no hint asks for that
 * @param ofProcess whether the field belongs to the process, which the codec does not
 * create
 */
record InitialContainer(ContainerKind kind, boolean alwaysFilled, boolean ofProcess) {
}
