/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.logging.EscapingLog;

/**
 * Thrown by a codec when a value would not be read back with its class, content and
 * ordering. It carries the path of the offending part, its class, the reason and the
 * remedy.
 * <p>
 * A codec that writes recursively throws it with an empty path, and prepends a segment on
 * each level with {@link #inField(String)}, {@link #inElement(int)} or
 * {@link #inEntry(Object)}.
 */
public final class ValueRefusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private static final int MAX_KEY_LENGTH = 40;

	private static final int PATH_END_LENGTH = 60;

	private final String typeName;

	private final String reason;

	private final String remedy;

	private String path;

	/**
	 * Create a new {@code ValueRefusedException} with an empty path.
	 * @param type the class of the offending part
	 * @param reason a clause that follows "because", without a period
	 * @param remedy an imperative sentence, without a period
	 */
	public ValueRefusedException(Class<?> type, String reason, String remedy) {
		this("", type.getTypeName(), reason, remedy, null);
	}

	/**
	 * Create a new {@code ValueRefusedException}.
	 * @param path the path of the offending part, empty for the value itself
	 * @param typeName the name of the class of that part
	 * @param reason a clause that follows "because", without a period
	 * @param remedy an imperative sentence, without a period
	 * @param cause the cause, or {@code null} if there is none
	 */
	public ValueRefusedException(String path, String typeName, String reason, String remedy,
			@Nullable Throwable cause) {
		super(null, cause);
		this.path = path;
		this.typeName = typeName;
		this.reason = reason;
		this.remedy = remedy;
	}

	/**
	 * Find the refusal among an exception and its causes.
	 * @param failure the exception
	 * @return the outermost refusal, or {@code null} if there is none
	 */
	public static @Nullable ValueRefusedException find(@Nullable Throwable failure) {
		Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		for (Throwable each = failure; each != null && seen.add(each); each = each.getCause()) {
			if (each instanceof ValueRefusedException refusal) {
				return refusal;
			}
		}
		return null;
	}

	/**
	 * Prepend a field or a record component to the path.
	 * @param name the name of the field
	 * @return this exception
	 */
	public ValueRefusedException inField(String name) {
		return prepend(name);
	}

	/**
	 * Prepend an element of a collection or an array to the path.
	 * @param index the position of the element
	 * @return this exception
	 */
	public ValueRefusedException inElement(int index) {
		return prepend("[" + index + "]");
	}

	/**
	 * Prepend an entry of a map to the path. Only short strings, numbers and enum
	 * constants are shown as keys.
	 * @param key the key of the entry
	 * @return this exception
	 */
	public ValueRefusedException inEntry(@Nullable Object key) {
		return prepend(entrySegment(key));
	}

	/**
	 * Return how an entry of a map appears in a path.
	 * @param key the key of the entry
	 * @return the key in brackets, or {@code [*]}
	 */
	public static String entrySegment(@Nullable Object key) {
		boolean simple = key == null || key instanceof String || key instanceof Number;
		String text = (key instanceof Enum<?> constant) ? constant.name()
				: simple ? EscapingLog.escape(String.valueOf(key)) : "*";
		return "[" + ((text.length() <= MAX_KEY_LENGTH) ? text : "*") + "]";
	}

	private ValueRefusedException prepend(String segment) {
		this.path = segment + ((this.path.isEmpty() || this.path.startsWith("[")) ? "" : ".") + this.path;
		return this;
	}

	/**
	 * Return the path of the offending part, such as {@code lines[2].price}.
	 * @return the path, empty if the value itself is refused
	 */
	public String getPath() {
		return this.path;
	}

	/**
	 * Return the class of the offending part.
	 * @return the name of the class
	 */
	public String getTypeName() {
		return this.typeName;
	}

	/**
	 * Return why the part is refused.
	 * @return the reason
	 */
	public String getReason() {
		return this.reason;
	}

	/**
	 * Return the suggested change to the application.
	 * @return the remedy
	 */
	public String getRemedy() {
		return this.remedy;
	}

	@Override
	public String getMessage() {
		return "%s (%s) is refused because %s. %s".formatted(
				this.path.isEmpty() ? "The value" : "'" + shortPath() + "'", this.typeName, this.reason, this.remedy);
	}

	/**
	 * Return the path without its middle if it is long. Its beginning names the field to
	 * look at, and its end the offending part.
	 */
	private String shortPath() {
		int length = this.path.length();
		if (length <= 3 * PATH_END_LENGTH) {
			return this.path;
		}
		int head = PATH_END_LENGTH;
		while (head < 2 * PATH_END_LENGTH && !beginsSegment(head)) {
			head++;
		}
		int tail = length - PATH_END_LENGTH;
		while (tail > head && !beginsSegment(tail)) {
			tail--;
		}
		tail = Math.max(tail, length - 2 * PATH_END_LENGTH);
		return this.path.substring(0, head) + " … " + this.path.substring(tail);
	}

	private boolean beginsSegment(int index) {
		return this.path.charAt(index) == '.' || this.path.charAt(index) == '[';
	}

}
