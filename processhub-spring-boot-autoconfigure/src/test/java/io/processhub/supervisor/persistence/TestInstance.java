/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.state.EncodedState;
import io.processhub.state.EncodedState.Encoding;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;

/**
 * An instance whose state is one string.
 */
final class TestInstance implements InstanceHandle {

	static final String UNREADABLE = "unreadable";
	static final String UNSERIALIZABLE = "unserializable";

	/**
	 * The callbacks around snapshots, in the order of their invocation.
	 */
	final List<String> callbacks = new ArrayList<>();

	String value;

	Runnable onBeforeCheckpoint = () -> {
	};

	boolean runnable;

	boolean crashedOverMessage;

	@Nullable String abandonedWith;

	private @Nullable Throwable crash;

	TestInstance(String value) {
		this.value = value;
	}

	static EncodedState encode(String value) {
		return new EncodedState(Encoding.BINARY, 1, value.getBytes(StandardCharsets.UTF_8));
	}

	static String decode(@Nullable EncodedState state) {
		return (state != null) ? new String(state.bytes(), StandardCharsets.UTF_8) : "";
	}

	@Override
	public EncodedState captureState() {
		Assert.state(!UNSERIALIZABLE.equals(this.value), UNSERIALIZABLE);
		return encode(this.value);
	}

	@Override
	public void verifyState(EncodedState state) {
		Assert.state(!UNREADABLE.equals(decode(state)), UNREADABLE);
	}

	@Override
	public @Nullable Snapshot copyState() {
		return captureActualState();
	}

	@Override
	public void beforeCheckpoint() {
		this.callbacks.add("before");
		this.onBeforeCheckpoint.run();
	}

	@Override
	public void includeJournalEntries(boolean last) {
		this.callbacks.add(last ? "last journal entries" : "journal entries");
	}

	@Override
	public void afterCheckpoint(Snapshot snapshot) {
		this.callbacks.add("after " + decode(snapshot.state()));
	}

	@Override
	public void revertTo(@Nullable EncodedState state) {
		this.value = decode(state);
	}

	@Override
	public void abandon(@Nullable EncodedState state) {
		this.abandonedWith = decode(state);
	}

	@Override
	public @Nullable Snapshot captureActualState() {
		return UNSERIALIZABLE.equals(this.value) ? null : Snapshot.of(captureState(), Reminders.NONE);
	}

	@Override
	public boolean keepChangesSinceReversal() {
		return true;
	}

	@Override
	public boolean isStateful() {
		return true;
	}

	@Override
	public boolean isRunnable() {
		return this.runnable;
	}

	@Override
	public Object unwrappedTarget() {
		return this.value;
	}

	@Override
	public void crash(Throwable cause) {
		this.crash = (this.crash != null) ? this.crash : cause;
	}

	@Override
	public @Nullable Throwable crash() {
		return this.crash;
	}

	@Override
	public boolean hasCrashedOverMessage() {
		return this.crashedOverMessage;
	}

}
