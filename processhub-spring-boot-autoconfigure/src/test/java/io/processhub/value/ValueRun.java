/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.value.GeneratedTypes.Root;
import io.processhub.value.Route.Codecs;
import io.processhub.value.Route.Trip;

/**
 * Sends the values of seeds along every {@link Way}, and collects the violations.
 */
final class ValueRun {

	static final int VALUES_PER_SEED = 500;

	private static final int TYPES_PER_SEED = 25;

	private static final List<String> ALLOWED = List.of(GeneratedTypes.PACKAGE + ".",
			ValueRun.class.getPackageName() + ".");

	final List<String> violations = new ArrayList<>();

	int kept;

	int refused;

	private final UnaryOperator<Codecs> fault;

	private final Set<Way> ways;

	ValueRun(UnaryOperator<Codecs> fault, Set<Way> ways) {
		this.ways = ways;
		this.fault = fault;
	}

	void run(long seed, Path directory) throws IOException {
		GeneratedTypes types = new GeneratedTypes(seed, TYPES_PER_SEED);
		try (URLClassLoader loader = types.compile(directory)) {
			// Without a cluster, only the codec that has written a Compact schema knows
			// it
			PayloadCodec wire = HazelcastClusterCodec.create("hub", ALLOWED, loader);
			Codecs sender = this.fault.apply(new Codecs(wire, new JacksonStoreCodec(ALLOWED, loader, List::of)));
			Codecs receiver = new Codecs(wire, new JacksonStoreCodec(ALLOWED, loader, List::of));
			List<Route> routes = types.roots()
				.stream()
				.map((root) -> new Route(root, new Draw(seed, loader), sender, receiver))
				.toList();
			for (int i = 0; i < VALUES_PER_SEED; i++) {
				Root root = types.roots().get(i % TYPES_PER_SEED);
				for (Way way : this.ways) {
					String violation = check(way, routes.get(root.index()), seed * VALUES_PER_SEED + i, loader);
					if (violation != null) {
						this.violations.add("Seed %d, value %d, %s: %s%n%s".formatted(seed, i, way, violation,
								types.declarationsOf(root.shape().source() + "; " + root.initialized().source())));
					}
				}
			}
		}
	}

	private @Nullable String check(Way way, Route route, long seed, ClassLoader loader) {
		Draw draw = new Draw(seed, loader);
		for (int attempt = 1;; attempt++) {
			Trip trip;
			try {
				trip = way.trip.apply(route, draw);
			}
			catch (ClassCastException | NullPointerException ex) {
				// Some maps of the JDK throw these from equals, so a set of them cannot
				// be built
				if (attempt == 3) {
					throw ex;
				}
				continue;
			}
			return check(trip, draw.mayBeRefusedBy(way.codec));
		}
	}

	private @Nullable String check(Trip trip, boolean mayBeRefused) {
		Supplier<@Nullable Object> reader;
		try {
			reader = trip.write().get();
		}
		catch (RuntimeException | StackOverflowError ex) {
			this.refused++;
			return checkRefusal(trip.value(), ex, mayBeRefused);
		}
		Object copy;
		try {
			copy = reader.get();
		}
		catch (RuntimeException ex) {
			return "written, but not readable: " + ex;
		}
		this.kept++;
		String difference = (copy == null || trip.declared().isInstance(copy))
				? ValueComparison.difference(trip.value(), copy)
				: "a %s is no %s".formatted(copy.getClass().getName(), trip.declared().getName());
		return (difference != null) ? "changed: " + difference : null;
	}

	private static @Nullable String checkRefusal(@Nullable Object value, Throwable failure, boolean mayBeRefused) {
		ValueRefusedException refusal = ValueRefusedException.find(failure);
		if (refusal == null) {
			return "failed without a refusal: " + failure;
		}
		if (!mayBeRefused) {
			return "refused, although the manual lists it as kept: %s, caused by %s".formatted(refusal.getMessage(),
					refusal.getCause());
		}
		return (RefusalPaths.leadsToCulprit(value, refusal) && !refusal.getRemedy().isBlank()) ? null
				: "refused without a usable path: " + refusal.getMessage();
	}

}
