/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.Assert;

import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.store.StoreCodec;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The {@link JacksonModule} beans of the application apply to the classes that need them.
 */
class ApplicationModulesTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
		.withBean(JacksonModule.class, ApplicationModulesTests::module);

	@Test
	void moduleWritesOnlyTheClassThatNeedsIt() {
		this.runner.run((context) -> {
			StoreCodec codec = context.getBean(StoreCodec.class);
			Offer offer = new Offer(List.of(Unit.PIECE), new Samples.Card("4111"));
			byte[] json = codec.write(offer, Offer.class);
			assertThat(json).asString()
				.isEqualTo(
						"{\"units\":[\"piece\"],\"card\":{\"number\":\"4111\"},\"@types\":{\"%s module\":[\"/units/0\"]}}\r\n",
						Unit.class.getName());
			assertThat(codec.read(json, Offer.class)).isEqualTo(offer);
		});
	}

	@Test
	void classWithIdentityIsRefusedWithoutItsModule() {
		assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> new JacksonStoreCodec().write(new Offer(List.of(Unit.PIECE), null), Offer.class))
			.withMessageContaining("'units[0]'");
	}

	@Test
	void allowedPackageMayStandInForObject() {
		this.runner.run((context) -> assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> context.getBean(StoreCodec.class).write(new Samples.Card("1"), Object.class))
			.withMessageContaining("allowed-packages"));
		this.runner.withPropertyValues("processhub.cluster.deserialization.allowed-packages=io.processhub.store")
			.run((context) -> {
				StoreCodec codec = context.getBean(StoreCodec.class);
				assertThat(codec.read(codec.write(new Samples.Card("1"), Object.class), Object.class))
					.isEqualTo(new Samples.Card("1"));
			});
	}

	private static JacksonModule module() {
		return new SimpleModule().addSerializer(Unit.class, ToStringSerializer.instance)
			.addSerializer(Samples.Card.class, ToStringSerializer.instance)
			.addDeserializer(Unit.class, new ValueDeserializer<>() {

				@Override
				public Unit deserialize(JsonParser parser, DeserializationContext context) {
					Assert.isTrue(parser.getString().equals("piece"), "Unknown unit");
					return Unit.PIECE;
				}

			});
	}

	record Offer(List<Unit> units, Samples.@Nullable Card card) {
	}

	static final class Unit {

		static final Unit PIECE = new Unit("piece", 1);

		private final String symbol;

		private Unit(String symbol, int count) {
			this.symbol = symbol.repeat(count);
		}

		@Override
		public String toString() {
			return this.symbol;
		}

	}

}
