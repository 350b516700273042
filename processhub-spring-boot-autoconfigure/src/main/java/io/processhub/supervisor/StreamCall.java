/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.supervisor.handler.MessageNames;

/**
 * A call of a method that streams, as a message. Its answer says where the items come
 * from.
 *
 * @param call the method and its arguments
 * @param member the member of the subscriber
 * @param subscription identifies the subscription on that member
 * @param lastItem the serialized item that the subscriber has got last from another
 * instance, or no bytes if there is none
 * @since 0.1.0
 */
public record StreamCall(MethodCall call, String member, long subscription,
		byte[] lastItem) implements MessageNames.Named {

	@Override
	public String messageName() {
		return MessageNames.of(this.call.interfaceName(), this.call.method());
	}

}
