/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;

import io.processhub.value.ValueRefusedException;

/**
 * Inspects a value before it is serialized. For each part of the value (a property, an
 * element or an entry), the {@link Plan} of its class checks whether deserializing the
 * declared type would restore that part. The plan then accepts the part as it is, records
 * a {@link TypeHints type hint}, refuses the value, or raises a {@link Doubt} because the
 * result depends on code of the application.
 */
final class Inspection {

	/**
	 * The maximum depth of a {@link Position}. It is above Jackson's limit of 500 levels
	 * of JSON, because some steps, such as that into an {@code Optional}, add no level.
	 */
	private static final int MAX_DEPTH = 600;

	private final TypeHints hints = new TypeHints();

	private final boolean releasedForm;

	private final Warnings warnings;

	private final Map<Object, Position> seen = new IdentityHashMap<>(8);

	private final IgnoredParts ignored;

	/**
	 * The objects whose properties are currently being visited, outermost first.
	 */
	private final List<Object> enclosing = new ArrayList<>();

	/**
	 * The innermost managed reference that is currently being visited, if any.
	 */
	private @Nullable ManagedReference managed;

	/**
	 * The number of leading entries of {@link #enclosing} that {@link #forTrial()} has
	 * copied from the outer inspection, or 0 if this is not a trial. The value on trial
	 * is refused if it refers back to one of these objects.
	 */
	private int outside;

	private @Nullable Map<Object, Doubted> doubts;

	private @Nullable Set<Object> filled;

	private @Nullable Set<Plan> unconfirmed;

	/**
	 * Create a new {@code Inspection}.
	 * @param releasedForm whether the JSON will be written as earlier releases wrote it
	 */
	Inspection(boolean releasedForm, Warnings warnings, IgnoredParts ignored) {
		this.ignored = ignored;
		this.releasedForm = releasedForm;
		this.warnings = warnings;
	}

	/**
	 * Create the inspection for a trial write, which tests whether the value of a
	 * property that is marked as ignored can be stored (see {@link IgnoredParts}). The
	 * new inspection refuses a value that refers back to an enclosing object.
	 */
	Inspection forTrial() {
		Inspection trial = new Inspection(false, Warnings.NONE, this.ignored);
		trial.enclosing.addAll(this.enclosing);
		trial.outside = this.enclosing.size();
		return trial;
	}

	/**
	 * Record that the properties of an object are about to be visited, until the matching
	 * {@link #close()}. In a trial write, refuse the object if it encloses the value on
	 * trial.
	 */
	void open(Object value, Position position) {
		for (int i = 0; i < this.outside; i++) {
			if (this.enclosing.get(i) == value) {
				throw Doubt.CYCLE.refuse(value, position, null);
			}
		}
		this.enclosing.add(value);
	}

	void close() {
		this.enclosing.removeLast();
	}

	/**
	 * Visit a property of the innermost open object that has a
	 * {@code @JsonManagedReference} with the given name.
	 */
	void visitManaged(String reference, Runnable visit) {
		ManagedReference outer = this.managed;
		this.managed = new ManagedReference(this.enclosing.size() - 1, reference);
		visit.run();
		this.managed = outer;
	}

	/**
	 * Return whether a parent directly holds the innermost open object in a managed
	 * reference with the given name. Only then does Jackson restore the back reference.
	 */
	boolean isManagedBy(Object parent, String reference) {
		int index = this.enclosing.size() - 2;
		return new ManagedReference(index, reference).equals(this.managed) && this.enclosing.get(index) == parent;
	}

	boolean isEnclosing(Object value) {
		return this.enclosing.stream().anyMatch((each) -> each == value);
	}

	IgnoredParts ignored() {
		return this.ignored;
	}

	void visit(TypeSlot slot, @Nullable Object value, Position position) {
		visit(slot, value, position, null);
	}

	/**
	 * Inspect a part of the value with the plan for its class.
	 * @param initial the collection or map that a new instance of the part's owner
	 * already holds in that field, if any
	 */
	void visit(TypeSlot slot, @Nullable Object value, Position position, @Nullable InitialContainer initial) {
		if (slot.isExact()) {
			return;
		}
		if (position.depth() > MAX_DEPTH) {
			throw Doubt.DEPTH.refuse(value, position, null);
		}
		Plan plan = slot.plan(value);
		if (!plan.isConfirmed()) {
			this.unconfirmed = (this.unconfirmed != null) ? this.unconfirmed : new HashSet<>();
			this.unconfirmed.add(plan);
		}
		if (value != null && initial != null && plan instanceof ContainerPlan container) {
			container.inspect(value, position, this, initial);
		}
		else {
			plan.inspect((value != null) ? value : Void.TYPE, position, this);
		}
	}

	/**
	 * Record a visit to a mutable object. Refuse the object if it contains itself, and
	 * log a warning if it occurs more than once in the value.
	 */
	void enter(Object value, Position position) {
		Position first = this.seen.put(value, position);
		if (first == null) {
			return;
		}
		for (Position each = position.parent(); each != null; each = each.parent()) {
			if (each == first) {
				throw Doubt.CYCLE.refuse(value, position, null);
			}
		}
		this.warnings.shared(value, first, position);
	}

	/**
	 * Record a visit to an object that Jackson writes once and then refers to by its id.
	 * @return whether this is its first occurrence
	 */
	boolean enterOnce(Object value, Position position) {
		return this.seen.putIfAbsent(value, position) == null;
	}

	void hint(Position position, @Nullable String hint) {
		if (hint != null) {
			this.hints.add(position, hint);
		}
	}

	void doubt(Object value, Position position, Doubt doubt) {
		this.doubts = (this.doubts != null) ? this.doubts : new IdentityHashMap<>();
		this.doubts.putIfAbsent(value, new Doubted(value, position, doubt));
	}

	/**
	 * Record that a container will be restored by adding its elements to the container
	 * that the process instance creates.
	 */
	void filled(Object container) {
		this.filled = (this.filled != null) ? this.filled : Collections.newSetFromMap(new IdentityHashMap<>());
		this.filled.add(container);
	}

	boolean isFilled(Object container) {
		return this.filled != null && this.filled.contains(container);
	}

	boolean isReleasedForm() {
		return this.releasedForm;
	}

	TypeHints hints() {
		return this.hints;
	}

	Warnings warnings() {
		return this.warnings;
	}

	boolean needsReadBack() {
		return this.doubts != null || this.unconfirmed != null;
	}

	boolean hasDoubts() {
		return this.doubts != null;
	}

	void confirmPlans() {
		if (this.unconfirmed != null) {
			this.unconfirmed.forEach(Plan::confirm);
		}
	}

	@Nullable Doubt doubtAbout(Object value) {
		Doubted doubted = (this.doubts != null) ? this.doubts.get(value) : null;
		return (doubted != null) ? doubted.doubt() : null;
	}

	/**
	 * Convert a Jackson failure to a {@link ValueRefusedException}. If the inspection has
	 * recorded a {@link Doubt} for the failed part or for a part that encloses it, the
	 * innermost such doubt provides the reason. If not, {@code otherwise} does.
	 */
	ValueRefusedException explain(RuntimeException failure, Position part, String typeName, Doubt otherwise) {
		Position position = (failure instanceof JacksonException jackson) ? part.resolve(jackson) : part;
		ValueRefusedException nested = ValueRefusedException.find(failure);
		if (nested != null) {
			return ((failure.getCause() instanceof KeyModule.RefusedKeyException key) ? key.mapAt(position) : position)
				.locate(nested);
		}
		if (failure instanceof StreamConstraintsException) {
			// Writing is only limited in depth. Omit the cause, which lists each level
			return Doubt.DEPTH.refuse(typeName, position, null);
		}
		String path = position.pattern();
		return ((this.doubts != null) ? this.doubts.values().stream() : Stream.<Doubted>empty())
			.filter((each) -> isWithin(path, each.position().pattern()))
			.max(Comparator.comparing((Doubted each) -> each.position().depth())
				.thenComparing((each) -> position.pointer().startsWith(each.position().pointer())))
			.map((each) -> each.doubt().refuse(each.value(), each.position(), failure))
			.orElseGet(() -> otherwise.refuse(typeName, position, failure));
	}

	private static boolean isWithin(String path, String outer) {
		return outer.isEmpty() || path.equals(outer) || path.startsWith(outer + ".") || path.startsWith(outer + "[");
	}

	private record Doubted(Object value, Position position, Doubt doubt) {
	}

	/**
	 * A property with a {@code @JsonManagedReference}.
	 *
	 * @param owner the index of its owner in {@link #enclosing}
	 * @param name the name in the annotation
	 */
	private record ManagedReference(int owner, String name) {
	}

}
