/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Scope;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;
import io.processhub.supervisor.definition.ProcessType.InstanceFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link InjectedContext}.
 */
class InjectedContextTests {

	private final ProcessContext own = mock(ProcessContext.class);

	@Test
	void processAndWhatIsMadeForItTakeItsContext() throws Exception {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Room.class,
				Door.class)) {
			Room room = (Room) factory(context, "room").create(this.own);
			assertThat(room.context).isSameAs(this.own);
			assertThat(room.door.context).isSameAs(this.own);
		}
	}

	@Test
	void processThatNeedsItsContextIsNotMadeBefore() throws Exception {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Room.class, Door.class,
				Plain.class, Broken.class)) {
			InstanceFactory room = factory(context, "room");
			assertThat(room.prepare()).isNull();
			assertThat(room.prepare()).isNull();
			assertThat(room.create(this.own)).isInstanceOf(Room.class);
			assertThat(factory(context, "plain").prepare()).isInstanceOf(Plain.class);
			assertThatThrownBy(() -> factory(context, "broken").prepare()).hasRootCauseMessage("Broken");
		}
	}

	@Test
	void singletonHasNoContext() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Room.class,
				Door.class)) {
			factory(context, "room");
			assertThatThrownBy(() -> context.getAutowireCapableBeanFactory().createBean(Door.class))
				.hasRootCauseInstanceOf(InjectedContext.MissingContextException.class)
				.rootCause()
				.hasMessageContaining("@HubProcess");
		}
	}

	private static InstanceFactory factory(AnnotationConfigApplicationContext context, String type) {
		return HubProcessScanner.scan(context.getBeanFactory(), Map.of("orders", Durability.CLUSTER), "orders")
			.get("orders")
			.types()
			.get(type)
			.factory();
	}

	@HubProcess("room")
	static class Room {

		private final ProcessContext context;

		private final Door door;

		Room(ProcessContext context, Door door) {
			this.context = context;
			this.door = door;
		}

	}

	@Scope(BeanDefinition.SCOPE_PROTOTYPE)
	static class Door {

		@Autowired
		private ProcessContext context;

	}

	@HubProcess("plain")
	static class Plain {

	}

	@HubProcess("broken")
	static class Broken {

		Broken() {
			throw new IllegalStateException("Broken");
		}

	}

}
