/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.trace;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;

import io.processhub.cluster.Directory;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.Registration;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEnginePorts;

/**
 * Notes what passes the ports of the engine: messages, and changes of the directory.
 */
public final class TracedPorts implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof HubEngineFactory factory)) {
			return bean;
		}
		return (HubEngineFactory) (settings, strategies, types) -> {
			HubEnginePorts ports = (HubEnginePorts) Objects.requireNonNull(
					new DirectFieldAccessor(factory.create(settings, strategies, types)).getPropertyValue("ports"));
			return new HubEngine(settings, strategies, traced(ports), types);
		};
	}

	private static HubEnginePorts traced(HubEnginePorts ports) {
		return new HubEnginePorts(ports.membership(), new TracedDirectory(ports.directory()),
				new TracedMessaging(ports.messaging()), ports.broadcast(), ports.codec(), ports.scheduler(),
				ports.workers(), ports.background(), ports.userThreads(), ports.random(), ports.load(), ports.monitor(),
				ports.observations(), ports.propagation(), ports.continuations(), ports.store(), ports.memory());
	}

	private record TracedMessaging(Messaging messaging) implements Messaging {

		@Override
		public void send(String member, Lane lane, int key, byte[] message) {
			Trace.mark(switch (lane) {
				case MESSAGE -> "call is sent";
				case REPLY -> "answer is sent";
				case CONTROL -> "control message is sent";
			});
			this.messaging.send(member, lane, key, message);
		}

		@Override
		public Registration receive(MessageReceiver handler) {
			return this.messaging.receive((member, lane, message, replying) -> {
				Trace.mark(switch (lane) {
					case MESSAGE -> "call arrives";
					case REPLY -> "answer arrives";
					case CONTROL -> "control message arrives";
				});
				handler.receive(member, lane, message, replying);
			});
		}

	}

	private record TracedDirectory(Directory directory) implements Directory {

		@Override
		public CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands) {
			if (!Trace.isOn() || !claims(commands)) {
				return this.directory.execute(commands);
			}
			Trace.mark("claim is sent");
			return this.directory.execute(commands).whenComplete((replies, failure) -> Trace.mark("claim is answered"));
		}

		@Override
		public CompletionStage<Map<Integer, SlotReply>> executeBackedUp(Map<Integer, SlotCommand> commands) {
			return this.directory.executeBackedUp(commands);
		}

		@Override
		public Registration deferRebalancingWhile(BooleanSupplier failingOver) {
			return this.directory.deferRebalancingWhile(failingOver);
		}

		private static boolean claims(Map<Integer, SlotCommand> commands) {
			for (SlotCommand command : commands.values()) {
				if (command instanceof SlotCommand.Change change) {
					SlotOperation last = change.operations().get(change.operations().size() - 1);
					return last instanceof SlotOperation.Assign || last instanceof SlotOperation.Claim;
				}
			}
			return false;
		}

		@Override
		public CompletionStage<Boolean> isSafe() {
			return this.directory.isSafe();
		}

		@Override
		public List<Integer> ownedSlots() {
			return this.directory.ownedSlots();
		}

		@Override
		public boolean isOwned(int slot) {
			return this.directory.isOwned(slot);
		}

		@Override
		public String signature() {
			return this.directory.signature();
		}

	}

}
