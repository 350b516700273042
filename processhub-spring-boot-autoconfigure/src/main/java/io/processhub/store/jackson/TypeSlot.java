/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.AnnotatedMember;

/**
 * A place in a value that has a declared type: a property, an element or the root. It
 * caches one {@link Plan} for each run-time class that has been found there.
 */
final class TypeSlot {

	private final Plans plans;

	private final JavaType type;

	private final @Nullable AnnotatedMember annotated;

	private final Map<Class<?>, Plan> byClass = new ConcurrentHashMap<>(4);

	private final boolean exact;

	/**
	 * Create a slot for a declared type.
	 * @param annotated the property whose {@code @JsonTypeInfo} applies, if there is one
	 */
	TypeSlot(Plans plans, JavaType type, @Nullable AnnotatedMember annotated) {
		this.plans = plans;
		this.type = type;
		this.annotated = annotated;
		Class<?> raw = type.getRawClass();
		this.exact = Scalars.isImmutable(raw) && (type.isFinal() || raw.isPrimitive()) && annotated == null;
	}

	JavaType type() {
		return this.type;
	}

	@Nullable AnnotatedMember annotated() {
		return this.annotated;
	}

	/**
	 * Return whether every value of the declared type survives a round trip unchanged, so
	 * that it need not be inspected.
	 */
	boolean isExact() {
		return this.exact;
	}

	Plan plan(@Nullable Object value) {
		Class<?> found = (value != null) ? value.getClass() : Void.class;
		Plan plan = this.byClass.get(found);
		if (plan == null) {
			plan = this.plans.create(this, found);
			this.byClass.put(found, plan);
		}
		return plan;
	}

}
