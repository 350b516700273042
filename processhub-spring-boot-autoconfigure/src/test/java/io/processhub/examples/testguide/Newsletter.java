/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

import org.springframework.stereotype.Service;

@Service
class Newsletter {

}
