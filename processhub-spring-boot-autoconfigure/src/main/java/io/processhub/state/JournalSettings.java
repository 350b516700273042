/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Duration;

/**
 * The settings of a process type that keeps a journal.
 *
 * @param retention how long an entry is kept
 * @param contents whether entries include messages and the texts of exceptions
 */
public record JournalSettings(Duration retention, boolean contents) {

}
