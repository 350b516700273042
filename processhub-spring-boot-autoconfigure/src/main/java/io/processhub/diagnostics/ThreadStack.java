/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The stack of a thread that runs code of the application.
 *
 * @param thread the name of the thread
 * @param frames the stack frames, the innermost first
 */
public record ThreadStack(String thread, List<String> frames) {

	private static final int MAX_FRAMES = 60;

	/**
	 * Take the stack of a thread, down to the class of the hub that has invoked the
	 * application. The middle of a deep stack is omitted, because the two ends are the
	 * most informative.
	 */
	public static ThreadStack of(Thread thread, Class<?> invoker) {
		List<String> frames = new ArrayList<>(Stream.of(thread.getStackTrace())
			.takeWhile((frame) -> !frame.getClassName().equals(invoker.getName()))
			.map((frame) -> new StackTraceElement(frame.getClassName(), frame.getMethodName(), frame.getFileName(),
					frame.getLineNumber())
				.toString())
			.toList());
		if (frames.size() > MAX_FRAMES) {
			List<String> middle = frames.subList(MAX_FRAMES / 3, frames.size() - 2 * MAX_FRAMES / 3);
			String omission = "... %d more".formatted(middle.size());
			middle.clear();
			middle.add(omission);
		}
		return new ThreadStack(thread.getName(), frames);
	}

}
