/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.contract;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.assertj.core.groups.Tuple;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.store.HandledMessage;
import io.processhub.store.MessageChange;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.OpenRequest;
import io.processhub.store.RemoveRequest;
import io.processhub.store.RequestChange.Accept;
import io.processhub.store.RequestChange.Cancel;
import io.processhub.store.RequestChange.Close;
import io.processhub.store.RequestChange.Open;
import io.processhub.store.RequestChange.ReportFailure;
import io.processhub.store.RequestResolution;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredRequest;
import io.processhub.store.StoredRequest.Cancellation;
import io.processhub.store.StoredRequest.Status;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * The part of the {@link MessageStoreContract} that covers the {@link RequestStore}.
 */
public abstract class RequestStoreContract extends ProcessStoreContract {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private static final Instant LATER = NOW.plusSeconds(60);

	private final Map<String, Long> epochs = new HashMap<>();

	private String hub = "";

	private long revision;

	@BeforeEach
	void useAnotherHubForRequests() {
		this.hub = "requests-" + UUID.randomUUID();
		this.epochs.clear();
	}

	@Test
	void requestsAreTakenWithTheirProcess() {
		commit("parent", open("1", null, null), open("2", "step", LATER), open("3", "step", null));
		commit("parent", new ReportFailure("2"), new Close("3"));
		commit("child", new Accept("1", bytes("first"), null), new Accept("2", bytes("second"), LATER),
				new Accept("3", bytes("closed"), null));
		assertThat(take("parent").requests().open()).containsExactlyInAnyOrder(new OpenRequest("1", null, null, false),
				new OpenRequest("2", "step", null, true));
		assertThat(take("child").requests().awaiting()).containsOnlyKeys("1").containsEntry("1", bytes("first"));
		assertThat(requests().findWithRequests(this.hub, List.of("parent", "child", "other"))).containsOnly("parent",
				"child");
		assertThat(requests().findWithRequests("other", List.of("parent", "child"))).isEmpty();
	}

	@Test
	void requestsAreListedOldestFirstAndCounted() {
		commit("parent", new Open("1", "parent", "step", "Work", "child", LATER, LATER), open("2", null, null));
		assertThat(requests().listRequests(this.hub, "parent", 2)).containsExactly(
				new StoredRequest("2", "parent", null, "Work", "child", Status.SENT, null, false, NOW, null, null,
						null),
				new StoredRequest("1", "parent", "step", "Work", "child", Status.SENT, null, false, LATER, LATER, LATER,
						null));
		assertThat(requests().listRequests(this.hub, "parent", 1)).hasSize(1);
		assertThat(requests().countRequests(this.hub, "parent")).isEqualTo(2);
		assertThat(requests().countRequests(this.hub, "child")).isZero();
	}

	@Test
	void requestChangesAreAppliedOnceAndOnlyByTheOwner() {
		take("parent");
		StateCommit first = toCommit("parent", open("1", "step", null));
		StateCommit stale = toCommit("parent", new Close("1"), open("2", null, null));
		assertThat(requests().save(this.hub, List.of(first))).containsExactly(true);
		assertThat(requests().save(this.hub, List.of(first))).containsExactly(true);
		take("parent");
		assertThat(requests().save(this.hub, List.of(stale))).containsExactly(false);
		assertThat(statuses()).containsExactly(tuple("1", Status.SENT, null));
	}

	@Test
	void oneBatchCanChangeARequestSeveralTimes() {
		commit("parent", open("1", "step", null), new Cancel("1"), open("2", "step", null));
		take("child");
		requests().save(this.hub,
				List.of(toCommit("child", new Accept("2", bytes("body"), null)), toCommit("parent", new Cancel("2"))));
		assertThat(statuses()).containsExactly(tuple("1", Status.SENT, Cancellation.REQUESTED),
				tuple("2", Status.AWAITING_RESULT, Cancellation.REQUESTED));
	}

	@Test
	void attemptIsAdmittedUnlessItsRequestIsCancelled() {
		commit("parent", open("1", "step", null), open("2", "step", null), open("3", "step", null), message("1"),
				message("2"), message("3"), message("orphan"));
		commit("parent", new Cancel("2"));
		requests().fail(this.hub, requests().find(this.hub, messageId("3")).orElseThrow(), 1, "failed", LATER);
		Map<Long, String> attempts = Stream.of("1", "2", "3", "orphan")
			.collect(Collectors.toMap(this::messageId, Function.identity()));
		assertThat(requests().beginRequests(this.hub, attempts)).containsOnly(messageId("1"), messageId("orphan"));
		assertThat(statuses()).containsExactly(tuple("1", Status.BEGUN, null),
				tuple("2", Status.SENT, Cancellation.REQUESTED), tuple("3", Status.SENT, null));
	}

	@Test
	void dueRequestIsResolvedOnceWithItsMessages() {
		commit("parent", open("1", "step", LATER), open("2", "step", LATER.plusMillis(1)), message("1"), message("2"));
		assertThat(resolve(LATER.minusMillis(1))).isEmpty();
		assertThat(requests().isIdle(this.hub, LATER)).isFalse();
		assertThat(resolve(LATER)).containsExactly("1 SENT [request 1]");
		assertThat(resolve(LATER)).isEmpty();
		assertThat(requests().listRequestMessages(this.hub, List.of("1", "4"))).containsOnlyKeys("1")
			.extractingByKey("1")
			.matches((messages) -> messages.size() == 1 && messages.getFirst().processId().equals("parent"));
		assertThat(statuses()).containsExactly(tuple("1", Status.ENDED, null), tuple("2", Status.SENT, null));
	}

	@Test
	void manyCancelledRequestsAreResolvedInBatches() {
		List<String> ids = IntStream.range(0, 260).mapToObj(String::valueOf).toList();
		commit("parent", ids.stream().map((id) -> open(id, "step", null)).toArray(MessageChange[]::new));
		commit("parent", ids.stream().map(Cancel::new).toArray(MessageChange[]::new));
		assertThat(resolve(NOW)).hasSize(260).doesNotHaveDuplicates();
	}

	@Test
	void checkpointedRequestIsDueAtTheEarlierTimeOrWhenItsHandlerIsLost() {
		commit("parent", open("1", null, NOW), open("2", null, LATER.plusSeconds(1)), open("3", null, null),
				open("4", null, null));
		commit("child", new Accept("1", bytes("a"), LATER), new Accept("2", bytes("b"), LATER),
				new Accept("3", bytes("c"), LATER), new Accept("4", bytes("d"), null));
		requests().markHandlerLost(this.hub, "3");
		requests().markHandlerLost(this.hub, "4");
		assertThat(resolve(NOW)).containsExactly("3 HANDLER_LOST [c]", "1 CHECKPOINTED [a]");
		assertThat(resolve(LATER)).containsExactly("2 CHECKPOINTED [b]");
	}

	@Test
	void removalOfARequesterDeletesOrCancelsItsRequests() {
		for (String id : List.of("running", "passivated", "expired", "successor")) {
			commit(id, new Open(id, id, "step", "Work", "child", NOW, null), message(id),
					new Open("plain " + id, id, null, "Work", "child", NOW, NOW));
		}
		store().remove(this.hub,
				List.of(new RemoveRequest("running", 1, 0, 0), new RemoveRequest("successor", 2, 0, 0)));
		store().sleep(this.hub, List.of(new SleepRequest("passivated", 1, null)));
		store().removeAsleep(this.hub, List.of("passivated", "successor"));
		store().removeIf(this.hub, List.of("expired"), (process, passivated) -> true);
		assertThat(requests().findWithRequests(this.hub, this.epochs.keySet())).containsOnly("successor");
		assertThat(requests().beginRequests(this.hub,
				Map.of(messageId("running"), "running", messageId("successor"), "successor")))
			.containsOnly(messageId("successor"));
		assertThat(resolve(NOW)).containsExactlyInAnyOrder("running SENT [request running]",
				"passivated SENT [request passivated]", "expired SENT [request expired]", "plain successor SENT []");
		assertThat(requests().listRequestMessages(this.hub, this.epochs.keySet())).containsOnlyKeys("successor");
	}

	@Test
	void removalWithoutATombstoneLeavesNoRequestToTheNextProcess() {
		commit("parent", open("1", null, null), open("2", "step", null));
		store().remove(this.hub, List.of(new RemoveRequest("parent", 1, 2, 0)));
		assertThat(statuses()).hasSize(2);
		store().remove(this.hub, List.of(new RemoveRequest("parent", 1, 1, 0)));
		assertThat(take("parent").requests().isEmpty()).isTrue();
		assertThat(statuses()).isEmpty();
	}

	@Test
	void removalOfARecipientMakesTheRequestsForItsResultDue() {
		commit("parent", open("1", "step", null), open("2", "step", null));
		commit("child", new Accept("1", bytes("body"), null));
		store().remove(this.hub, List.of(new RemoveRequest("child", 1, 0, 0)));
		assertThat(resolve(NOW)).containsExactly("1 RECIPIENT_DELETED [body]");
	}

	/**
	 * End all due requests, and describe what the resolver was given.
	 */
	private List<String> resolve(Instant now) {
		List<String> seen = new ArrayList<>();
		BiFunction<StoredRequest, List<StoredMessage>, RequestResolution> resolver = (request, messages) -> {
			seen.add(request.id() + " " + request.status() + " "
					+ Stream.concat(Stream.ofNullable(request.body()), messages.stream().map(StoredMessage::body))
						.map((body) -> new String(body, StandardCharsets.UTF_8))
						.toList());
			HandledMessage removed = messages.isEmpty() ? null : HandledMessage.of(messages.getFirst(), null);
			return (request.cancellation() == Cancellation.REQUESTER_DELETED)
					? new RequestResolution(null, null, removed, List.of())
					: new RequestResolution(Status.ENDED, null, removed,
							List.of(new NewMessage("parent", null, "Work", bytes("outcome"), NOW, null, request.id())));
		};
		boolean more = true;
		while (more) {
			more = requests().resolveRequests(this.hub, now, 100, resolver).more();
		}
		return seen;
	}

	private List<Tuple> statuses() {
		return requests().listRequests(this.hub, "parent", 10)
			.stream()
			.map((request) -> tuple(request.id(), request.status(), request.cancellation()))
			.toList();
	}

	private long messageId(String requestId) {
		return requests().listRequestMessages(this.hub, List.of(requestId)).get(requestId).getFirst().id();
	}

	private TakeResult take(String id) {
		long epoch = this.epochs.merge(id, 1L, Long::sum);
		return store().take(this.hub, List.of(new TakeRequest(id, 1, 1, epoch, "node", bytes("{}"), TakeCause.STARTED)))
			.getFirst();
	}

	private void commit(String id, MessageChange... changes) {
		if (!this.epochs.containsKey(id)) {
			take(id);
		}
		assertThat(requests().save(this.hub, List.of(toCommit(id, changes)))).containsExactly(true);
	}

	private StateCommit toCommit(String id, MessageChange... changes) {
		long next = ++this.revision;
		return new StateCommit(new StateSave(id, this.epochs.get(id), next, new StoredState(1, bytes("{}"), null)),
				Stream.of(changes).map((change) -> new StateCommit.Change(next, change)).toList());
	}

	private MessageStore requests() {
		return store().messages();
	}

	private static Open open(String id, @Nullable String name, @Nullable Instant deadline) {
		return new Open(id, "parent", name, "Work", "child", NOW, deadline);
	}

	private static NewMessage message(String requestId) {
		return new NewMessage("child", null, "Work", bytes("request " + requestId), NOW, null, requestId);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
