/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import org.springframework.stereotype.Component;

import io.processhub.hook.ChildDataAlter;
import io.processhub.hook.ChildDataAlterer;

/**
 * Tags each process with the tenant that its id begins with.
 */
@Component
class TenantTagger implements ChildDataAlterer {

	@Override
	public ChildDataAlter alter(ChildDataAlter data) {
		String tenant = data.spec().id().split("/")[0];
		return data.withSpec(data.spec().withTag(tenant));
	}

}
