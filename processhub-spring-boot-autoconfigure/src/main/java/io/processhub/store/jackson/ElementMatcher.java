/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.processhub.value.ValueRefusedException;

/**
 * Pairs each element of an unordered container with the matching element of the
 * container's deserialized copy. An element can match several candidates, so an earlier
 * pair may have to be reassigned (bipartite matching).
 *
 * @param <T> the type of the elements
 */
final class ElementMatcher<T> {

	private final Set<Candidate<T>> free = new LinkedHashSet<>();

	private final List<Candidate<T>> taken = new ArrayList<>();

	private final BiConsumer<T, T> comparison;

	private final Doubt doubt;

	private @Nullable ValueRefusedException difference;

	/**
	 * Create a matcher for the elements of a deserialized container.
	 * @param comparison compares an element with a candidate, and throws a
	 * {@link ValueRefusedException} if they differ
	 * @param doubt the general explanation for a difference in this container, which is
	 * reported only if no element has a more specific one
	 */
	ElementMatcher(Collection<T> candidates, BiConsumer<T, T> comparison, Doubt doubt) {
		this.doubt = doubt;
		candidates.forEach((copy) -> this.free.add(new Candidate<>(copy)));
		this.comparison = comparison;
	}

	/**
	 * Pair an element of the original container with a matching candidate.
	 * @return whether there is such a candidate
	 * @throws ValueRefusedException if all candidates differ from the element
	 */
	boolean pair(T element) {
		this.difference = null;
		boolean paired = assign(element, new HashSet<>());
		if (!paired && this.difference != null) {
			throw this.difference;
		}
		return paired;
	}

	private boolean assign(T element, Set<Candidate<T>> tried) {
		for (Candidate<T> candidate : this.free) {
			if (matches(element, candidate)) {
				this.free.remove(candidate);
				this.taken.add(candidate);
				candidate.owner = element;
				return true;
			}
		}
		for (Candidate<T> candidate : List.copyOf(this.taken)) {
			if (!tried.contains(candidate) && matches(element, candidate) && tried.add(candidate)
					&& assign(Objects.requireNonNull(candidate.owner), tried)) {
				candidate.owner = element;
				return true;
			}
		}
		return false;
	}

	private boolean matches(T element, Candidate<T> candidate) {
		try {
			this.comparison.accept(element, candidate.copy);
			return true;
		}
		catch (ValueRefusedException ex) {
			// Keep one mismatch for the error message, and prefer one that has its own
			// reason to one with the container's general reason. Most candidates do not
			// match simply because they are copies of other elements
			if (this.difference == null || (isUnspecific(this.difference) && !isUnspecific(ex))) {
				this.difference = ex;
			}
			return false;
		}
	}

	private boolean isUnspecific(ValueRefusedException refusal) {
		return refusal.getRemedy().equals(this.doubt.remedy());
	}

	/**
	 * An element of the deserialized container, and the original element that it is
	 * paired with.
	 */
	private static final class Candidate<T> {

		private final T copy;

		private @Nullable T owner;

		Candidate(T copy) {
			this.copy = copy;
		}

	}

}
