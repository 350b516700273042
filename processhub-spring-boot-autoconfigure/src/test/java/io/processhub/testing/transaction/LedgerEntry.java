/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * A row of the {@link Ledger}.
 */
@Entity
@Table(name = "LEDGER")
class LedgerEntry {

	@Id
	private String id = UUID.randomUUID().toString();

	private String account = "";

	private String entry = "";

	LedgerEntry() {
	}

	LedgerEntry(String account, String entry) {
		this.account = account;
		this.entry = entry;
	}

}
