/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The loads that run {@link Tasks}. A turn lasts from the first submission until no task
 * is left in the database.
 */
public final class TaskLoads implements Verifiable {

	private final AtomicInteger submitted = new AtomicInteger();

	private final Semaphore executions = new Semaphore(0);

	private final LongAdder sum = new LongAdder();

	private final Tasks tasks;

	private final LoadContext context;

	TaskLoads(Tasks tasks, LoadContext context) {
		this.tasks = tasks;
		this.context = context;
		tasks.onExecution((number) -> {
			this.sum.add(number);
			this.executions.release();
		});
	}

	/**
	 * Submit all tasks at once. The keys are new in each turn, so that the turn includes
	 * the start of their queues.
	 */
	public Load batch(int count, int keys) {
		int size = this.context.size(count);
		String prefix = this.submitted + "-";
		return Load.once(size, () -> {
			this.tasks.submit(IntStream.range(0, size).mapToObj((index) -> nextJob(prefix + index % keys)).toList());
			awaitCompletion(size);
		});
	}

	public Load oneByOne(int count, int callers) {
		int size = this.context.size(count);
		return Load.once(size, () -> {
			Load.repeat(callers, size, () -> this.tasks.submit(List.of(nextJob("single"))));
			awaitCompletion(size);
		});
	}

	private Tasks.Job nextJob(String key) {
		return new Tasks.Job(key, this.submitted.incrementAndGet());
	}

	private void awaitCompletion(int count) throws InterruptedException {
		Assert.state(this.executions.tryAcquire(count, 5, TimeUnit.MINUTES), "Not all tasks have run");
		Awaitility.await("an empty backlog")
			.atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(5))
			.until(() -> backlog() == 0);
	}

	private long backlog() {
		return this.context.queryNumber(this.tasks.backlogQuery());
	}

	@Override
	public String verify() {
		long count = this.submitted.get();
		assertThat(this.sum.sum()).as("sum of the numbers of the executed tasks").isEqualTo(count * (count + 1) / 2);
		assertThat(backlog()).as("backlog").isZero();
		return count + " tasks";
	}

}
