/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;

import io.processhub.logging.Spelling;

/**
 * A valid property name that resembles a name which a user has written.
 *
 * @param elements the elements of the valid name in dashed form
 * @param distance the number of corrections that the written name needs, apart from its
 * separators
 */
record PropertyMatch(List<String> elements, int distance) {

	private static final int MAX_DISTANCE = 6;

	/**
	 * The distance that counts for an element which the written name omits.
	 */
	private static final int OMISSION = 3;

	/**
	 * Find the nearest valid name.
	 * @param type the class to which the name is bound
	 * @param words the parts of the written name, in lower case and without separators
	 */
	static Optional<PropertyMatch> nearest(ResolvableType type, List<String> words) {
		return find(type, words, MAX_DISTANCE).min(Comparator.comparingInt(PropertyMatch::distance));
	}

	private static Stream<PropertyMatch> find(ResolvableType type, List<String> words, int allowance) {
		Class<?> raw = type.toClass();
		if (words.isEmpty() || raw == Object.class) {
			return Stream.of(new PropertyMatch(words, 0));
		}
		String first = words.get(0);
		List<String> rest = words.subList(1, words.size());
		if (Map.class.isAssignableFrom(raw)) {
			ResolvableType value = type.asMap().getGeneric(1);
			// The key of a scalar value may contain separators
			return PropertyNames.names(value).isEmpty() ? Stream.of(new PropertyMatch(words, 0))
					: find(value, rest, allowance).map((match) -> match.below(first, 0));
		}
		if (type.isArray() || Collection.class.isAssignableFrom(raw)) {
			ResolvableType element = type.isArray() ? type.getComponentType() : type.asCollection().getGeneric();
			return first.matches("\\d+") ? find(element, rest, allowance).map((match) -> match.below(first, 0))
					: Stream.empty();
		}
		List<PropertyMatch> matches = new ArrayList<>();
		PropertyNames.names(type).forEach((name, nested) -> {
			for (int count = 0; count <= words.size(); count++) {
				int distance = (count == 0) ? OMISSION
						: Spelling.distance(String.join("", words.subList(0, count)), name.replace("-", ""));
				// The key of a map matches any word, so a map is never assumed to be
				// omitted
				boolean plausible = (count == 0) ? !PropertyNames.names(nested).isEmpty()
						: distance <= Spelling.tolerance(name);
				if (plausible && distance <= allowance) {
					find(nested, words.subList(count, words.size()), allowance - distance)
						.forEach((match) -> matches.add(match.below(name, distance)));
				}
			}
		});
		return matches.stream();
	}

	private PropertyMatch below(String element, int distance) {
		return new PropertyMatch(Stream.concat(Stream.of(element), this.elements.stream()).toList(),
				this.distance + distance);
	}

}
