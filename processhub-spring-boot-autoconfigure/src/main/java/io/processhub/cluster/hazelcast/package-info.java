/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The Hazelcast implementation of the cluster interfaces. Only this package and its
 * subpackages depend on Hazelcast.
 * <p>
 * This package contains the directory, and the classes whose objects Hazelcast sends
 * between members. Their names are part of the wire format, so they must not be renamed
 * or moved to another package. The subpackages build on this package, and
 * {@code bootstrap} assembles them.
 * <p>
 * <b>Members without ProcessHub</b> on their class path cannot apply changes to the part
 * of the directory that they own, and they break the merge of <em>all</em> maps after a
 * network partition. Members that ProcessHub configures therefore reject them
 * ({@code HazelcastClusterConfig.rejectForeignMembers}). In a cluster that the
 * application configures, every data member needs the library.
 */
@NullMarked
package io.processhub.cluster.hazelcast;

import org.jspecify.annotations.NullMarked;
