/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.zip.DeflaterOutputStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.store.StoredState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OpenRequests}.
 */
class OpenRequestsTests {

	private final Random random = new Random(1);

	private OpenRequests requests = new OpenRequests(Reminders.NONE);

	@Test
	void snapshotDoesNotGrowWithTheNumberOfRequests() {
		List<OpenRequest> all = open(OpenRequests.CAPACITY);
		all.subList(1, 1000).forEach((request) -> update(request, false));
		assertThat(this.requests.count()).isEqualTo(OpenRequests.CAPACITY - 999);
		assertThat(columns(null).calls()).hasSizeLessThan(160);
	}

	@Test
	void requestsAreClosedInAnyOrder() {
		List<OpenRequest> all = open(Reminders.CAPACITY + 1);
		Collections.shuffle(all, this.random);
		while (!all.isEmpty()) {
			assertThat(this.requests.count()).isEqualTo(all.size());
			assertThat(columns(null).calls()).hasSizeLessThan(320);
			OpenRequest request = all.remove(0);
			assertThat(this.requests.find(request.id())).isEqualTo(request);
			update(request.withFailureReported(), true);
			assertThat(this.requests.find(request.id())).isEqualTo(request.withFailureReported());
			update(request, false);
			assertThat(this.requests.find(request.id())).isNull();
		}
		assertThat(this.requests.reminders().isEmpty()).isTrue();
	}

	@Test
	void numbersOfClosedRequestsAreNotReusedByTheNextInstance() {
		List<OpenRequest> closed = open(1100).subList(1, 1100);
		closed.forEach((request) -> update(request, false));
		open(50);
		assertThat(this.requests.count()).isEqualTo(51);
		assertThat(closed).allMatch((request) -> this.requests.find(request.id()) == null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void storedVersionIsRaisedOnlyWhileNumberedRequestsAreOpen(boolean hasState) {
		EncodedState state = hasState ? new EncodedState(EncodedState.Encoding.JSON, 2026010101, new byte[] { '7' })
				: null;
		List<OpenRequest> all = open(Reminders.CAPACITY + 1);
		StoredState columns = columns(state);
		assertThat(columns.version()).isEqualTo(Integer.MAX_VALUE);
		assertThat(columns.state()).isNotNull();
		assertThat(SnapshotFormat.fromColumns(columns).state()).isEqualTo(state);
		byte[] bytes = SnapshotFormat.write(Snapshot.of(state, this.requests.reminders()));
		assertThat(bytes).isEqualTo(SnapshotFormat.write(columns));
		assertThat(SnapshotFormat.read(bytes).state()).isEqualTo(state);
		all.forEach((request) -> update(request, false));
		assertThat(columns(state).version()).isEqualTo(hasState ? 2026010101 : 1);
	}

	@Test
	void longListIsCompressible() throws IOException {
		open(Reminders.CAPACITY, 1);
		ByteArrayOutputStream compressed = new ByteArrayOutputStream();
		try (OutputStream out = new DeflaterOutputStream(compressed)) {
			out.write(columns(null).calls());
		}
		assertThat(this.requests.summary()).hasSize(Reminders.CAPACITY);
		assertThat(compressed.size()).isLessThan(6 * Reminders.CAPACITY);
	}

	@Test
	void idsInALongListAreDistinct() {
		List<OpenRequest> all = open(Reminders.CAPACITY);
		assertThat(all).extracting(OpenRequest::id).doesNotHaveDuplicates();
	}

	private List<OpenRequest> open(int count) {
		return open(count, 0);
	}

	private List<OpenRequest> open(int count, long intervalMillis) {
		List<OpenRequest> opened = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			String previousId = (i > 0) ? opened.get(i - 1).id() : null;
			String id = this.requests
				.nextId(new UUID(this.random.nextLong(), (this.random.nextLong() >>> 2) | Long.MIN_VALUE), previousId);
			opened.add(new OpenRequest(id, "", "", Instant.ofEpochMilli(i * intervalMillis), false));
			this.requests = this.requests.add(opened.get(i), previousId);
		}
		return opened;
	}

	private void update(OpenRequest request, boolean open) {
		this.requests = new OpenRequests(this.requests.update(request, open).reminders());
	}

	private StoredState columns(@Nullable EncodedState state) {
		return SnapshotFormat.toColumns(Snapshot.of(state, this.requests.reminders()));
	}

}
