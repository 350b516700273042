/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.stereotype.Service;

import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;

@ProcessHubTest(properties = "processhub.messages.propagate=tenant", time = TestTime.SYSTEM, useDefaultFilters = false,
		includeFilters = { @Filter(Service.class),
				@Filter(type = FilterType.ASSIGNABLE_TYPE, classes = ReservationProcess.class) },
		excludeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Newsletter.class),
		excludeAutoConfiguration = AopAutoConfiguration.class)
class CustomSliceTests {

	@Test
	void loadsTheSelectedBeans(@Autowired ApplicationContext context) {
		assertThat(context.getBeanNamesForType(ReservationProcess.class)).hasSize(1);
		assertThat(context.getBeanNamesForType(Mailer.class)).hasSize(1);
		assertThat(context.getBeanNamesForType(Newsletter.class)).isEmpty();
		assertThat(context.getBeanNamesForType(ManualTime.class)).isEmpty();
		assertThat(context.getBeanNamesForType(AopAutoConfiguration.class)).isEmpty();
		assertThat(context.getEnvironment().getProperty("processhub.messages.propagate")).isEqualTo("tenant");
	}

}
