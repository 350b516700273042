/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package counter

import io.processhub.annotation.HubProcess
import io.processhub.annotation.ProcessState

interface Counter {

    @Throws(NegativeAmountException::class)
    fun add(amount: Long): Total
}

data class Total(val sum: Long = 0, val additions: Int = 0)

class NegativeAmountException(val amount: Long) : Exception("$amount is negative")

@HubProcess("counter", onDemand = "counter-*")
class CounterProcess : Counter {

    @ProcessState
    private var total = Total()

    override fun add(amount: Long): Total {
        if (amount < 0) throw NegativeAmountException(amount)
        total = Total(total.sum + amount, total.additions + 1)
        return total
    }
}
