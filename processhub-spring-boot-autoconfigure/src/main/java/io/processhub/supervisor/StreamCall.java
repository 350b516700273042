/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.supervisor.handler.MessageNames;

/**
 * The message for a call of a streaming method. Its reply identifies the source of the
 * items.
 *
 * @param call the method and its arguments
 * @param member the cluster member of the subscriber
 * @param subscription identifies the subscription on that member
 * @param lastItem the last serialized item that the subscriber has received from a
 * previous instance, or an empty array if there is none
 */
public record StreamCall(MethodCall call, String member, long subscription,
		byte[] lastItem) implements MessageNames.Named {

	@Override
	public String messageName() {
		return MessageNames.of(this.call.interfaceName(), this.call.method());
	}

}
