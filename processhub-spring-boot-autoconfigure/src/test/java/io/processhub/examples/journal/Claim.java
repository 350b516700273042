/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.journal;

import java.util.List;

interface Claim {

	void file(String customer, List<String> items);

}
