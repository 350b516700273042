/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.springframework.http.HttpStatus;
import org.springframework.jdbc.JdbcUpdateAffectedIncorrectNumberOfRowsException;
import org.springframework.web.server.ResponseStatusException;

import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessReference;
import io.processhub.integration.Cart.SoldOutException;
import io.processhub.integration.Cart.ThreadException;

/**
 * A process whose class implements an interface.
 */
final class CartProcess implements Cart {

	private final List<String> items = new ArrayList<>();

	@Override
	public void add(String item) throws SoldOutException {
		add(item, 1);
	}

	@Override
	public void add(String item, int count) throws SoldOutException {
		if (count > 3) {
			throw new SoldOutException(item, 3);
		}
		this.items.addAll(Collections.nCopies(count, item));
	}

	@Override
	public int count() {
		return this.items.size();
	}

	@Override
	public Optional<String> last() {
		return this.items.isEmpty() ? Optional.empty() : Optional.of(this.items.get(this.items.size() - 1));
	}

	@Override
	public CompletableFuture<String> checkOut(String address) {
		return address.isEmpty() ? CompletableFuture.failedFuture(new SoldOutException("the way", 0))
				: CompletableFuture.completedFuture(count() + " to " + address);
	}

	@Override
	public EnumMap<DayOfWeek, Integer> days(EnumSet<DayOfWeek> days) {
		EnumMap<DayOfWeek, Integer> numbers = new EnumMap<>(DayOfWeek.class);
		days.forEach((day) -> numbers.put(day, day.getValue()));
		return numbers;
	}

	@Override
	public Optional<EnumSet<DayOfWeek>> choose(String key, Map<String, List<EnumSet<DayOfWeek>>> offers) {
		return offers.getOrDefault(key, List.of()).stream().findFirst().map(EnumSet::clone);
	}

	@Override
	public void print(String file) throws IOException, SQLException {
		if (file.isEmpty()) {
			SQLException next = new SQLException("next");
			SQLException failure = new SQLException("No row", "02000", next);
			failure.setNextException(next);
			throw failure;
		}
		throw new FileNotFoundException(file);
	}

	@Override
	public int countOf(List<Cart> others) {
		return others.stream().mapToInt(Cart::count).sum();
	}

	@Override
	public ProcessReference echo(ProcessReference reference) {
		return reference;
	}

	@Override
	public void fail(String how) {
		switch (how) {
			case "status" -> throw new ResponseStatusException(HttpStatus.CONFLICT, "Somebody was quicker");
			case "rows" -> throw new JdbcUpdateAffectedIncorrectNumberOfRowsException("UPDATE", 1, 0);
			case "error" -> throw new StackOverflowError("Too deep");
			case "missing" -> {
				this.items.add("once");
				throw new ProcessNotFoundException("test", "other", "There is no process 'other'");
			}
			case "thread" -> throw new ThreadException("A thread");
			case "local" -> {
				final class LocalException extends RuntimeException {

					private static final long serialVersionUID = 1L;

				}
				throw new LocalException();
			}
			default -> throw new IllegalArgumentException(how);
		}
	}

}
