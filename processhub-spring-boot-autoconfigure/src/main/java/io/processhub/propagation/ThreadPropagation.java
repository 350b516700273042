/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.propagation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

import org.springframework.util.ClassUtils;

import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;

/**
 * Propagates the thread-local values that the application has configured by name. If a
 * {@code ThreadLocalAccessor} is registered under a name, it provides the value.
 * Otherwise the name is the key of an MDC entry. This class also adds the hub id and the
 * process id to the MDC while a handler runs.
 */
public final class ThreadPropagation implements Propagation {

	private static final Log logger = EscapingLog.of(ThreadPropagation.class);

	private static final boolean ACCESSORS = ClassUtils.isPresent("io.micrometer.context.ContextRegistry",
			ThreadPropagation.class.getClassLoader());

	private static final String HUB = "hub";

	private static final String PROCESS_ID = "processId";

	private final List<String> names;

	public ThreadPropagation(List<String> names) {
		this.names = List.copyOf(names);
	}

	@Override
	public Map<String, Object> capture() {
		if (this.names.isEmpty()) {
			return Map.of();
		}
		Map<String, Object> values = new LinkedHashMap<>();
		for (String name : this.names) {
			Object value;
			try {
				value = value(name).get();
			}
			catch (RuntimeException | Error ex) {
				throw failed(name, "could not be read", ex);
			}
			if (value != null) {
				values.put(name, value);
			}
		}
		return values;
	}

	@Override
	public Scope open(Map<String, Object> values) {
		if (values.isEmpty()) {
			return Scope.NONE;
		}
		String hub = MDC.get(HUB);
		String processId = MDC.get(PROCESS_ID);
		Deque<Runnable> restores = new ArrayDeque<>(this.names.size());
		Scope scope = () -> restores.forEach(Runnable::run);
		for (String name : this.names) {
			Object value = values.get(name);
			if (value != null) {
				try {
					ThreadValue current = value(name);
					Object before = current.get();
					if (before == null) {
						current.checkClearable();
					}
					current.set(value);
					restores.push(() -> restore(name, current, before));
				}
				catch (RuntimeException | Error ex) {
					scope.close();
					throw failed(name, "could not be given to a handler", ex);
				}
			}
		}
		if (processId != null) {
			// An accessor may have replaced the whole MDC with that of the sender
			MdcValue.set(HUB, hub);
			MdcValue.set(PROCESS_ID, processId);
		}
		return scope;
	}

	@Override
	public Executor bind(Executor executor) {
		try {
			return bind(executor, capture());
		}
		catch (IllegalStateException ex) {
			// The engine also makes requests, on threads that an accessor may reject
			logger.debug("Callbacks run without propagated values", ex);
			return executor;
		}
	}

	@Override
	public Executor bind(Executor executor, Map<String, Object> values) {
		return values.isEmpty() ? executor : (task) -> executor.execute(() -> run(task, values));
	}

	private void run(Runnable task, Map<String, Object> values) {
		Scope scope = Scope.NONE;
		try {
			scope = open(values);
		}
		catch (IllegalStateException ex) {
			// Run the task nevertheless, because a future would otherwise never complete
			logger.error("A callback runs without its propagated values", ex);
		}
		try {
			task.run();
		}
		finally {
			scope.close();
		}
	}

	private static void restore(String name, ThreadValue value, @Nullable Object before) {
		try {
			value.restore(before);
		}
		catch (RuntimeException | Error ex) {
			logger.error("The propagated value '%s' could not be reset after a handler and stays on a thread"
				.formatted(name), ex);
		}
	}

	private static IllegalStateException failed(String name, String what, Throwable cause) {
		return new IllegalStateException(
				"The value '%s' of 'processhub.messages.propagate' %s: its ThreadLocalAccessor has thrown %s"
					.formatted(name, what, ErrorText.of(cause)),
				cause);
	}

	@Override
	public Scope label(String hub, String processId) {
		String hubBefore = MDC.get(HUB);
		String idBefore = MDC.get(PROCESS_ID);
		MDC.put(HUB, hub);
		MDC.put(PROCESS_ID, EscapingLog.escape(processId));
		return () -> {
			MdcValue.set(HUB, hubBefore);
			MdcValue.set(PROCESS_ID, idBefore);
		};
	}

	private static ThreadValue value(String name) {
		ThreadValue accessed = ACCESSORS ? AccessorValue.find(name) : null;
		return (accessed != null) ? accessed : new MdcValue(name);
	}

	/**
	 * Reads and writes one thread-local value.
	 */
	interface ThreadValue {

		@Nullable Object get();

		void set(Object value);

		/**
		 * Undo the last {@link #set}.
		 */
		void restore(@Nullable Object previous);

		/**
		 * Fail if a value could not be removed again, and would therefore leak to the
		 * next task on this thread. Called only while the thread has no value.
		 */
		default void checkClearable() {
		}

	}

	private record MdcValue(String key) implements ThreadValue {

		@Override
		public @Nullable Object get() {
			return MDC.get(this.key);
		}

		@Override
		public void set(Object value) {
			MDC.put(this.key, value.toString());
		}

		@Override
		public void restore(@Nullable Object previous) {
			set(this.key, (String) previous);
		}

		private static void set(String key, @Nullable String value) {
			if (value != null) {
				MDC.put(key, value);
			}
			else {
				MDC.remove(key);
			}
		}

	}

}
