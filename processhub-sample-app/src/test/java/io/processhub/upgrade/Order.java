/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.upgrade;

import java.util.List;

/**
 * A process whose state is the list of its changes.
 */
interface Order {

	void record(Change change);

	List<Change> changes();

	Object echo(Object value);

}
