/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package example.coroutines

import io.processhub.ProcessCallException
import io.processhub.ProcessHubOperations
import io.processhub.ProcessSpec
import io.processhub.annotation.Durability
import io.processhub.annotation.HubProcess
import io.processhub.annotation.OnMessage
import io.processhub.annotation.ProcessState
import io.processhub.client.ProcessProxy
import io.processhub.context.HubConfigurationException
import io.processhub.context.HubProcessScanner
import io.processhub.supervisor.handler.MethodInvocation
import io.processhub.test.ManualTime
import io.processhub.test.ProcessHubTest
import io.processhub.test.ProcessHubTester
import io.r2dbc.h2.H2ConnectionFactory
import io.r2dbc.spi.ConnectionFactory
import java.io.IOException
import java.time.Duration
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.async
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.asCoroutineContext
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.withTimeoutOrNull
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.extension.ExtendWith
import org.mockito.Mockito.mock
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.r2dbc.connection.R2dbcTransactionManager
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.r2dbc.core.await
import org.springframework.r2dbc.core.flow
import org.springframework.test.context.ContextConfiguration
import org.springframework.transaction.PlatformTransactionManager
import org.springframework.transaction.ReactiveTransactionManager
import org.springframework.transaction.TransactionManager
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.config.TransactionManagementConfigUtils
import reactor.core.publisher.Mono
import reactor.util.context.Context

/**
 * Tests for suspending functions in clients and handlers.
 */
@ProcessHubTest(properties = ["processhub.messages.propagate=tenant"])
@ContextConfiguration(classes = [CoroutineTests.Application::class])
@ExtendWith(OutputCaptureExtension::class)
class CoroutineTests @Autowired constructor(
	private val hub: ProcessHubOperations,
	private val tester: ProcessHubTester,
	private val time: ManualTime,
	private val gateway: Gateway,
	private val database: DatabaseClient,
) {

	private val wallet = hub.client(Wallet::class.java, "anna")

	@BeforeEach
	fun startWallets() {
		listOf("anna", "ben").forEach { hub.start(ProcessSpec.of(it, "wallet")).join().orThrow() }
	}

	@Test
	fun valuesAndExceptionsReachTheCallerOnTheSameAndOnAnotherNode() = test {
		repeat(2) {
			assertThat(wallet.deposit(2) as Any).isSameAs(Unit)
			assertThat(wallet.balance()).isEqualTo(2 + 2 * it)
			assertThat(wallet.nickname()).isNull()
			assertThat(wallet.owner(false).name).isEqualTo("Anna")
			assertThat(wallet.owner(true).name).isEqualTo("Anna")
			assertThat(assertThrows<IOException> { wallet.fail() }).hasMessage("Offline")
			assertThrows<ProcessCallException> { wallet.timeOut() }
			hub.move("anna", tester.startNode("node-$it").name()).join()
		}
	}

	@Test
	fun replyThatArrivesBeforeTheCallerSuspendsIsEquivalent() = test {
		val target = object : ProcessProxy.Target {
			override fun id() = "anna"
			override fun hub() = "default"
			override fun type() = null
			override fun send(message: Any) = error("Not a call")
			override fun call(message: Any, replyType: Class<*>?): CompletableFuture<Any?> =
				if (replyType != null) CompletableFuture.completedFuture(Owner("Anna"))
				else CompletableFuture.failedFuture(IOException("Offline"))
		}
		val immediate = ProcessProxy.create(Wallet::class.java, target, ProcessProxy.Mode.CLIENT)
		assertThat(immediate.owner(false).name).isEqualTo("Anna")
		assertThrows<IOException> { immediate.fail() }
	}

	@Test
	fun childCoroutinesNeverRunInParallel() = test {
		assertThat(wallet.depositConcurrently(500)).isEqualTo(500)
	}

	@Test
	fun nextMessageWaitsAndChangesAfterASuspensionSurviveACrash() = test {
		val second = tester.startNode("second")
		hub.move("anna", second.name()).join()
		launch(start = CoroutineStart.UNDISPATCHED) { wallet.chargeAndForward("ben") }
		val next = async(start = CoroutineStart.UNDISPATCHED) { wallet.balance() }
		gateway.requests.receive().complete(10)
		assertThat(next.await()).isEqualTo(10)
		second.kill()
		time.advance(Duration.ofSeconds(2))
		assertThat(wallet.balance()).isEqualTo(10)
	}

	@Test
	fun durableMessageSentAfterASuspensionIsCommittedWithTheState() = test {
		hub.reference("anna").durable().`as`(Wallet::class.java).chargeAndForward("ben")
		gateway.requests.receive().complete(-1)
		tester.awaitQuiet()
		var retry = gateway.requests.tryReceive().getOrNull()
		while (retry == null) {
			time.advanceWithoutWaiting(Duration.ofSeconds(1))
			retry = withTimeoutOrNull(200) { gateway.requests.receive() }
		}
		retry.complete(7)
		tester.awaitQuiet()
		time.advance(Duration.ofSeconds(2))
		assertThat(wallet.balance()).isEqualTo(7)
		assertThat(hub.client(Wallet::class.java, "ben").balance()).isEqualTo(1)
	}

	@Test
	fun onMessageFunctionHandlesCallsAndReminders() = test {
		assertThat(hub.call<Int>("anna", Bonus(5, true)).await()).isZero()
		time.advance(Duration.ofSeconds(2))
		assertThat(wallet.balance()).isEqualTo(5)
	}

	@Test
	fun cancellingTheCallerCancelsAReadOnlyHandler() = test {
		val call = launch { wallet.quote() }
		gateway.requests.receive()
		call.cancel()
		assertThat(gateway.events.receive()).isEqualTo("quote ended")
		assertThat(wallet.balance()).isZero()
	}

	@Test
	fun contextIsPropagatedAcrossDispatchersAndProcesses() = test {
		withContext(Context.of("tenant", "acme").asCoroutineContext()) {
			assertThat(wallet.tenantOf("ben")).isEqualTo("acme, continued in anna for acme")
			assertThat(wallet.tenants().first()).isEqualTo("acme")
		}
	}

	@Test
	fun reactiveTransactionCoversTheHandlerAndRejectsDurableMessages() = test {
		database.sql("CREATE TABLE IF NOT EXISTS ENTRIES (AMOUNT INT)").await()
		database.sql("DELETE FROM ENTRIES").await()
		hub.start(ProcessSpec.of("ledger", "ledger")).join().orThrow()
		val ledger = hub.client(Ledger::class.java, "ledger")
		ledger.record(1)
		assertThrows<IllegalArgumentException> { ledger.record(-10) }
		assertThat(assertThrows<IllegalStateException> { ledger.record(100) })
			.hasMessageContaining("cannot join a reactive transaction")
		val total = database.sql("SELECT SUM(AMOUNT) FROM ENTRIES").map { row -> row.get(0) as Number }.flow().first()
		assertThat(total.toInt()).isEqualTo(1)
	}

	@Test
	fun suspendingHandlerWithABlockingTransactionManagerIsRefused() {
		assertThat(assertThrows<HubConfigurationException> { scan(LedgerProcess::class.java, blocking()) })
			.hasMessageContaining("'record'")
			.hasMessageContaining("would commit before the function runs")
	}

	@Test
	fun transactionThatDoesNotCoverAMonoOrTheStateIsLogged(output: CapturedOutput) {
		scan(LedgerProcess::class.java, reactive())
		scan(StoredMonoProcess::class.java, blocking())
		assertThat(output).doesNotContain("The @Transactional handler")
		scan(StoredMonoProcess::class.java, blocking(), woven = true)
		assertThat(output).contains("commits before the subscription").doesNotContain("includes neither")
		scan(StoredMonoProcess::class.java, reactive())
		assertThat(output).contains("includes neither the state")
	}

	@Test
	fun suspendingFunctionThatReturnsAFlowIsRefused() {
		assertThat(assertThrows<IllegalArgumentException> { hub.client(Feed::class.java, "anna") })
			.hasMessageContaining("remove the 'suspend' modifier")
		assertThat(assertThrows<HubConfigurationException> { scan(FeedProcess::class.java, reactive()) })
			.hasMessageContaining("remove the 'suspend' modifier")
	}

	@Test
	fun messageOfAnEarlierBlockingSignatureReachesTheSuspendingHandler() {
		val call = MethodInvocation(Wallet::class.java.name, "deposit", arrayOf("int"), arrayOf<Any?>(3))
		assertThat(hub.call<Any>("anna", call).join()).isNull()
		test { assertThat(wallet.balance()).isEqualTo(3) }
	}

	private fun blocking() = mock(PlatformTransactionManager::class.java)

	private fun reactive() = mock(ReactiveTransactionManager::class.java)

	private fun scan(process: Class<*>, manager: TransactionManager, woven: Boolean = false) {
		AnnotationConfigApplicationContext().use { context ->
			if (woven) {
				context.beanFactory.registerSingleton(TransactionManagementConfigUtils.TRANSACTION_ASPECT_BEAN_NAME, Any())
			}
			context.beanFactory.registerSingleton("transactionManager", manager)
			context.register(process)
			context.refresh()
			HubProcessScanner.scan(context.beanFactory, mapOf("default" to Durability.CLUSTER), "default")
		}
	}

	private fun test(body: suspend CoroutineScope.() -> Unit) = runBlocking { withTimeout(60_000, body) }

	interface Ledger {

		suspend fun record(amount: Int)

	}

	@HubProcess("ledger")
	open class LedgerProcess(private val database: DatabaseClient, private val hub: ProcessHubOperations) : Ledger {

		@Transactional
		override suspend fun record(amount: Int) {
			database.sql("INSERT INTO ENTRIES VALUES ($amount)").await()
			require(hub.client(Wallet::class.java, "anna").balance() + amount > 0)
			if (amount >= 100) {
				hub.reference("anna").durable().`as`(Wallet::class.java).deposit(amount)
			}
		}

	}

	@HubProcess("stored", durable = Durability.STORE)
	open class StoredMonoProcess {

		@ProcessState
		private var count = 0

		@OnMessage
		@Transactional
		open fun on(bonus: Bonus): Mono<Int> = Mono.fromSupplier { ++count }

	}

	interface Feed {

		suspend fun items(): Flow<String>

	}

	@HubProcess("feed")
	class FeedProcess : Feed {

		override suspend fun items(): Flow<String> = error("Never called")

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(proxyTargetClass = true)
	@Import(WalletProcess::class, LedgerProcess::class, Gateway::class)
	class Application {

		@Bean
		fun connectionFactory(): ConnectionFactory = H2ConnectionFactory.inMemory("coroutines")

		@Bean
		fun databaseClient(connections: ConnectionFactory) = DatabaseClient.create(connections)

		@Bean
		fun transactionManager(connections: ConnectionFactory) = R2dbcTransactionManager(connections)

	}

}
