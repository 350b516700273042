/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class DocumentsApplication {

}
