/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package counter

import io.processhub.ProcessHubOperations
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController

@SpringBootApplication
class CounterApplication

@RestController
class CounterController(private val hub: ProcessHubOperations) {

    @PostMapping("/counters/{id}")
    fun add(@PathVariable id: String) = hub.client(Counter::class.java, "counter-$id").add(1)
}

fun main(args: Array<String>) {
    runApplication<CounterApplication>(*args)
}
