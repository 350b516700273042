/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;

import org.springframework.util.Assert;

/**
 * Registers the meters of a hub as {@link HubMeter} defines them, and removes them
 * together. Tag values are passed in the order of {@link HubMeter#getKeyNames()}, without
 * the hub tag.
 */
final class RegisteredMeters {

	private final MeterRegistry registry;

	private final String hub;

	private final List<Meter> meters = new ArrayList<>();

	/**
	 * Strong references to the objects that function meters read. Micrometer holds them
	 * only weakly, so they would otherwise be garbage collected.
	 */
	private final List<Object> sources = new ArrayList<>();

	RegisteredMeters(MeterRegistry registry, String hub) {
		this.registry = registry;
		this.hub = hub;
	}

	Counter counter(HubMeter meter, String... values) {
		return track(Counter.builder(meter.getName())
			.description(meter.description())
			.baseUnit(meter.getBaseUnit())
			.tags(tags(meter, values))
			.register(this.registry));
	}

	Timer timer(HubMeter meter, String... values) {
		return track(Timer.builder(meter.getName())
			.description(meter.description())
			.tags(tags(meter, values))
			.register(this.registry));
	}

	void gauge(DescribedMeter meter, Supplier<Number> reading, String... values) {
		track(Gauge.builder(meter.getName(), reading)
			.description(meter.description())
			.baseUnit(meter.getBaseUnit())
			.tags(tags(meter, values))
			.register(this.registry));
	}

	void counter(HubMeter meter, LongSupplier count, String... values) {
		track(FunctionCounter.builder(meter.getName(), retain(count), LongSupplier::getAsLong)
			.description(meter.description())
			.tags(tags(meter, values))
			.register(this.registry));
	}

	void timer(HubMeter meter, LongAdder count, LongAdder nanos, String... values) {
		track(FunctionTimer
			.builder(meter.getName(), retain(nanos), (total) -> count.sum(), LongAdder::sum, TimeUnit.NANOSECONDS)
			.description(meter.description())
			.tags(tags(meter, values))
			.register(this.registry));
	}

	private <T> T retain(T source) {
		this.sources.add(source);
		return source;
	}

	private List<Tag> tags(DescribedMeter meter, String... values) {
		KeyName[] names = meter.getKeyNames();
		Assert.state(names.length == values.length + 1, () -> "Meter " + meter + " has other tags");
		List<Tag> tags = new ArrayList<>(names.length);
		tags.add(Tag.of(names[0].asString(), this.hub));
		for (int i = 0; i < values.length; i++) {
			tags.add(Tag.of(names[i + 1].asString(), values[i]));
		}
		return tags;
	}

	private <M extends Meter> M track(M meter) {
		this.meters.add(meter);
		return meter;
	}

	void remove() {
		this.meters.forEach(this.registry::remove);
		this.meters.clear();
	}

}
