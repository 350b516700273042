/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Tests for the roles of {@link ProcessHubOperations}, and for the default methods that
 * applications' own implementations inherit.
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
		assertThat(ProcessHubOperations.class.getDeclaredMethods())
			.filteredOn((method) -> !method.isAnnotationPresent(Deprecated.class))
			.extracting(Method::getName)
			.containsExactly("hubId");
		assertThat(ProcessHubOperations.class.getInterfaces())
			.allSatisfy((role) -> assertThat(role.getInterfaces()).isEmpty());
	}

	@Test
	void typedCallUsesTheUntypedCallOfAnExistingImplementation() {
		ProcessHubOperations own = mock(ProcessHubOperations.class, CALLS_REAL_METHODS);
		given(own.call("a", "count")).willReturn(CompletableFuture.completedFuture(5L));
		assertThat(own.call("a", "count", long.class).join()).isEqualTo(5);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(own.call("a", "count", String.class)::join)
			.withCauseInstanceOf(ClassCastException.class);
	}

	@Test
	void messagesToASpecUseTheStartOfAnExistingImplementation() {
		ProcessHubOperations own = mock(ProcessHubOperations.class, CALLS_REAL_METHODS);
		ProcessSpec spec = ProcessSpec.of("a", "counter");
		StartResult started = new StartResult("default", StartResult.Status.STARTED, Map.of(), List.of(), false);
		given(own.start(List.of(spec), StartOptions.defaults().withCheckExisting(false)))
			.willReturn(new StartFuture(CompletableFuture.completedFuture(started)));
		given(own.call("a", "count")).willReturn(CompletableFuture.completedFuture(5L));
		assertThat(own.call(spec, "count", Long.class).join()).isEqualTo(5);
		own.send(spec, "add");
		verify(own).send("a", "add");
	}

	@Test
	void messagingAloneCannotStartAProcess() {
		MessagingOperations own = mock(MessagingOperations.class, CALLS_REAL_METHODS);
		assertThatExceptionOfType(UnsupportedOperationException.class)
			.isThrownBy(() -> own.send(ProcessSpec.of("a", "counter"), "add"))
			.withMessageContaining("implement LifecycleOperations");
	}

	@Test
	@SuppressWarnings("deprecation")
	void rebalancingUsesTheDeprecatedMethodOfAnExistingImplementation() {
		ProcessHubOperations own = mock(ProcessHubOperations.class, CALLS_REAL_METHODS);
		given(own.isLocked()).willReturn(true);
		assertThat(own.isRebalancing()).isTrue();
	}

	@Test
	void missingMethodIsNamedWithItsClass() {
		ProcessHubOperations own = (ProcessHubOperations) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { ProcessHubOperations.class }, InvocationHandler::invokeDefault);
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(own::drain)
			.withMessage("drain() is not implemented by " + own.getClass().getName());
	}

	@Test
	void existingImplementationOfAReferenceInheritsTheNewMethods() {
		ProcessReference own = mock(ProcessReference.class, CALLS_REAL_METHODS);
		given(own.call("count")).willReturn(CompletableFuture.completedFuture(5L));
		assertThat(own.call("count", Long.class).join()).isEqualTo(5);
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(own::oneWay)
			.withMessageStartingWith("oneWay() is not implemented by ");
	}

}
