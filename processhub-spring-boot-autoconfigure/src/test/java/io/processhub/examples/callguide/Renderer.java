/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.concurrent.CompletableFuture;

interface Renderer {

	CompletableFuture<byte[]> render(String title);

}
