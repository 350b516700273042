/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReactiveDependencies}.
 */
class ReactiveDependenciesTests {

	@Test
	void stageThatIsAlsoAPublisherNeedsNoDependency() {
		assertThat(ReactiveDependencies.findMissing(PublishingStage.class)).isNull();
	}

	interface PublishingStage extends CompletionStage<String>, Publisher<String> {

	}

}
