/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package example.coroutines

import io.processhub.MessageQuery
import io.processhub.MessageStatus
import io.processhub.ProcessHubOperations
import io.processhub.SendOptions
import io.processhub.annotation.Durability
import io.processhub.annotation.HubProcess
import io.processhub.annotation.HubTask
import io.processhub.annotation.OnFailure
import io.processhub.annotation.OnMessage
import io.processhub.annotation.OnReply
import io.processhub.annotation.ProcessState
import io.processhub.annotation.Redelivery
import io.processhub.process.ProcessContext
import io.processhub.process.TaskContext
import io.processhub.test.ManualTime
import io.processhub.test.ProcessHubTest
import io.processhub.test.ProcessHubTester
import java.time.Duration
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.test.context.ContextConfiguration

/**
 * Tests for suspending functions as tasks and as the handlers of their replies.
 */
@ProcessHubTest
@ContextConfiguration(classes = [SuspendingWorkflowTests.Application::class])
class SuspendingWorkflowTests @Autowired constructor(
	private val hub: ProcessHubOperations,
	private val tester: ProcessHubTester,
	private val time: ManualTime,
) {

	@Test
	fun replyOfASuspendingTaskReachesASuspendingHandler() {
		hub.send("greeter-1", "Anna")
		tester.awaitQuiet()
		assertThat(tester.process("greeter-1", Greeter::class.java).greeting).isEqualTo("Anna: hello 1")
	}

	@Test
	fun replyOfASuspendingTaskKeepsItsElementType() {
		hub.send("greeter-2", Count(2))
		tester.awaitQuiet()
		assertThat(tester.process("greeter-2", Greeter::class.java).greeting).isEqualTo("2: 3")
	}

	@Test
	fun taskThatReturnsAJobSucceeds() {
		assertThat(outcomeOf("greeter-3", Notify())).isEqualTo("notified")
	}

	@Test
	fun failedResultIsAFailureWithAndWithoutASuspension() {
		assertThat(outcomeOf("greeter-4", Upload(true))).isEqualTo("failed")
		assertThat(outcomeOf("greeter-5", Upload(false))).isEqualTo("failed")
	}

	@Test
	fun valueClassReachesTheReplyMethodWithAndWithoutASuspension() {
		assertThat(outcomeOf("greeter-6", Charge(true))).isEqualTo("r-1")
		assertThat(outcomeOf("greeter-7", Charge(false))).isEqualTo("r-1")
	}

	@Test
	fun timeoutCancelsTheCoroutine() {
		hub.submit(Hang()).join()
		time.advance(Duration.ofSeconds(2))
		assertThat(hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items().single().error())
			.contains("TimeoutException")
	}

	@Test
	fun taskContinuesAfterItsOwnReplacementWithAndWithoutASuspension() {
		assertThat(outcomeOf(Poll("greeter-8", false))).isEqualTo("continued: hello 1")
		assertThat(outcomeOf(Poll("greeter-9", true))).isEqualTo("continued: hello 1")
	}

	private fun outcomeOf(poll: Poll): String {
		hub.submit(poll, SendOptions.durable().key(poll.id)).join()
		tester.awaitQuiet()
		return tester.process(poll.id, Greeter::class.java).greeting
	}

	private fun outcomeOf(id: String, step: Step): String {
		hub.send(id, step)
		tester.awaitQuiet()
		return tester.process(id, Greeter::class.java).greeting
	}

	sealed interface Step

	class Notify(var customer: String = "") : Step

	class Upload(var suspends: Boolean = false) : Step

	class Charge(var suspends: Boolean = false) : Step

	class Hang(var name: String = "")

	class Poll(var id: String = "", var suspends: Boolean = false)

	@JvmInline
	value class ReceiptId(val text: String)

	class Count(var limit: Long = 0)

	@HubProcess(value = "greeter", onDemand = "greeter-*", durable = Durability.STORE)
	class Greeter {

		@field:ProcessState
		var greeting = ""

		@OnMessage
		suspend fun greet(name: String, context: ProcessContext) {
			yield()
			context.request(name)
		}

		@OnReply
		suspend fun composed(name: String, text: String) {
			yield()
			greeting = "$name: $text"
		}

		@OnMessage
		fun count(count: Count, context: ProcessContext) {
			context.request(count)
		}

		@OnReply
		fun counted(count: Count, numbers: List<Count>) {
			greeting = "${count.limit}: ${numbers.sumOf { it.limit }}"
		}

		@OnMessage
		fun begin(step: Step, context: ProcessContext) {
			context.request(step)
		}

		@OnReply
		fun notified(step: Notify) {
			greeting = "notified"
		}

		@OnReply
		fun charged(step: Charge, receipt: ReceiptId) {
			greeting = receipt.text
		}

		@OnFailure
		fun failed(step: Upload) {
			greeting = "failed"
		}

	}

	@Redelivery(maxAttempts = 1)
	class Composer {

		@HubTask
		suspend fun send(step: Notify) = coroutineScope { launch { yield() } }

		@HubTask
		suspend fun upload(step: Upload): Result<Int> = runCatching {
			if (step.suspends) yield()
			error("refused")
		}

		@HubTask
		suspend fun charge(step: Charge): ReceiptId {
			if (step.suspends) yield()
			return ReceiptId("r-1")
		}

		@HubTask(timeout = "1s")
		suspend fun hang(task: Hang) {
			awaitCancellation()
		}

		@HubTask
		suspend fun compose(name: String, task: TaskContext): String {
			yield()
			return if (name.isEmpty()) "" else "hello ${task.attempt()}"
		}

		@HubTask
		suspend fun count(count: Count): List<Count> {
			yield()
			return (1..count.limit).map { Count(it) }
		}

	}

	class Poller(private val hub: ProcessHubOperations) {

		@HubTask
		suspend fun poll(poll: Poll, task: TaskContext) {
			if (poll.suspends) yield()
			hub.submit(poll, SendOptions.durable().key(poll.id).replacing().after(Duration.ofHours(1))).await()
			hub.send(poll.id, if (task.isCancelled) "cancelled" else "continued")
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Greeter::class, Composer::class, Poller::class)
	class Application

}
