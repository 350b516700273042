/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.stereotype.Component;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.supervisor.definition.ProcessType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link InstanceFields} and {@link ParameterFields}.
 */
class InstanceFieldsTests {

	@ParameterizedTest
	@ValueSource(classes = { SameName.class, OtherName.class, TwoConstructors.class, OfComponent.class })
	void secondFieldOfTheTypeOfAParameterIsRefused(Class<?> type) {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan(type))
			.withMessageContaining("the fields [cached]");
	}

	@Test
	void transientSecondFieldMayReferToTheState() {
		assertThat(scan(TransientCache.class).factory().mayReferToState()).isTrue();
	}

	@Test
	void eachParameterAccountsForAField() {
		assertThat(scan(ThreeServices.class).factory().mayReferToState()).isFalse();
	}

	private static ProcessType scan(Class<?> type) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		new AnnotatedBeanDefinitionReader(beans).register(type);
		return HubProcessScanner.scan(beans, Map.of("hub", Durability.CLUSTER), "hub").get("hub").types().get("cart");
	}

	interface Prices {

	}

	@Component
	static class PriceList {

	}

	static class Cart {

		@ProcessState
		long total;

	}

	@HubProcess("cart")
	static class SameName extends Cart {

		@Nullable Prices cached;

		Prices prices;

		SameName(Prices prices) {
			this.prices = prices;
		}

	}

	@HubProcess("cart")
	static class OtherName extends Cart {

		@Nullable Prices cached;

		final Prices service;

		OtherName(Prices prices) {
			this.service = prices;
		}

	}

	@HubProcess("cart")
	static class TwoConstructors extends Cart {

		@Nullable Prices cached;

		Prices prices;

		@Autowired
		TwoConstructors(Prices prices) {
			this.prices = prices;
		}

		TwoConstructors(Prices service, long total) {
			this(service);
			this.total = total;
		}

	}

	@HubProcess("cart")
	static class OfComponent extends Cart {

		@Nullable PriceList cached;

		final PriceList prices;

		OfComponent(PriceList prices) {
			this.prices = prices;
		}

	}

	@HubProcess("cart")
	static class TransientCache extends Cart {

		transient @Nullable Prices cached;

		Prices service;

		TransientCache(Prices prices) {
			this.service = prices;
		}

	}

	@HubProcess("cart")
	static class ThreeServices extends Cart {

		Prices net;

		Prices gross;

		@Nullable Prices offers;

		ThreeServices(Prices first, Prices second) {
			this.net = first;
			this.gross = second;
		}

		@Autowired
		void use(Prices third) {
			this.offers = third;
		}

	}

}
