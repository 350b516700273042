/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.time;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.convert.DurationStyle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link DurationParser}.
 */
class DurationParserTests {

	@ParameterizedTest
	@ValueSource(strings = { "0", "-0", "0s", "3ns", "3us", "3ms", "3s", "3m", "3h", "3d", "3S", "3H", "3D", "+3s",
			"-3s", "PT1M", "pt1m", "P2DT3H4M", "PT0.5S", "-PT1S" })
	void unambiguousValueMeansTheSameAsInSpringBoot(String text) {
		assertThat(DurationParser.parse(text)).isEqualTo(DurationStyle.detectAndParse(text));
	}

	@ParameterizedTest
	@ValueSource(strings = { " 90s", "90s ", "\t90s\r\n", " PT1M30S " })
	void surroundingWhitespaceIsIgnored(String text) {
		assertThat(DurationParser.parse(text)).isEqualTo(Duration.ofSeconds(90));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			7                     | has no unit           | as in 7s or 7d
			-7                    | has no unit           | Add ms, s, m, h or d
			6M                    | has an upper-case M   | Write 6m for minutes, or use days
			6MS                   | has an upper-case M   | Write 6ms for milliseconds
			6Ms                   | has an upper-case M   | Write 6ms for milliseconds
			P1M                   | counts months         | Use days, such as 30d
			p1y2m3dt4h            | counts months         | Use days, such as 30d
			1w                    | is not a duration     | Use a duration such as
			1.5s                  | is not a duration     | Use a duration such as
			10 s                  | is not a duration     | Use a duration such as
			P1Y                   | is not a duration     | Use a duration such as
			99999999999999999999s | is out of range       | Use a smaller number
			999999999999999999d   | is out of range       | Use a smaller number
			""")
	void invalidValueIsRefusedWithTheCauseAndTheRemedy(String text, String cause, String remedy) {
		assertThatIllegalArgumentException().isThrownBy(() -> DurationParser.parse(text))
			.withMessageStartingWith("'" + text + "' " + cause)
			.withMessageContaining(remedy);
	}

	@Test
	void declaredUnitAppliesOnlyToAPlainNumber() {
		assertThat(DurationParser.parse("7", ChronoUnit.DAYS)).isEqualTo(Duration.ofDays(7));
		assertThat(DurationParser.parse("7s", ChronoUnit.DAYS)).isEqualTo(Duration.ofSeconds(7));
	}

}
