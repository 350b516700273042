/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.aspectj.lang.JoinPoint;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.test.util.AopTestUtils;

import io.processhub.ProcessRole;
import io.processhub.StopReason;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.context.base.Tally;
import io.processhub.process.HandoverAware;
import io.processhub.process.HubRunnable;
import io.processhub.process.MoveAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.RoleAware;
import io.processhub.supervisor.TestHandling;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for methods that Spring's proxies of a class cannot override.
 */
class ProxyTargetsTests {

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	@AfterEach
	void close() {
		this.context.close();
	}

	@Test
	void finalHandlerSeesTheFields() throws Throwable {
		ProcessType type = type(FinalHandler.class);
		Object instance = type.factory().create();
		assertThat(TestHandling.handle(type, instance, 2)).isEqualTo(2);
		assertThat(TestHandling.handle(type, instance, "")).isEqualTo(2);
		assertThat(advised()).containsExactly("count");
	}

	@Test
	void handlerOfAnotherPackageSeesTheFields() throws Throwable {
		ProcessType type = type(OtherPackage.class);
		Object instance = type.factory().create();
		assertThat(TestHandling.handle(type, instance, 2)).isEqualTo(2);
		assertThat(TestHandling.handle(type, instance, "")).isEqualTo(2);
	}

	@Test
	void finalCallbacksSeeTheFields() throws Throwable {
		ProcessType type = type(FinalCallbacks.class);
		Object instance = type.factory().create();
		((ProcessLifecycle) instance).started(mock(ProcessContext.class));
		((RoleAware) instance).roleChanged(ProcessRole.ACTIVE);
		((HubRunnable) instance).run(mock(ProcessContext.class));
		assertThat(((MoveAware) instance).mayMove()).isTrue();
		assertThat(((HandoverAware<?>) instance).handoverState()).isEqualTo("started,ACTIVE,run");
		assertThat(TestHandling.handle(type, instance, "")).isEqualTo("started,ACTIVE,run");
		((ProcessLifecycle) instance).stopping(StopReason.STOPPED);
		FinalCallbacks process = AopTestUtils.getUltimateTargetObject(instance);
		assertThat(process.seen).containsExactly("started", "ACTIVE", "run", "STOPPED");
		assertThat(advised()).containsExactly("handoverState", "text", "stopping");
		type.factory().destroy(instance);
		assertThat(process.seen).isEmpty();
	}

	@Test
	void finalInterfaceMethodsSeeTheFields() throws Throwable {
		for (Class<?> process : List.of(FinalHandler.class, FinalCallbacks.class)) {
			ProcessType type = type(process);
			Object instance = type.factory().create();
			MethodInvocation set = MethodInvocation.of(Named.class, Named.class.getMethod("name", String.class),
					new Object[] { "anna" });
			TestHandling.handle(type, instance, set);
			MethodInvocation get = MethodInvocation.of(Named.class, Named.class.getMethod("name"), null);
			assertThat(TestHandling.handle(type, instance, get)).isEqualTo("anna");
		}
	}

	private List<String> advised() {
		return this.context.getBean(Recording.class).methods;
	}

	private ProcessType type(Class<?> process) {
		if (!this.context.isActive()) {
			this.context.register(Proxies.class, Recording.class, FinalHandler.class, OtherPackage.class,
					FinalCallbacks.class);
			this.context.refresh();
		}
		ProcessType type = HubProcessScanner
			.scan(this.context.getBeanFactory(), Map.of("orders", Durability.CLUSTER), "orders")
			.get("orders")
			.types()
			.get(process.getSimpleName());
		assertThat(type).isNotNull();
		return type;
	}

	@EnableAspectJAutoProxy(proxyTargetClass = true)
	static class Proxies {

	}

	@Aspect
	static class Recording {

		private final List<String> methods = new ArrayList<>();

		@Before("@within(io.processhub.annotation.HubProcess)")
		void record(JoinPoint called) {
			this.methods.add(called.getSignature().getName());
		}

	}

	interface Named {

		void name(String name);

		String name();

	}

	abstract static class WithName implements Named {

		private transient String name = "";

		@Override
		public final void name(String name) {
			this.name = name;
		}

		@Override
		public String name() {
			return this.name;
		}

	}

	@HubProcess("FinalHandler")
	static class FinalHandler extends WithName {

		private transient int count;

		@OnMessage
		final int add(Integer amount) {
			this.count += amount;
			return this.count;
		}

		@OnMessage
		protected int count(String query) {
			return this.count;
		}

	}

	@HubProcess("OtherPackage")
	static class OtherPackage extends Tally {

		@OnMessage
		int count(String query) {
			return this.count;
		}

	}

	@HubProcess("FinalCallbacks")
	static class FinalCallbacks extends WithName
			implements ProcessLifecycle, RoleAware, MoveAware, HubRunnable, HandoverAware<Object>, AutoCloseable {

		private final List<String> seen = new ArrayList<>();

		@Override
		public final void started(ProcessContext context) {
			this.seen.add("started");
		}

		@Override
		public final void roleChanged(ProcessRole role) {
			this.seen.add(role.name());
		}

		@Override
		public final void run(ProcessContext context) {
			this.seen.add("run");
		}

		@Override
		public final boolean mayMove() {
			return !this.seen.isEmpty();
		}

		@Override
		public Object handoverState() {
			return String.join(",", this.seen);
		}

		@Override
		public final void restoreState(Object state) {
			this.seen.add(state.toString());
		}

		@OnMessage
		String text(String query) {
			return String.join(",", this.seen);
		}

		@Override
		public void stopping(StopReason reason) {
			this.seen.add(reason.name());
		}

		@Override
		public void close() {
			this.seen.clear();
		}

	}

}
