/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.concurrent.CompletableFuture;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;

@HubProcess(value = "poster", onDemand = "poster-*")
class PosterProcess {

	private final Renderer renderer;

	PosterProcess(Renderer renderer) {
		this.renderer = renderer;
	}

	@OnMessage
	CompletableFuture<byte[]> render(String title, ProcessContext context) {
		CompletableFuture<byte[]> image = this.renderer.render(title);
		context.callCancelled().thenRun(() -> image.cancel(true));
		return image;
	}

}
