/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * The random choices for one value, and the codecs that may refuse it.
 */
final class Draw {

	private static final int MAX_DEPTH = 7;

	final Random random;

	private final ClassLoader classLoader;

	private final Set<Codec> refusing = EnumSet.noneOf(Codec.class);

	private final Set<Object> lambdaSorted = Collections.newSetFromMap(new IdentityHashMap<>());

	private int depth;

	Draw(long seed, ClassLoader classLoader) {
		this.random = new Random(new java.util.SplittableRandom(seed).nextLong());
		this.classLoader = classLoader;
	}

	/**
	 * Return a value of a shape, or sometimes {@code null}.
	 */
	@Nullable Object nullable(Shape shape) {
		return (!shape.isPrimitive() && oneIn(12)) ? null : of(shape);
	}

	Object of(Shape shape) {
		this.depth++;
		try {
			return shape.values().apply(this);
		}
		finally {
			this.depth--;
		}
	}

	/**
	 * Return a number of elements, which falls with the depth.
	 */
	int size() {
		return isDeep() ? 0 : (this.depth == 1 && oneIn(30)) ? 35 : this.random.nextInt((this.depth < 3) ? 5 : 3);
	}

	boolean isDeep() {
		return this.depth >= MAX_DEPTH;
	}

	boolean oneIn(int count) {
		return this.random.nextInt(count) == 0;
	}

	@SafeVarargs
	final <T> T oneOf(T... options) {
		return options[this.random.nextInt(options.length)];
	}

	<T> T oneOf(List<T> options) {
		return options.get(this.random.nextInt(options.size()));
	}

	Class<?> generated(String name) {
		return ClassUtils.resolveClassName(GeneratedTypes.OUTER + "$" + name, this.classLoader);
	}

	/**
	 * Note that the value has a part which the manual lists as refused.
	 */
	<T> T refusable(T part, Codec... codecs) {
		this.refusing.addAll(List.of(codecs));
		return part;
	}

	/**
	 * Note the comparator of a container that may become part of the value.
	 */
	<T> T sortedBy(@Nullable Comparator<?> order, T container) {
		if (order != null && order.getClass().isHidden()) {
			this.lambdaSorted.add(container);
		}
		return container;
	}

	<T> T viewOf(Object container, T view) {
		if (isSortedByLambda(container)) {
			this.lambdaSorted.add(view);
		}
		return view;
	}

	boolean isSortedByLambda(Object container) {
		return this.lambdaSorted.contains(container);
	}

	boolean mayBeRefusedBy(Codec codec) {
		return this.refusing.contains(codec);
	}

	enum Codec {

		BETWEEN_NODES, STORED

	}

}
