/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what the page consists of.
 */
class DashboardPageTests {

	static List<Resource> files() throws IOException {
		return Arrays
			.asList(new PathMatchingResourcePatternResolver().getResources("classpath:io/processhub/dashboard/page/*"));
	}

	@Test
	void allFilesHaveAnAddress() throws IOException {
		assertThat(DashboardServlet.mappings("")).containsAll(files().stream()
			.map((file) -> "/" + file.getFilename())
			.filter((name) -> !name.equals("/index.html"))
			.toList());
	}

	@Test
	void pageIsSmall() throws IOException {
		long size = 0;
		for (Resource file : files()) {
			size += file.contentLength();
		}
		assertThat(size).isBetween(10_000L, 160_000L);
	}

	@ParameterizedTest
	@MethodSource("files")
	void nothingComesFromElsewhere(Resource file) throws IOException {
		String content = file.getContentAsString(StandardCharsets.UTF_8).replace("http://www.w3.org/2000/svg", "");
		assertThat(content).doesNotContainPattern("(?i)https?:|//[a-z]+\\.|@import|url\\(");
	}

	@ParameterizedTest
	@MethodSource("files")
	void textIsNeverTakenForMarkup(Resource file) throws IOException {
		assertThat(file.getContentAsString(StandardCharsets.UTF_8))
			.doesNotContainPattern("innerHTML|outerHTML|insertAdjacent|document\\.write|eval\\(|new Function");
	}

	@Test
	void pageHasNoScriptOrStyleOfItsOwn() throws IOException {
		String page = new PathMatchingResourcePatternResolver()
			.getResource("classpath:io/processhub/dashboard/page/index.html")
			.getContentAsString(StandardCharsets.UTF_8);
		assertThat(page).contains("<script type=\"module\" src=\"dashboard.js\"></script>")
			.doesNotContainPattern("<script(?! [^>]*src=)|<style|\\sstyle=|\\son[a-z]+=|javascript:");
	}

}
