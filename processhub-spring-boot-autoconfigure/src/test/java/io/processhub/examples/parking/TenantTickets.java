/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import org.springframework.stereotype.Service;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;

/**
 * Derives process ids from tenants.
 */
@Service
class TenantTickets {

	private final ProcessHubOperations hub;

	TenantTickets(ProcessHubOperations hub) {
		this.hub = hub;
	}

	int pay(String tenant, long number, int cents) {
		return this.hub.client(Ticket.class, prefix(tenant) + number).pay(cents);
	}

	StoredPage<StoredProcessInfo> firstPage(String tenant) {
		return this.hub.stored(StoredQuery.all().withIdPrefix(prefix(tenant))).join();
	}

	private static String prefix(String tenant) {
		Assert.isTrue(tenant.matches("[a-z0-9]+"), "Invalid tenant");
		return "ticket-" + tenant + "-";
	}

}
