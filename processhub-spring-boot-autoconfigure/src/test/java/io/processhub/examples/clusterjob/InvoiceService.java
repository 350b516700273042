/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.clusterjob;

/**
 * The service that does the work of the job.
 */
interface InvoiceService {

	void createMissingInvoices();

}
