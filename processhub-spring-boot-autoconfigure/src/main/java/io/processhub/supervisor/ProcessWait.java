/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Collection;

/**
 * An ongoing wait of a process for other processes, recorded for deadlock detection.
 *
 * @param ids the ids of the awaited processes
 * @param starts whether the process waits for their start rather than for their replies
 * @param number identifies the wait on this node
 * @param since the value of the monotonic clock when the wait began
 * @param abort aborts the wait when it turns out to be part of a deadlock
 */
public record ProcessWait(Collection<String> ids, boolean starts, long number, long since, Runnable abort) {

}
