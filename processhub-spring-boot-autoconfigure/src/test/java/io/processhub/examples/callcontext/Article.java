/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

import reactor.core.publisher.Mono;

interface Article {

	void publish();

	Mono<String> publisher();

}
