/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The processes of this node as callers: what they send, and whom they wait for.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public final class CallingProcesses {

	private final Supervision supervision;

	private final TransactionListener transactions;

	private final ThreadLocal<@Nullable CallOrigin> inheritedOrigin = new ThreadLocal<>();

	CallingProcesses(Supervision supervision) {
		this.supervision = supervision;
		this.transactions = new TransactionDispatcher(supervision);
	}

	/**
	 * Note that the process which the calling thread works on waits for others, if there
	 * is one.
	 * @param ids the processes that it waits for
	 * @param starts whether it waits for their start, rather than for their answers
	 * @param refuse ends this, should it turn out that they wait for the process in turn
	 * @return {@code false} if one of them waits for that process in turn
	 */
	public boolean beginToWait(Collection<String> ids, boolean starts, Runnable refuse) {
		return this.supervision.waits.begin(ids, starts, refuse);
	}

	/**
	 * Note that the process which the calling thread works on waits no more.
	 */
	public void endToWait() {
		this.supervision.waits.end();
	}

	/**
	 * Return what processes wait for.
	 * @return each wait that has not ended
	 */
	public Collection<Wait> waits() {
		return this.supervision.waits.all();
	}

	/**
	 * Return what a process waits for.
	 * @param id the process id
	 * @param starting whether only if it is not up yet
	 * @return that, or {@code null} if it waits for nothing
	 */
	public @Nullable Wait waiting(String id, boolean starting) {
		return (!starting || this.supervision.isStarting(id)) ? this.supervision.waits.of(id) : null;
	}

	/**
	 * Send something when the state is safe that the process has now which the calling
	 * thread works on: at once, unless that is saved before answers. It is never sent if
	 * the state is lost.
	 * @param size the size of the message in bytes
	 * @param sending sends it
	 */
	public void sendWhenSafe(int size, Runnable sending) {
		Turn current = this.supervision.waits.present();
		if (current != null) {
			current.send(sending, size);
		}
		else {
			sending.run();
		}
	}

	/**
	 * Note that the calling thread makes a call, which must not overtake the messages
	 * that its handler has sent.
	 * @return the handlers on whose behalf the call is made
	 */
	public CallOrigin beginCall() {
		Turn current = this.supervision.waits.present();
		if (current == null) {
			CallOrigin origin = this.inheritedOrigin.get();
			return (origin != null) ? origin : CallOrigin.OUTSIDE;
		}
		current.sendNow();
		int flags = Bulkhead.FROM_HANDLER;
		List<Bulkhead.Permit> permits = new ArrayList<>(0);
		for (Turn turn = current; turn != null; turn = turn.callingTurn()) {
			Envelope message = turn.current();
			flags |= (message != null) ? message.callers() : 0;
			Bulkhead bulkhead = turn.cell().load.bulkhead;
			Bulkhead.Permit permit = (bulkhead != null) ? bulkhead.permitOf(turn.cell()) : null;
			if (permit != null) {
				flags |= permit.flag();
				permits.add(permit);
			}
		}
		return new CallOrigin(flags, permits, this.inheritedOrigin);
	}

	/**
	 * Let go what the handler on the calling thread has sent, because what it does next
	 * must not overtake that.
	 */
	public void sendNow() {
		Turn current = this.supervision.waits.present();
		if (current != null) {
			current.sendNow();
		}
	}

	/**
	 * Return the listener for the transactions that processes open.
	 * @return the listener
	 */
	public TransactionListener transactions() {
		return this.transactions;
	}

	/**
	 * Return the stored process whose handler runs on the calling thread.
	 * @return the process, or {@code null} if there is none
	 * @throws io.processhub.ProcessUnavailableException if it was given up while the
	 * handler ran
	 */
	public @Nullable StoredSender storedSender() {
		Turn current = this.supervision.waits.present();
		if (current == null || current.cell().persistence().storeCommits() == null) {
			return null;
		}
		Cell cell = current.cell();
		synchronized (cell) {
			if (cell.phase() == CellPhase.Phase.GONE) {
				throw this.supervision.unavailable(cell.id);
			}
			return (current.current() != null) ? StoredSender.of(cell) : null;
		}
	}

	/**
	 * Return whether the calling thread works on a process.
	 * @param id the process id
	 * @return whether it does
	 */
	public boolean isAt(String id) {
		Turn current = this.supervision.waits.present();
		return current != null && current.cell().id.equals(id);
	}

}
