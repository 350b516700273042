/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the table of all meters equal to {@link HubMeter}. Written anew with
 * {@code -Ddocs.update=true}.
 */
class MeterReferenceTests {

	private static final Path PAGE = Path.of("..", "docs", "reference/meters.md");

	private static final String BEGIN = "<!-- meters: made from HubMeter by MeterReferenceTests -->\n";

	private static final String END = "<!-- end of meters -->\n";

	@Test
	void tableIsWhatTheMetersSay() throws IOException {
		String page = Files.readString(PAGE);
		String updated = page.substring(0, page.indexOf(BEGIN) + BEGIN.length()) + "\n" + table() + "\n"
				+ page.substring(page.indexOf(END));
		if (Boolean.getBoolean("docs.update")) {
			Files.writeString(PAGE, updated);
		}
		assertThat(PAGE).content().isEqualTo(updated);
	}

	static Stream<DescribedMeter> allMeters() {
		return Stream.concat(Stream.of(HubMeter.values()), Stream.of(TaskMeter.values()));
	}

	private static String table() {
		return "| meter | for Prometheus | kind | tags | |\n|---|---|---|---|---|\n"
				+ allMeters().map(MeterReferenceTests::row).collect(Collectors.joining());
	}

	private static String row(DescribedMeter meter) {
		String prometheus = new PrometheusNamingConvention().name(meter.getName(), meter.getType(),
				meter.getBaseUnit());
		String suffix = (meter.getType() == Meter.Type.COUNTER) ? "_total" : "";
		return "| `%s` | `%s` | %s | %s | %s |\n".formatted(meter.getName(), prometheus + suffix,
				meter.getType().name().toLowerCase(Locale.ROOT),
				Arrays.stream(meter.getKeyNames())
					.map(KeyName::asString)
					.filter((tag) -> !tag.equals("hub"))
					.map((tag) -> "`" + tag + "`")
					.collect(Collectors.joining(", ")),
				meter.description());
	}

}
