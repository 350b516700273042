/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.util.List;

interface Cart {

	void add(String item);

	List<String> items();

}
