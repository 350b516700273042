/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package example.coroutines

import io.processhub.ProcessHubOperations
import io.processhub.annotation.HubProcess
import io.processhub.annotation.OnMessage
import io.processhub.annotation.ProcessState
import io.processhub.process.ProcessContext
import java.io.IOException
import java.time.Duration
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.slf4j.MDC

interface Wallet {

	suspend fun balance(): Int

	suspend fun deposit(amount: Int)

	suspend fun depositConcurrently(times: Int): Int

	suspend fun chargeAndForward(other: String)

	suspend fun nickname(): String?

	suspend fun owner(suspending: Boolean): Owner

	suspend fun fail()

	suspend fun timeOut()

	suspend fun quote(): Int

	suspend fun tenant(): String?

	suspend fun tenantOf(other: String): String

	fun tenants(): Flow<String>

}

@JvmInline
value class Owner(val name: String)

data class Bonus(val amount: Int, val later: Boolean)

/**
 * A remote service whose replies the test provides.
 */
class Gateway {

	val requests = Channel<CompletableDeferred<Int>>(Channel.UNLIMITED)

	val events = Channel<String>(Channel.UNLIMITED)

	suspend fun request(): Int = CompletableDeferred<Int>().also { requests.send(it) }.await()

}

@HubProcess("wallet")
class WalletProcess(private val hub: ProcessHubOperations, private val gateway: Gateway) : Wallet {

	@ProcessState
	private var balance = 0

	override suspend fun balance() = balance

	override suspend fun deposit(amount: Int) {
		balance += amount
	}

	override suspend fun depositConcurrently(times: Int): Int {
		coroutineScope {
			repeat(times) {
				launch {
					withContext(Dispatchers.Default) { yield() }
					val before = balance
					Thread.yield()
					balance = before + 1
				}
			}
		}
		return balance
	}

	override suspend fun chargeAndForward(other: String) {
		val amount = gateway.request()
		balance += amount
		hub.reference(other).durable().`as`(Wallet::class.java).deposit(1)
		check(amount > 0) { "Declined" }
	}

	override suspend fun nickname(): String? = null

	override suspend fun owner(suspending: Boolean): Owner {
		if (suspending) {
			yield()
		}
		return Owner("Anna")
	}

	override suspend fun fail(): Unit = throw IOException("Offline")

	override suspend fun timeOut(): Unit = withTimeout(1) { awaitCancellation() }

	@OnMessage(readOnly = true)
	override suspend fun quote(): Int {
		try {
			return gateway.request()
		}
		finally {
			gateway.events.trySend("quote ended")
		}
	}

	override suspend fun tenant(): String? = MDC.get("tenant")

	override suspend fun tenantOf(other: String): String {
		val seen = withContext(Dispatchers.IO) { hub.client(Wallet::class.java, other).tenant() }
		return "$seen, continued in ${MDC.get("processId")} for ${MDC.get("tenant")}"
	}

	override fun tenants() = flowOf(MDC.get("tenant") ?: "none")

	@OnMessage
	suspend fun on(bonus: Bonus, context: ProcessContext): Int {
		yield()
		if (bonus.later) {
			context.remind("bonus", Duration.ofSeconds(1), bonus.copy(later = false))
		}
		else {
			balance += bonus.amount
		}
		return balance
	}

}
