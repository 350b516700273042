/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.jpastate;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Ticket {

	@Id
	private String code = "";

	private String buyer = "";

	protected Ticket() {
	}

	Ticket(String code, String buyer) {
		this.code = code;
		this.buyer = buyer;
	}

}
