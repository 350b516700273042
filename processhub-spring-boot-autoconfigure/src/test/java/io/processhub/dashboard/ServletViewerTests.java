/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link ServletViewer}.
 */
class ServletViewerTests {

	private final AsyncContext request = mock(AsyncContext.class);

	private final ServletOutputStream output = mock(ServletOutputStream.class);

	private ServletViewer viewer;

	@BeforeEach
	void open() throws IOException {
		ServletResponse response = mock(ServletResponse.class);
		given(this.request.getResponse()).willReturn(response);
		given(response.getOutputStream()).willReturn(this.output);
		this.viewer = new ServletViewer("orders", this.request);
	}

	@Test
	void writesWhenTheContainerIsReady() throws IOException {
		given(this.output.isReady()).willReturn(true);
		this.viewer.send(new byte[] { 'a' });
		then(this.output).should(never()).write(any(byte[].class));
		this.viewer.onWritePossible();
		then(this.output).should().write(new byte[] { 'a' });
		then(this.output).should().flush();
	}

	@Test
	void whoReadsTooSlowlyIsDropped() {
		this.viewer.onWritePossible();
		for (int i = 0; i < 32; i++) {
			this.viewer.send(new byte[] { 'a' });
		}
		assertThat(this.viewer.isClosed()).isFalse();
		this.viewer.send(new byte[] { 'a' });
		assertThat(this.viewer.isClosed()).isTrue();
		then(this.request).should().complete();
	}

	@Test
	void whoHasGoneIsForgotten() throws IOException {
		given(this.output.isReady()).willReturn(true);
		willThrow(new IOException("Broken pipe")).given(this.output).write(any(byte[].class));
		willThrow(new IllegalStateException("Already ended")).given(this.request).complete();
		this.viewer.onWritePossible();
		this.viewer.send(new byte[] { 'a' });
		this.viewer.send(new byte[] { 'b' });
		assertThat(this.viewer.isClosed()).isTrue();
		then(this.output).should(times(1)).write(any(byte[].class));
	}

	@Test
	void whoseStreamTheContainerHasTakenBackIsForgotten() throws IOException {
		given(this.output.isReady()).willReturn(true);
		willThrow(new NullPointerException("As Tomcat does")).given(this.output).flush();
		this.viewer.onWritePossible();
		this.viewer.send(new byte[] { 'a' });
		assertThat(this.viewer.isClosed()).isTrue();
		then(this.request).should().complete();
	}

	@Test
	void requestThatTheContainerHasCompletedIsNotUsedAgain() {
		given(this.output.isReady()).willReturn(true);
		this.viewer.onWritePossible();
		this.viewer.onComplete(new AsyncEvent(this.request));
		clearInvocations(this.request, this.output);
		this.viewer.send(new byte[] { 'a' });
		this.viewer.end();
		then(this.output).shouldHaveNoInteractions();
		then(this.request).shouldHaveNoInteractions();
	}

	@Test
	void endsOnce() {
		this.viewer.end();
		this.viewer.onError(new IOException());
		this.viewer.end();
		then(this.request).should(times(1)).complete();
	}

}
