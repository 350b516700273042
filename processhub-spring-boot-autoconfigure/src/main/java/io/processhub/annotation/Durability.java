/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

/**
 * Determines what happens to the state of a process when its node is lost, that is,
 * killed, unresponsive or isolated. When a node shuts down gracefully, state normally
 * moves with its process.
 * <p>
 * State is stored as JSON according to these rules:
 * <ul>
 * <li>The whole state is stored. Annotations that format properties for web responses,
 * such as {@code @JsonFormat}, have no effect. A field with {@code @JsonIgnore} is stored
 * too, unless its value cannot be stored, as with a service, a lock or a back reference.
 * To exclude a field, declare it {@code transient}.</li>
 * <li>A value is either restored with the same class, content and ordering, or rejected
 * when it is written. A sorted collection whose comparator is a lambda must be created by
 * the initializer of its field, or by the constructor of its record.</li>
 * <li>A state class that is not a record should have a public constructor for its
 * {@code final} fields, except for collections and maps, which are filled in place.
 * Otherwise the fields are set by reflection, which causes a warning on JDK 26.</li>
 * </ul>
 *
 * @since 0.1.0
 */
public enum Durability {

	/**
	 * The safest level that is available: {@link #STORE} if the application has a process
	 * store, and {@link #CLUSTER} otherwise. A type without state is stored too, so that
	 * its processes and their reminders survive a full cluster restart.
	 * <p>
	 * Two kinds of type with state cannot be stored. A replicated type must name its
	 * level, and a {@link io.processhub.process.ConflictAware} type is treated as
	 * {@link #NONE}.
	 */
	AUTO,

	/**
	 * The state is lost, and the process normally starts without state on its next node.
	 */
	NONE,

	/**
	 * Changed state is backed up to other cluster members every second, and the process
	 * resumes from the last backup. State is lost when all members stop.
	 * <p>
	 * No periodic backups are taken of a {@link io.processhub.process.HubRunnable} or of
	 * a {@link io.processhub.process.ConflictAware} process. A {@code ConflictAware}
	 * process merges the state of its instances after a network partition. If one
	 * instance had resumed from a backup of the other, the merge would count the changes
	 * in that backup twice.
	 */
	PERIODIC,

	/**
	 * A reply is sent only after the state has been backed up in the memory of
	 * {@code processhub.cluster.backup-count} other members, so no change that a caller
	 * has observed is lost. A call that the hub retries after the loss of a node is
	 * applied only once. State is lost when all members stop. Acknowledged changes
	 * survive a network partition only if the hub requires a quorum.
	 */
	CLUSTER,

	/**
	 * A reply is sent only after the state has been persisted in a
	 * {@linkplain io.processhub.store.ProcessStore store}, such as a database. Processes
	 * and their state survive a full cluster restart.
	 */
	STORE

}
