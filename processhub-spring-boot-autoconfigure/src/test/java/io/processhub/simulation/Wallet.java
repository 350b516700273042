/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.processhub.SendOptions;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;

/**
 * A stored process that only ever appends to its state. A payment begins three things
 * that must each end exactly once: a durable message to another wallet, a request to a
 * task, and a reminder.
 */
final class Wallet implements HandoverAware<String[]> {

	static final String TYPE = "wallet";

	static final int COUNT = 12;

	static final List<String> STEPS = List.of("paid", "credited", "confirmed", "settled");

	private final List<String> entries = new ArrayList<>();

	private final SimulatedMember member;

	Wallet(SimulatedMember member) {
		this.member = member;
	}

	static String id(int number) {
		return TYPE + "-" + (number % COUNT);
	}

	@OnMessage
	void pay(Integer payment, ProcessContext context) {
		this.entries.add("paid " + payment);
		this.member.hub().send(id(payment / 3), new Credit(payment), SendOptions.durable());
		context.request(new Job(payment));
		context.remind("settle-" + payment, Duration.ofMillis(payment * 997L % 5000 + 1), new Settlement(payment));
	}

	@OnMessage
	void credit(Credit credit) {
		this.entries.add("credited " + credit.payment());
	}

	@OnReply
	void confirm(Job job) {
		this.entries.add("confirmed " + job.number());
	}

	@OnMessage
	void settle(Settlement settlement) {
		this.entries.add("settled " + settlement.payment());
	}

	@OnMessage
	Integer size(Boolean question) {
		return this.entries.size();
	}

	@Override
	public String[] handoverState() {
		return this.entries.toArray(String[]::new);
	}

	@Override
	public void restoreState(String[] state) {
		this.entries.addAll(List.of(state));
	}

	record Credit(int payment) {
	}

	record Settlement(int payment) {
	}

	record Job(int number) {
	}

}
