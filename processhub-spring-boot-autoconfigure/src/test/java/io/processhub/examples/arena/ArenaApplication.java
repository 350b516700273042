/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * A game server with the hubs {@code games} and {@code scores}.
 */
@SpringBootApplication
class ArenaApplication {

}
