/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.Durability;

/**
 * How the state of a process type is persisted.
 *
 * @param durability the durability mode
 * @param version the {@code stateVersion} of the process class
 * @param json the JSON serializer, or {@code null} if none is available. It is needed
 * even if this node does not save the type in the database, to read state from nodes that
 * do
 * @param access reads and writes the {@code @ProcessState} fields, or {@code null} if the
 * class has none
 * @param projection the projections of the state, or {@code null} if there are none
 * @param atomic whether the changes of a failed handler are undone
 * @param journal the settings of the journal, or {@code null} if the type keeps none
 */
public record PersistenceSettings(Durability durability, int version, @Nullable JsonStateSerializer json,
		@Nullable StateAccess access, @Nullable Projection projection, boolean atomic,
		@Nullable JournalSettings journal) {

	/**
	 * The settings of a type whose state is lost with its node.
	 */
	public static final PersistenceSettings NONE = new PersistenceSettings(Durability.NONE, 1, null);

	public PersistenceSettings(Durability durability, int version, @Nullable JsonStateSerializer json) {
		this(durability, version, json, null);
	}

	public PersistenceSettings(Durability durability, int version, @Nullable JsonStateSerializer json,
			@Nullable StateAccess access) {
		this(durability, version, json, access, null);
	}

	public PersistenceSettings(Durability durability, int version, @Nullable JsonStateSerializer json,
			@Nullable StateAccess access, @Nullable Projection projection) {
		this(durability, version, json, access, projection, false);
	}

	public PersistenceSettings(Durability durability, int version, @Nullable JsonStateSerializer json,
			@Nullable StateAccess access, @Nullable Projection projection, boolean atomic) {
		this(durability, version, json, access, projection, atomic, null);
	}

	/**
	 * Return the serializer for the store, or {@code null} if the type is not stored.
	 */
	public @Nullable JsonStateSerializer storeSerializer() {
		return (this.durability == Durability.STORE) ? this.json : null;
	}

	/**
	 * Return whether the state is kept in the process store.
	 */
	public boolean isStored() {
		return storeSerializer() != null;
	}

	/**
	 * Return whether the type is stored only for its specs and reminders. A passivated
	 * process of such a type has no row unless it has something to remember.
	 */
	public boolean isStoredWithoutState() {
		JsonStateSerializer serializer = storeSerializer();
		return serializer != null && serializer.stateType() == Object.class;
	}

	/**
	 * Return whether replies wait until the state has been persisted.
	 */
	public boolean isWriteThrough() {
		return this.durability == Durability.CLUSTER || this.durability == Durability.STORE;
	}

}
