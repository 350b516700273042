/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.stream.Collectors;

import io.micrometer.common.docs.KeyName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the tables of the guide to traces equal to the code. Written anew with
 * {@code -Ddocs.update=true}.
 */
class ObservationReferenceTests {

	private static final Path GUIDE = Path.of("..", "docs", "operate/observability.md");

	private static final String BEGIN = "<!-- begin: made from HubObservationDocumentation -->\n";

	private static final String END = "<!-- end -->\n";

	@Test
	void guideSaysWhatIsObserved() throws IOException {
		String guide = Files.readString(GUIDE);
		int begin = guide.indexOf(BEGIN);
		int end = guide.indexOf(END);
		assertThat(begin).isPositive().isLessThan(end);
		String expected = guide.substring(0, begin + BEGIN.length()) + tables() + guide.substring(end);
		if (Boolean.getBoolean("docs.update")) {
			Files.writeString(GUIDE, expected);
		}
		assertThat(GUIDE).content().isEqualTo(expected);
	}

	private static String tables() {
		StringBuilder tables = new StringBuilder(
				"| observation | what it covers | keys | keys of spans only |\n|---|---|---|---|\n");
		for (HubObservationDocumentation each : HubObservationDocumentation.values()) {
			tables.append("| `%s` | %s | %s | %s |\n".formatted(each.defaultName(), each.description(),
					names(each.getLowCardinalityKeyNames()), names(each.getHighCardinalityKeyNames())));
		}
		tables.append("\n| key | what it says |\n|---|---|\n");
		for (HubObservationKey each : EnumSet.allOf(HubObservationKey.class)) {
			tables.append("| `%s` | %s |\n".formatted(each.asString(), each.description()));
		}
		return tables.toString();
	}

	private static String names(KeyName[] keys) {
		return Arrays.stream(keys).map((key) -> "`" + key.asString() + "`").collect(Collectors.joining(", "));
	}

}
