/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * The durable messages of a hub that are due or have failed.
 *
 * @param groups the groups of similar messages, the largest first
 * @param tasks the backlog of each task, sorted by name
 * @param complete whether all messages have been counted
 * @param failure why the store could not be read, or {@code null} if it could
 */
public record Backlog(List<Group> groups, List<TaskBacklog> tasks, boolean complete, @Nullable String failure) {

	/**
	 * The placeholder that is used until the store has replied for the first time.
	 */
	public static final Backlog UNKNOWN = new Backlog(List.of(), List.of(), false, null);

	public long count(Status status) {
		return this.groups.stream().filter((group) -> group.key().status() == status).mapToLong(Group::count).sum();
	}

	/**
	 * The reasons why a message has not been handled.
	 */
	public enum Status {

		/**
		 * The message is due, and its process runs or starts on demand.
		 */
		WAITING,

		/**
		 * An attempt has failed, and the next one is not due yet.
		 */
		RETRYING,

		/**
		 * The message is due, but cannot be delivered because its process is not running.
		 */
		STUCK,

		/**
		 * All attempts have failed, so the message is a dead letter.
		 */
		DEAD;

		/**
		 * Return the lower-case name, which is used in JSON and in metric tags.
		 */
		public String label() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	/**
	 * The attributes by which messages are grouped.
	 *
	 * @param status the status of the messages
	 * @param message the name of the message class, or of the invoked interface and
	 * method
	 * @param exception the class of the exception from the last attempt; empty unless the
	 * messages are retrying or dead
	 */
	public record Key(Status status, String message, String exception) {

		/**
		 * Return the key of the group to which a message belongs.
		 * @return the key, or {@code null} if the message is scheduled for later and has
		 * no failed attempt
		 */
		public static @Nullable Key of(MessageInfo message) {
			String exception = FailureCause.exceptionOf(message);
			return switch (message.status()) {
				case WAITING -> new Key(Status.WAITING, message.name(), "");
				case STUCK -> new Key(Status.STUCK, message.name(), "");
				case FAILED -> new Key(Status.DEAD, message.name(), exception);
				case DELAYED -> (message.attempts() > 0) ? new Key(Status.RETRYING, message.name(), exception) : null;
			};
		}

	}

	/**
	 * A group of messages with the same key.
	 *
	 * @param key the attributes that the messages have in common
	 * @param count the number of messages
	 * @param oldest the message that was sent first
	 */
	public record Group(Key key, long count, MessageInfo oldest) {

		public Group plus(Group other) {
			return new Group(this.key, this.count + other.count,
					other.oldest.sentAt().isBefore(this.oldest.sentAt()) ? other.oldest : this.oldest);
		}

	}

}
