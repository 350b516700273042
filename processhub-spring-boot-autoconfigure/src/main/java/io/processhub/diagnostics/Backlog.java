/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * The durable messages of a hub that are due or have failed.
 *
 * @param groups the groups of similar messages, the largest first
 * @param complete whether all messages have been counted
 * @param failure why the store could not be read, or {@code null} if it could
 */
public record Backlog(List<Group> groups, boolean complete, @Nullable String failure) {

	/**
	 * The backlog before the first reply of the store.
	 */
	public static final Backlog UNKNOWN = new Backlog(List.of(), false, null);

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
		 * The message is due, but its process does not run.
		 */
		STUCK,

		/**
		 * The last attempt has failed.
		 */
		DEAD;

		/**
		 * Return the name for JSON and for tags.
		 */
		public String label() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	/**
	 * What the messages of a group have in common.
	 *
	 * @param status their status
	 * @param message their class, or their interface and method
	 * @param exception the class of the exception of their last attempt, which is empty
	 * unless they are retrying or dead
	 */
	public record Key(Status status, String message, String exception) {

		/**
		 * Return the key of a message.
		 * @return the key, or {@code null} if the message is only scheduled for later
		 */
		public static @Nullable Key of(MessageInfo message) {
			String error = Objects.requireNonNullElse(message.error(), "");
			String exception = error.split("[:\\s]", 2)[0];
			return switch (message.status()) {
				case WAITING -> new Key(Status.WAITING, message.name(), "");
				case STUCK -> new Key(Status.STUCK, message.name(), "");
				case FAILED -> new Key(Status.DEAD, message.name(), exception);
				case DELAYED -> (message.attempts() > 0) ? new Key(Status.RETRYING, message.name(), exception) : null;
			};
		}

		/**
		 * Return the key of a group that can be retried.
		 * @throws IllegalArgumentException if the arguments do not describe such a group
		 */
		public static Key toRetry(@Nullable String status, @Nullable String message, @Nullable String exception) {
			if (message == null || message.isEmpty() || exception == null
					|| !(Status.DEAD.label().equals(status) || Status.RETRYING.label().equals(status))) {
				throw new IllegalArgumentException(
						"Set the 'status' ('dead' or 'retrying'), the 'message' and the 'exception' of a group");
			}
			return new Key(Status.DEAD.label().equals(status) ? Status.DEAD : Status.RETRYING, message, exception);
		}

	}

	/**
	 * Similar messages.
	 *
	 * @param key what they have in common
	 * @param count their number
	 * @param oldest the one that was sent first
	 */
	public record Group(Key key, long count, MessageInfo oldest) {

		public Group plus(Group other) {
			return new Group(this.key, this.count + other.count,
					other.oldest.sentAt().isBefore(this.oldest.sentAt()) ? other.oldest : this.oldest);
		}

	}

}
