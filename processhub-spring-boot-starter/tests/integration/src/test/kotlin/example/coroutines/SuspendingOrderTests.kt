/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package example.coroutines

import io.processhub.IdempotencyKeyMismatchException
import io.processhub.ProcessCallException
import io.processhub.ProcessHubOperations
import io.processhub.annotation.Durability
import io.processhub.annotation.HubProcess
import io.processhub.annotation.HubTask
import io.processhub.annotation.OnFailure
import io.processhub.annotation.OnMessage
import io.processhub.annotation.OnReply
import io.processhub.annotation.ProcessState
import io.processhub.process.ProcessContext
import io.processhub.process.RequestFailure
import io.processhub.process.RequestOptions
import io.processhub.test.ManualTime
import io.processhub.test.ProcessHubTest
import io.processhub.test.ProcessHubTester
import java.time.Duration
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.future.await
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.junit.jupiter.api.assertThrows
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.AutoConfigurationPackage
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.test.context.ContextConfiguration

/**
 * Tests results, child workflows, cancellation, idempotency keys and atomic handlers with
 * suspending functions.
 */
@Timeout(30)
@ProcessHubTest
@ContextConfiguration(classes = [SuspendingOrderTests.Application::class])
class SuspendingOrderTests @Autowired constructor(
	private val hub: ProcessHubOperations,
	private val tester: ProcessHubTester,
	private val time: ManualTime,
	private val carrier: Carrier,
) {

	private val reference = hub.reference("order-1")

	private val order = reference.`as`(Order::class.java)

	@Test
	fun resultsOfChildrenAddUpToTheResultOfTheParent(): Unit = runBlocking {
		order.split(listOf(1, 2, 3))
		assertThat(result<Total>()).isEqualTo(Total(60))
		assertThat(result<Price>("order-1-2")).isEqualTo(Price(20))
	}

	@Test
	fun unitIsAResult(): Unit = runBlocking {
		order.close()
		assertThat(result<Any>()).isSameAs(Unit)
	}

	@Test
	fun cancellationReachesTheCoroutineAndTheCaller(): Unit = runBlocking {
		beginDelivery()
		order.cancel()
		assertCancelled()
	}

	@Test
	fun timeoutCancelsTheRequest(): Unit = runBlocking {
		beginDelivery()
		time.advance(Duration.ofSeconds(12))
		assertCancelled()
	}

	@Test
	fun repeatedCallGetsTheFirstReplyOnAnotherNode(): Unit = runBlocking {
		assertThat(keyed("a").add(2)).containsExactly(Total(2))
		tester.startNode("second")
		hub.move("order-1", "second").await()
		assertThat(keyed("a").add(2)).containsExactly(Total(2))
		assertThrows<IdempotencyKeyMismatchException> { keyed("a").add(3) }
		assertThat(order.add(1)).containsExactly(Total(3))
	}

	@Test
	fun unitAndValueClassesAreRepeatedAsReplies(): Unit = runBlocking {
		repeat(2) {
			assertThat(keyed("a").surcharge(Price(5))).isEqualTo(Price(5))
			keyed("b").close()
		}
	}

	@Test
	fun exceptionAfterASuspensionLeavesNoTraceAndKeepsTheKeyFree(): Unit = runBlocking {
		assertThrows<IllegalStateException> { keyed("a").failAfterChanges() }
		assertThat(keyed("a").add(1)).containsExactly(Total(1))
		order.split(listOf(1))
		assertThat(result<Total>()).isEqualTo(Total(11))
	}

	private fun keyed(key: String) = reference.withIdempotencyKey(key).`as`(Order::class.java)

	private suspend inline fun <reified T : Any> result(id: String = "order-1"): T =
		hub.reference(id).result(T::class.java, Duration.ofMinutes(1)).await()

	private suspend fun beginDelivery() {
		carrier.begun = CompletableFuture()
		carrier.ended = CompletableFuture()
		order.deliver()
		carrier.begun.await()
	}

	private suspend fun assertCancelled() {
		carrier.ended.await()
		assertThat(assertThrows<ProcessCallException> { result<Total>() }.exceptionMessage)
			.isEqualTo("cancelled: true, unknown: true")
	}

	data class Total(val cents: Int)

	@JvmInline
	value class Price(val cents: Int)

	data class Part(val items: Int)

	data class Quote(val items: Int)

	data object Deliver

	interface Order {

		suspend fun add(cents: Int): List<Total>

		suspend fun surcharge(price: Price): Price

		suspend fun split(parts: List<Int>)

		suspend fun deliver()

		suspend fun cancel()

		suspend fun close()

		suspend fun failAfterChanges()

	}

	@HubProcess(value = "order", onDemand = "order-*", durable = Durability.STORE, atomic = true)
	class OrderProcess(private val context: ProcessContext) : Order {

		@field:ProcessState
		var sum = 0

		override suspend fun add(cents: Int): List<Total> {
			yield()
			sum += cents
			return listOf(Total(sum))
		}

		override suspend fun surcharge(price: Price) = Price(add(price.cents).single().cents)

		override suspend fun split(parts: List<Int>) {
			yield()
			parts.forEach { context.request("order-1-$it", Part(it), RequestOptions.named("part").untilComplete()) }
		}

		override suspend fun deliver() {
			context.request(Deliver, RequestOptions.named("deliver").timeout(Duration.ofSeconds(10)).cancelOnTimeout())
		}

		override suspend fun cancel() {
			yield()
			context.cancelRequest("deliver")
		}

		override suspend fun close() {
			check(context.complete(Unit))
		}

		override suspend fun failAfterChanges() {
			add(100)
			split(listOf(7))
			close()
			yield()
			error("refused")
		}

		@OnMessage
		suspend fun begin(part: Part) {
			yield()
			context.request(Quote(part.items))
		}

		@OnReply
		suspend fun quoted(quote: Quote, cents: Int) {
			yield()
			context.complete(Price(cents))
		}

		@OnReply
		suspend fun priced(part: Part, price: Price) {
			add(price.cents)
			if (context.openRequests() == 0) context.complete(Total(sum))
		}

		@OnFailure
		suspend fun undelivered(request: Deliver, failure: RequestFailure) {
			yield()
			context.completeExceptionally(
				IllegalStateException("cancelled: ${failure.isCancelled}, unknown: ${failure.isOutcomeUnknown}"),
			)
		}

	}

	class Carrier {

		@Volatile
		var begun = CompletableFuture<Unit>()

		@Volatile
		var ended = CompletableFuture<Unit>()

		@HubTask
		suspend fun quote(quote: Quote) = 10 * quote.items

		@HubTask
		suspend fun deliver(request: Deliver) {
			try {
				begun.complete(Unit)
				awaitCancellation()
			} finally {
				ended.complete(Unit)
			}
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import(OrderProcess::class, Carrier::class)
	class Application

}
