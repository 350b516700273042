/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.net.HttpURLConnection;

import org.jspecify.annotations.Nullable;

/**
 * The response to a dashboard request, independent of the web stack.
 *
 * @param status the HTTP status
 * @param type the media type
 * @param body the content
 */
record DashboardResponse(int status, String type, String body) {

	static DashboardResponse json(String json) {
		return new DashboardResponse(HttpURLConnection.HTTP_OK, "application/json", json);
	}

	static DashboardResponse text(int status, @Nullable String text) {
		return new DashboardResponse(status, "text/plain", String.valueOf(text));
	}

}
