/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the roles of {@link ProcessHubOperations}.
 */
class OperationRolesTests {

	@Test
	void eachMethodIsDeclaredOnce() {
		assertThat(Stream
			.concat(Stream.of(ProcessHubOperations.class), Stream.of(ProcessHubOperations.class.getInterfaces()))
			.flatMap((type) -> Stream.of(type.getDeclaredMethods()))
			.filter((method) -> !method.isSynthetic())
			.map((method) -> method.getName() + Arrays.toString(method.getParameterTypes()))).hasSizeGreaterThan(60)
			.doesNotHaveDuplicates();
	}

	@Test
	void newMethodsBelongToARole() {
		assertThat(ProcessHubOperations.class.getDeclaredMethods()).extracting(Method::getName)
			.containsExactly("hubId");
		assertThat(ProcessHubOperations.class.getInterfaces())
			.allSatisfy((role) -> assertThat(role.getInterfaces()).isEmpty());
	}

}
