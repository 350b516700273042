/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

import io.processhub.value.FieldNames;
import io.processhub.value.StoredNames;

/**
 * The {@link Plan} for an enum. A constant needs a type hint if the enum is not the
 * declared type, or if its JSON would be read back as another constant or could not be
 * read at all.
 */
final class EnumPlan extends Plan {

	private final @Nullable String[] hints;

	private final @Nullable String[] releasedHints;

	private final boolean nameable;

	EnumPlan(JavaType declared, Class<?> type, Mappers mappers) {
		this.hints = hints(declared, type, mappers, false);
		this.releasedHints = hints(declared, type, mappers, true);
		this.nameable = declared.hasRawClass(type) || mappers.allowed().canName(type, declared.getRawClass());
	}

	private static @Nullable String[] hints(JavaType declared, Class<?> type, Mappers mappers, boolean releasedForm) {
		return Arrays.stream(type.getEnumConstants())
			.map((constant) -> (declared.hasRawClass(type)
					&& mappers.copy(constant, declared, releasedForm) == constant) ? null
							: StoredNames.of(type) + " " + FieldNames.all((Enum<?>) constant).get(0))
			.toArray(String[]::new);
	}

	@Override
	void inspect(Object value, Position position, Inspection inspection) {
		if (this.nameable) {
			inspection.hint(position,
					(inspection.isReleasedForm() ? this.releasedHints : this.hints)[((Enum<?>) value).ordinal()]);
		}
		else {
			inspection.doubt(value, position, Doubt.UNNAMED);
		}
	}

}
