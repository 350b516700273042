/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.util.Assert;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.MailboxFullException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessNotFoundException;
import io.processhub.store.ProcessStore;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Receipt;
import io.processhub.workflow.Clerk.Work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for setting and awaiting the result of a process.
 */
class ResultTests extends AbstractWorkflowTests {

	private static final String ID = "listed-1";

	private static final Receipt RECEIPT = new Receipt("done");

	@Test
	void firstResultReachesEarlierAndLaterCallers() {
		CompletableFuture<Receipt> early = result();
		assertThat(isStored(ID)).isFalse();
		ask(ID, (context) -> assertThat(context.complete(RECEIPT)).isTrue());
		assertThat(early).isCompletedWithValue(RECEIPT);
		ask(ID, (context) -> {
			assertThat(context.complete(new Receipt("other"))).isFalse();
			assertThat(context.completeExceptionally(new Declined())).isFalse();
			assertThat(context.reminders()).isEmpty();
		});
		assertThat(result()).isCompletedWithValue(RECEIPT);
		assertThat(this.hub.reference(ID).result(Object.class, Duration.ZERO).join()).isEqualTo(RECEIPT);
	}

	@Test
	void cancelledSubscriptionDoesNotAffectOtherSubscribers() {
		Mono<Receipt> result = Mono.fromFuture(() -> this.hub.reference(ID).result(Receipt.class, Duration.ofHours(1)))
			.subscribeOn(Schedulers.parallel());
		CompletableFuture<Receipt> kept = result.toFuture();
		CompletableFuture<Receipt> cancelled = result();
		Mono.fromFuture(cancelled).subscribe().dispose();
		assertThat(cancelled).isCancelled();
		this.steps.on("a", (run) -> run.context().complete(RECEIPT));
		this.hub.call(ID, new Clerk.Reactive("a")).join();
		assertThat(kept).succeedsWithin(ProcessHubTester.PATIENCE).isEqualTo(RECEIPT);
		assertThat(result.block()).isEqualTo(RECEIPT);
	}

	@Test
	void monoOfAResultTimesOutInManualTime() {
		log(ID);
		Mono<Receipt> result = Mono
			.fromFuture(() -> this.hub.reference(ID).result(Receipt.class, Duration.ofMillis(20)));
		assertThatThrownBy(() -> result.block(ProcessHubTester.PATIENCE)).isInstanceOf(CallTimeoutException.class);
	}

	@Test
	void nullIsAResult() {
		ask(ID, (context) -> context.complete(null));
		assertThat(result()).isCompletedWithValue(null);
	}

	@Test
	void exceptionIsReportedWithItsTypeAndMessage() {
		ask(ID, (context) -> context.completeExceptionally(new IOException("sold out")));
		assertFailure(result()).isInstanceOfSatisfying(ProcessCallException.class, (failure) -> {
			assertThat(failure.getExceptionType()).isEqualTo(IOException.class.getName());
			assertThat(failure.getExceptionMessage()).isEqualTo("sold out");
		});
	}

	@Test
	void resultOfAFailedAttemptIsNeverSeen() {
		CompletableFuture<Receipt> result = result();
		this.steps.on("a", (run) -> {
			run.context().complete(new Receipt("attempt " + run.attempt()));
			Assert.state(run.attempt() == 2, "Not yet");
		});
		this.hub.send(ID, new Work("a"), DURABLE).join();
		advance(15);
		assertThat(result).isCompletedWithValue(new Receipt("attempt 2"));
	}

	@Test
	void waitSurvivesPassivationAMoveAndAFailover() {
		log(ID);
		CompletableFuture<Receipt> result = result();
		advance(120);
		assertThat(this.hub.lookup(ID)).isEmpty();
		log(ID);
		TestHubNode second = this.tester.startNode("second");
		this.hub.move(ID, "second").join();
		second.kill();
		log(ID);
		this.tester.startNode("third");
		this.hub.move(ID, "third").join();
		ask(ID, (context) -> context.complete(RECEIPT));
		assertThat(result).isCompletedWithValue(RECEIPT);
	}

	@Test
	void resultNeitherActivatesItsProcessNorPreventsExpiry() {
		ask(ID, (context) -> context.complete(RECEIPT));
		advance(120);
		assertThat(result()).isCompletedWithValue(RECEIPT);
		assertThat(this.hub.lookup(ID)).isEmpty();
		this.time.advance(Duration.ofDays(91));
		assertFailure(this.hub.reference(ID).result(Receipt.class, Duration.ZERO))
			.isInstanceOf(ProcessNotFoundException.class);
	}

	@Test
	void waitingCallerGetsTheResultOfAProcessThatStopsItself() {
		this.tester.startNode("second");
		log(ID);
		this.hub.move(ID, "second").join();
		CompletableFuture<Receipt> result = result();
		ask(ID, (context) -> {
			context.complete(RECEIPT);
			context.stop();
		});
		assertThat(result).isCompletedWithValue(RECEIPT);
		assertThat(isStored(ID)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 120 })
	void deletionEndsTheWait(int idleSeconds) {
		log(ID);
		CompletableFuture<Receipt> result = result();
		advance(idleSeconds);
		this.hub.stop(ID).join();
		assertFailure(result).isInstanceOf(ProcessNotFoundException.class).hasMessageContaining("was deleted");
	}

	@Test
	void unannouncedChangeIsReadOnlyAtTheTimeout(@Autowired ProcessStore store) {
		log(ID);
		CompletableFuture<Receipt> result = result();
		advance(120);
		store.removeAsleep(this.hub.hubId(), List.of(ID));
		this.time.advance(Duration.ofHours(23));
		assertThat(result).isNotDone();
		this.time.advance(Duration.ofHours(1));
		assertFailure(result).isInstanceOf(ProcessNotFoundException.class);
	}

	@Test
	void timeoutAndCancellationEndOnlyTheirOwnWaits() {
		log(ID);
		CompletableFuture<Receipt> patient = result();
		result().cancel(true);
		CompletableFuture<Receipt> brief = this.hub.reference(ID).result(Receipt.class, Duration.ofSeconds(20));
		advance(19);
		assertThat(brief).isNotDone();
		advance(1);
		assertFailure(brief).isInstanceOf(CallTimeoutException.class);
		ask(ID, (context) -> context.complete(RECEIPT));
		assertThat(patient).isCompletedWithValue(RECEIPT);
	}

	@Test
	void shutdownOfTheCallersNodeEndsTheWait() {
		TestHubNode second = this.tester.startNode("second");
		CompletableFuture<Receipt> result = second.operations().reference(ID).result(Receipt.class, Duration.ofDays(1));
		second.stop();
		assertFailure(result).isInstanceOf(HubNotRunningException.class);
	}

	@Test
	@Tag("integration")
	@Tag("extended")
	void waitsAreBoundedAndCancellationMakesRoom() {
		List<CompletableFuture<Receipt>> waits = Stream
			.generate(() -> this.hub.reference(ID).result(Receipt.class, Duration.ofDays(1)))
			.limit(100_000)
			.toList();
		assertFailure(result()).isInstanceOf(MailboxFullException.class);
		waits.get(0).cancel(true);
		CompletableFuture<Receipt> last = result();
		this.steps.on("a", (run) -> run.context().complete(RECEIPT));
		this.hub.call(ID, "a").join();
		this.tester.awaitQuiet(Duration.ofMinutes(2));
		assertThat(last).isCompletedWithValue(RECEIPT);
	}

	@Test
	void misuseIsReportedWithItsRemedy() {
		assertThatIllegalStateException()
			.isThrownBy(() -> this.hub.reference("plain-1").result(Receipt.class, Duration.ZERO))
			.withMessageContaining("durable = STORE");
		this.steps.on("a", (run) -> run.context().complete(RECEIPT));
		assertFailure(this.hub.call("plain-1", new Work("a"))).hasMessageContaining("durable = STORE");
		assertFailure(this.hub.reference("unknown").result(Receipt.class, Duration.ofDays(1)))
			.isInstanceOf(ProcessNotFoundException.class);
		assertThatThrownBy(() -> ask(ID, (context) -> context.complete(List.of(RECEIPT))))
			.hasMessageContaining("Put it into a record");
		assertThatThrownBy(() -> ask(ID, (context) -> context.self().result(Receipt.class, Duration.ofDays(1)).join()))
			.hasMessageContaining("needs the process itself");
		ask(ID, (context) -> context.complete("text"));
		assertThatIllegalStateException().isThrownBy(() -> this.steps.runs("ask").get(0).context().complete(RECEIPT))
			.withMessageContaining("on the thread of a handler");
		assertFailure(result()).isInstanceOf(MessageSerializationException.class)
			.hasMessageContaining("java.lang.String");
	}

	private CompletableFuture<Receipt> result() {
		CompletableFuture<Receipt> result = this.hub.reference(ID).result(Receipt.class, Duration.ofDays(1));
		this.tester.awaitQuiet();
		return result;
	}

	private AbstractThrowableAssert<?, ?> assertFailure(CompletableFuture<?> future) {
		this.tester.awaitQuiet();
		return assertThatThrownBy(() -> future.getNow(null)).cause();
	}

}
