/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.upgrade;

/**
 * An enum in which the label of one constant is the name of another.
 */
enum Status {

	CHECKING("PAID"), PAID("Paid in full"), SHIPPED("On its way");

	private final String label;

	Status(String label) {
		this.label = label;
	}

	@Override
	public String toString() {
		return this.label;
	}

}
