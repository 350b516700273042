/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

/**
 * What happens to the state of a process when its node is lost: killed, hanging or cut
 * off. When a node leaves in order, states always move with their processes.
 * <p>
 * The JSON of a stored state follows these rules:
 * <ul>
 * <li>A state is stored whole: annotations that hide or format parts of it for the web,
 * such as {@code @JsonIgnore} and {@code @JsonFormat}, do not count. With
 * {@code @JsonIgnore}, only services, locks and references back stay out, and values that
 * may have some: those of an interface with {@code @JsonTypeInfo} whose classes are not
 * listed. Declare what else is not to be stored as {@code transient}.</li>
 * <li>A value is read back with its class, content and ordering, or is refused when it is
 * written. A sorted collection whose comparator is a lambda must be created by the
 * initializer of its field, or by the constructor of its record.</li>
 * <li>A state that is a class, not a record, should have a public constructor for its
 * {@code final} fields, but for collections and maps, which are filled. Otherwise they
 * are set by reflection, which JDK 26 warns about.</li>
 * </ul>
 *
 * @since 0.1.0
 */
public enum Durability {

	/**
	 * The state is lost, and the process begins without one on its next node.
	 */
	NONE,

	/**
	 * Every second, what has changed is copied to other members, and the process
	 * continues with the last copy. Not for loops, nor for processes that are
	 * {@link io.processhub.process.ConflictAware}, which would count twice what a copy
	 * contains. States are lost when all members stop.
	 */
	AUTO,

	/**
	 * An answer is given only when the state is in the memory of as many other members as
	 * {@code processhub.cluster.backup-count} says, so that nothing that anybody has seen
	 * is lost. A call that is repeated because a node was lost changes the state once.
	 * States are lost when all members stop. A network partition loses no acknowledged
	 * change only if the hub requires a quorum.
	 */
	CLUSTER,

	/**
	 * An answer is given only when the state is in a
	 * {@link io.processhub.store.ProcessStore store}, such as a database. Processes and
	 * states survive when all members stop.
	 */
	STORE

}
