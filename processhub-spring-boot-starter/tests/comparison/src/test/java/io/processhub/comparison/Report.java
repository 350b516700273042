/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.comparison.contender.Contender;

/**
 * Collects the samples, and formats their medians as the table of the manual.
 */
final class Report {

	private final Map<Row, Map<Contender, List<Sample>>> samples = new LinkedHashMap<>();

	void add(Row row, Contender contender, Sample sample) {
		this.samples.computeIfAbsent(row, (key) -> new LinkedHashMap<>())
			.computeIfAbsent(contender, (key) -> new ArrayList<>())
			.add(sample);
	}

	String toMarkdown() {
		StringBuilder table = new StringBuilder(
				"| operation | unit | ProcessHub | alternatives |\n|---|---|--:|---|\n");
		for (Row row : this.samples.keySet()) {
			table.append(line(row.title(), row, row.metric()));
			if (row.metric() == Metric.LATENCY) {
				table.append(line("", row, Metric.ROUND_TRIPS));
			}
		}
		return table.toString();
	}

	private String line(String title, Row row, Metric metric) {
		String alternatives = row.contenders()
			.stream()
			.skip(1)
			.map((contender) -> contender.label() + " " + median(row, contender, metric))
			.collect(Collectors.joining("; "));
		return "| %s | %s | %s | %s |\n".formatted(title, metric.unit(), median(row, row.contenders().get(0), metric),
				alternatives);
	}

	private String median(Row row, Contender contender, Metric metric) {
		double[] values = this.samples.get(row).get(contender).stream().mapToDouble(metric::of).sorted().toArray();
		return format((values[(values.length - 1) / 2] + values[values.length / 2]) / 2);
	}

	static String describe(Sample sample) {
		return Stream.of(Metric.values())
			.map((metric) -> format(metric.of(sample)) + " " + metric.unit())
			.collect(Collectors.joining(", ", "", ", JIT %.0f %%".formatted(100 * sample.compilerShare())));
	}

	static List<String> describeStatements(Sample sample) {
		return sample.statements()
			.stream()
			.map((usage) -> "%8.3f calls %9.1f pages %8.0f bytes of WAL  %s".formatted(
					sample.perOperation(usage.calls()), sample.perOperation(usage.pages()),
					sample.perOperation(usage.walBytes()), usage.sql().replaceAll("\\s+", " ")))
			.toList();
	}

	private static String format(double value) {
		return new DecimalFormat("#,##0.###").format(new BigDecimal(value, new MathContext(3)));
	}

}
