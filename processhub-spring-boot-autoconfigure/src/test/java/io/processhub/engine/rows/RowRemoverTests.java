/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;

import io.processhub.store.RemoveRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * Tests for {@link RowRemover}.
 */
class RowRemoverTests {

	@Test
	void rowStaysUntilItsResultHasBeenRead() {
		CompletableFuture<Void> read = new CompletableFuture<>();
		RemovalListener listener = mock();
		willReturn(read).given(listener).beforeRemoval(List.of("a"));
		ProjectedRows rows = mock();
		willReturn(listener).given(rows).listener();
		StoreRequests requests = mock(StoreRequests.class, (call) -> CompletableFuture.completedStage(List.of()));
		CompletionStage<?> removal = new RowRemover(mock(), mock(), requests, rows)
			.remove(List.of(new RemoveRequest("a", 1, 0, 0)));
		verifyNoInteractions(requests);
		read.complete(null);
		assertThat(removal).isCompleted();
	}

}
