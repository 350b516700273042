/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The names of a process type or a task, which is registered once under each of them.
 *
 * @param current the name in the code of the application
 * @param all the former names and the current one, beginning with the name under which
 * new processes or tasks are stored
 */
public record TypeNames(String current, List<String> all) {

	public static TypeNames of(String current, List<String> former) {
		return new TypeNames(current, Stream.concat(former.stream(), Stream.of(current)).distinct().toList());
	}

	public String stored() {
		return this.all.get(0);
	}

	/**
	 * Return the current name of a process type, or the given name if the type is
	 * unknown.
	 */
	public static String currentOf(String name, Map<String, ProcessType> types) {
		ProcessType type = types.get(name);
		return (type != null) ? type.currentName() : name;
	}

}
