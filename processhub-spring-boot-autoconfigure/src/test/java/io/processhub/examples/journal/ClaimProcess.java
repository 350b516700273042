/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.journal;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "claim", onDemand = "claim-*", journal = "30d", journalContents = true)
class ClaimProcess implements Claim {

	@ProcessState
	private final List<String> items = new ArrayList<>();

	@Override
	public void file(String customer, List<String> items) {
		this.items.addAll(items);
	}

}
