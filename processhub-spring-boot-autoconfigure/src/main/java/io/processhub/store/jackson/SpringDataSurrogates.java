/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.List;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;

/**
 * The records that are stored in place of Spring Data's paging types, such as
 * {@code Page} and {@code Sort}. This class is loaded only if Spring Data is present.
 */
final class SpringDataSurrogates {

	private SpringDataSurrogates() {
	}

	static List<Surrogate> all() {
		return List.of(
				new Surrogate(Sort.class, List.of(Sort.class), SortForm.class, (sort) -> SortForm.of((Sort) sort),
						(form) -> ((SortForm) form).toSort()),
				new Surrogate(Sort.Order.class, List.of(Sort.Order.class), OrderForm.class,
						(order) -> OrderForm.of((Sort.Order) order), (form) -> ((OrderForm) form).toOrder()),
				new Surrogate(Pageable.class, List.of(PageRequest.class, Pageable.unpaged().getClass()),
						PageableForm.class, (pageable) -> PageableForm.of((Pageable) pageable),
						(form) -> ((PageableForm) form).toPageable()),
				new Surrogate(Page.class, List.of(PageImpl.class), PageForm.class,
						(page) -> PageForm.of((Page<?>) page), (form) -> ((PageForm<?>) form).toPage()),
				new Surrogate(Slice.class, List.of(SliceImpl.class), SliceForm.class,
						(slice) -> SliceForm.of((Slice<?>) slice), (form) -> ((SliceForm<?>) form).toSlice()));
	}

	record OrderForm(String property, Sort.Direction direction, boolean ignoreCase, Sort.NullHandling nullHandling) {

		static OrderForm of(Sort.Order order) {
			return new OrderForm(order.getProperty(), order.getDirection(), order.isIgnoreCase(),
					order.getNullHandling());
		}

		Sort.Order toOrder() {
			return new Sort.Order(this.direction, this.property, this.ignoreCase, this.nullHandling);
		}

	}

	record SortForm(List<Sort.Order> orders) {

		static SortForm of(Sort sort) {
			return new SortForm(sort.toList());
		}

		Sort toSort() {
			return Sort.by(this.orders);
		}

	}

	/**
	 * A request for a page. A size of 0 stands for an unpaged request.
	 */
	record PageableForm(int page, int size, Sort sort) {

		static PageableForm of(Pageable pageable) {
			return pageable.isPaged()
					? new PageableForm(pageable.getPageNumber(), pageable.getPageSize(), pageable.getSort())
					: new PageableForm(0, 0, pageable.getSort());
		}

		Pageable toPageable() {
			return (this.size > 0) ? PageRequest.of(this.page, this.size, this.sort) : Pageable.unpaged(this.sort);
		}

	}

	record PageForm<T>(List<T> content, Pageable pageable, long totalElements) {

		static <T> PageForm<T> of(Page<T> page) {
			return new PageForm<>(page.getContent(), page.getPageable(), page.getTotalElements());
		}

		Page<T> toPage() {
			return new PageImpl<>(this.content, this.pageable, this.totalElements);
		}

	}

	record SliceForm<T>(List<T> content, Pageable pageable, boolean hasNext) {

		static <T> SliceForm<T> of(Slice<T> slice) {
			return new SliceForm<>(slice.getContent(), slice.getPageable(), slice.hasNext());
		}

		Slice<T> toSlice() {
			return new SliceImpl<>(this.content, this.pageable, this.hasNext);
		}

	}

}
