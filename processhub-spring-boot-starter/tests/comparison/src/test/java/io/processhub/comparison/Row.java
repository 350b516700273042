/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.util.List;
import java.util.function.Function;

import org.springframework.beans.factory.BeanFactory;

import io.processhub.comparison.contender.Contender;
import io.processhub.comparison.load.Load;

/**
 * A row of the comparison.
 *
 * @param name the name that selects the row
 * @param title the description in the table
 * @param metric the figure in the table
 * @param warmUpFactor the relative length of the warm-up, which is longer for the first
 * row that runs a part of the code
 * @param contenders ProcessHub, followed by its alternatives
 * @param load prepares a turn in the JVM of a contender
 */
record Row(String name, String title, Metric metric, int warmUpFactor, List<Contender> contenders,
		Function<BeanFactory, Load> load) {

	String group() {
		return this.metric.dependsOnSpeed() ? "times" : "counts";
	}

}
