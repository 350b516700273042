/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * A Kubernetes cluster for tests: the real control plane and DNS, and a stand-in for the
 * kubelet that runs pods as processes.
 */
@NullMarked
package io.processhub.sample.kubernetes;

import org.jspecify.annotations.NullMarked;
