/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A snapshot of the running handlers and the mailboxes of one node.
 *
 * @param types the types that have running handlers or waiting messages
 * @param mailboxes the deepest mailboxes, the deepest first
 * @param handlers the slowest running handler of each method, the slowest first
 */
public record ProcessLoad(List<Type> types, List<Mailbox> mailboxes, List<Handler> handlers) {

	/**
	 * The maximum number of mailboxes, and of handlers, that a report lists.
	 */
	public static final int LISTED = 10;

	public int busyThreads() {
		return this.types.stream().mapToInt(Type::busyThreads).sum();
	}

	public int waitingMessages() {
		return this.types.stream().mapToInt(Type::waitingMessages).sum();
	}

	void writeTo(WireWriter writer) {
		writer.writeAll(this.types,
				(out, type) -> out.writeString(type.name())
					.writeInt(type.busyThreads())
					.writeInt(type.waitingMessages())
					.writeInt(type.deepestMailbox())
					.writeLong(type.longestHandler().toMillis())
					.writeInt(type.maxConcurrency())
					.writeInt(type.waitingForPermit()));
		writer.writeAll(this.mailboxes,
				(out, mailbox) -> out.writeString(mailbox.process())
					.writeString(mailbox.type())
					.writeInt(mailbox.depth())
					.writeLong(mailbox.bytes()));
		writer.writeAll(this.handlers,
				(out, handler) -> out.writeString(handler.process())
					.writeString(handler.type())
					.writeString(handler.method())
					.writeLong(handler.duration().toMillis())
					.writeInt(handler.count())
					.writeOptionalString(handler.thread())
					.writeAll(handler.stack(), WireWriter::writeString));
	}

	static ProcessLoad readFrom(WireReader reader) {
		return new ProcessLoad(
				reader.readAll((in) -> new Type(in.readString(), in.readInt(), in.readInt(), in.readInt(),
						Duration.ofMillis(in.readLong()), in.readInt(), in.readInt())),
				reader.readAll((in) -> new Mailbox(in.readString(), in.readString(), in.readInt(), in.readLong())),
				reader.readAll((in) -> new Handler(in.readString(), in.readString(), in.readString(),
						Duration.ofMillis(in.readLong()), in.readInt(), in.readOptionalString(),
						in.readAll(WireReader::readString))));
	}

	/**
	 * The load of all processes of one type.
	 *
	 * @param name the name of the type
	 * @param busyThreads the number of threads that are currently running these processes
	 * @param waitingMessages the number of messages in their mailboxes
	 * @param deepestMailbox the largest number of messages in one mailbox
	 * @param longestHandler how long the oldest slow handler has been running, or zero if
	 * no handler is slow
	 * @param maxConcurrency the concurrency limit of the type, or 0 if it has none
	 * @param waitingForPermit the number of processes that wait because of that limit
	 */
	public record Type(String name, int busyThreads, int waitingMessages, int deepestMailbox, Duration longestHandler,
			int maxConcurrency, int waitingForPermit) {

	}

	/**
	 * The mailbox of one process.
	 *
	 * @param process the process id
	 * @param type the process type
	 * @param depth the number of waiting messages
	 * @param bytes their size, including that of the current message
	 */
	public record Mailbox(String process, String type, int depth, long bytes) {

	}

	/**
	 * The slowest running handler of a method.
	 *
	 * @param process the process id
	 * @param type the process type
	 * @param method the method
	 * @param duration how long the handler has been running
	 * @param count the number of slow handlers of this method, including this one
	 * @param thread the name of the handler's thread, or {@code null} if the handler has
	 * returned a future that is still pending
	 * @param stack the stack frames of that thread, the innermost first
	 */
	public record Handler(String process, String type, String method, Duration duration, int count,
			@Nullable String thread, List<String> stack) {

	}

}
