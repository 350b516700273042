/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

import reactor.core.publisher.Mono;

import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.context.SecurityContextHolder;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "article", onDemand = "article-*")
class ArticleProcess implements Article {

	@ProcessState
	private String publishedBy = "";

	@Override
	@PreAuthorize("hasRole('EDITOR')")
	public void publish() {
		this.publishedBy = SecurityContextHolder.getContext().getAuthentication().getName();
	}

	@Override
	@PreAuthorize("isAuthenticated()")
	public Mono<String> publisher() {
		return Mono.just(this.publishedBy);
	}

}
