/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RegisterAcquirer}.
 */
class RegisterAcquirerTests {

	private static final long SESSION = 7;

	private final RegisterTable table = new RegisterTable(0, (type) -> true);

	private final RegisterChannels channels = mock(RegisterChannels.class);

	private final RegisterAcquirer acquirer = new RegisterAcquirer(mock(HubContext.class, RETURNS_DEEP_STUBS),
			mock(Nodes.class), this.table, this.channels, new HolderSelector(1), mock(RemovedIncarnations.class));

	@Test
	void localCopyOfAFailedAttemptDoesNotStandForThatOfALaterAttemptOfTheSameSession() {
		this.table.execute(RegisterCommand.prepare("a", 2));
		this.table.execute(RegisterCommand.write("a", StateCopy.of(2, SESSION, 0, new byte[] { 1 })));
		StateCopy newest = StateCopy.of(4, SESSION, 0, new byte[] { 2 });
		RegisterChannels.Response response = new RegisterChannels.Response(new RegisterReply(true, 5, null, newest),
				null);
		given(this.channels.send(List.of("holder"), RegisterCommand.read("a", 5, newest.header())))
			.willReturn(CompletableFuture.completedFuture(Map.of("holder", response)));
		RegisterAcquirer.Promises promises = new RegisterAcquirer.Promises("a", 5,
				new Responders(Map.of(), ListedMembers.NONE),
				new HolderSet(4, "cart", List.of("owner", "holder"), List.of(1L), 1), newest.header(), "holder");
		assertThat(this.acquirer.read(promises).toCompletableFuture().join().state()).containsExactly(2);
	}

}
