/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.EnumSet;
import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.ResolvableType;

import io.processhub.annotation.FormerNames;
import io.processhub.value.FieldNames;
import io.processhub.value.RenamedClasses;
import io.processhub.value.StoredNames;

/**
 * Warns at startup about the {@link FormerNames} that Java serialization cannot apply to
 * the values that nodes exchange.
 */
final class SerializableRenamingCheck {

	private static final Log logger = LogFactory.getLog(SerializableRenamingCheck.class);

	private SerializableRenamingCheck() {
	}

	static void check(Class<?> type) {
		if (Enum.class.isAssignableFrom(type) || type.isInterface()) {
			return;
		}
		try {
			List<Field> fields = List.of(type.getDeclaredFields());
			if (Serializable.class.isAssignableFrom(type)) {
				checkClass(type, fields);
				checkConstants(type, List.of(ResolvableType.forClass(type)));
			}
			else {
				checkConstants(type,
						fields.stream()
							.filter((field) -> field.getType() == EnumSet.class)
							.map(ResolvableType::forField)
							.toList());
			}
		}
		catch (LinkageError ex) {
			logger.debug("A declared class refers to a missing class", ex);
		}
	}

	private static void checkClass(Class<?> type, List<Field> fields) {
		boolean renamed = StoredNames.isRenamed(type);
		if (renamed && Externalizable.class.isAssignableFrom(type)) {
			warn(type, "is renamed and Externalizable", "Add the new class in one release, and use it in the next");
		}
		else if (!type.isRecord() && (renamed || fields.stream().anyMatch((field) -> FieldNames.all(field).size() > 1))
				&& fields.stream().noneMatch((field) -> field.getName().equals("serialVersionUID"))) {
			warn(type, "has former names, but no serialVersionUID",
					"Declare the value that 'serialver' prints for the class of the previous release");
		}
	}

	private static void checkConstants(Class<?> owner, List<ResolvableType> serialized) {
		RenamedClasses.reachableFrom(serialized)
			.stream()
			.filter((type) -> type.isEnum() && FieldNames.hasRenamed(type))
			.forEach((type) -> warn(owner,
					"sends the renamed constants of %s with Java serialization".formatted(type.getName()),
					"Add the new constant in one release, and use it in the next"));
	}

	private static void warn(Class<?> type, String problem, String remedy) {
		logger.warn("%s %s, so calls between releases can fail. %s".formatted(type.getName(), problem, remedy));
	}

}
