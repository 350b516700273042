/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package counter

import io.processhub.ProcessHubOperations
import io.processhub.ProcessUnavailableException
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.mockito.BDDMockito.given
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest
import org.springframework.test.context.bean.override.mockito.MockitoBean
import org.springframework.test.web.servlet.assertj.MockMvcTester

@WebMvcTest
class CounterControllerTests(@param:Autowired val web: MockMvcTester) {

    @MockitoBean
    lateinit var hub: ProcessHubOperations

    @Test
    fun `process that cannot be reached is a 503`() {
        given(hub.client(Counter::class.java, "counter-a")).willReturn(object : Counter {
            override fun add(amount: Long) = throw ProcessUnavailableException("default", "counter-a", "Away")
        })
        assertThat(web.post().uri("/counters/a").exchange().response.status).isEqualTo(503)
    }
}
