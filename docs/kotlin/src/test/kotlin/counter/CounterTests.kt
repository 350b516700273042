/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package counter

import io.processhub.ProcessHubOperations
import io.processhub.test.ProcessHubTest
import io.processhub.test.ProcessHubTester
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.springframework.beans.factory.annotation.Autowired

@ProcessHubTest
class CounterTests(@param:Autowired val hub: ProcessHubOperations, @param:Autowired val tester: ProcessHubTester) {

    @Test
    fun `state, answers and exceptions go from node to node`() {
        val counter = hub.client(Counter::class.java, "counter-a")
        counter.add(2)
        tester.startNode("second")
        hub.move("counter-a", "second").join()
        assertThat(counter.add(3)).isEqualTo(Total(5, 2))
        assertThat(assertThrows<NegativeAmountException> { counter.add(-1) }.amount).isEqualTo(-1)
    }
}
