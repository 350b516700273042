/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.jpastate;

import jakarta.persistence.EntityManager;

import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "concert", onDemand = "concert-*")
class ConcertProcess {

	private final EntityManager entities;

	@ProcessState
	private int sold;

	ConcertProcess(EntityManager entities) {
		this.entities = entities;
	}

	@OnMessage
	@Transactional
	int sell(Sell sell, ProcessContext context) {
		this.sold++;
		this.entities.persist(new Ticket(context.id() + "/" + sell.seat(), sell.buyer()));
		return this.sold;
	}

}
