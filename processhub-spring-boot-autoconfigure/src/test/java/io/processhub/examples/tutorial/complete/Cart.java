/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.util.List;

interface Cart {

	List<String> add(String product);

	List<String> items();

	String checkout(String card);

}
