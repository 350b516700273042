/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "jobs", onDemand = "jobs-*")
class JobsProcess {

	@ProcessState
	private final Queue<Job> jobs = new PriorityQueue<>(Comparator.comparing(Job::due));

	@OnMessage
	Job add(Job job) {
		this.jobs.add(job);
		return this.jobs.element();
	}

}
