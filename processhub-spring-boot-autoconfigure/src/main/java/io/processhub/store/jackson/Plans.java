/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.ser.jdk.MapSerializer;
import tools.jackson.databind.type.TypeFactory;

import org.springframework.util.ClassUtils;

import io.processhub.value.StoredNames;

/**
 * Chooses the {@link Plan} for a class in a {@link TypeSlot}.
 */
final class Plans {

	private static final Set<String> PROXIES = Set.of("org.hibernate.proxy.HibernateProxy",
			"org.springframework.aop.SpringProxy");

	private final Mappers mappers;

	private final Map<JavaType, TypeSlot> slots = new ConcurrentHashMap<>();

	private final Map<JavaType, Optional<BeanShape>> shapes = new ConcurrentHashMap<>();

	Plans(Mappers mappers) {
		this.mappers = mappers;
	}

	Mappers mappers() {
		return this.mappers;
	}

	TypeSlot slot(JavaType type, @Nullable AnnotatedMember annotated) {
		return (annotated != null) ? new TypeSlot(this, type, annotated)
				: this.slots.computeIfAbsent(type, (key) -> new TypeSlot(this, type, null));
	}

	/**
	 * Return the description of a class's JSON properties, or {@code null} if Jackson
	 * does not write and read the class property by property.
	 */
	@Nullable BeanShape shape(JavaType type) {
		Optional<BeanShape> shape = this.shapes.get(type);
		if (shape == null) {
			shape = Optional.ofNullable(BeanShape.of(type, this));
			this.shapes.put(type, shape);
		}
		return shape.orElse(null);
	}

	Plan create(TypeSlot slot, Class<?> found) {
		try {
			if (found == Void.class) {
				return forNull(slot.type());
			}
			if (found.isHidden()) {
				return Plan.refusing(Doubt.NOT_DATA);
			}
			if (isProxy(found)) {
				return Plan.refusing(Doubt.PROXY);
			}
			TypeSerializer typeIds = typeIds(slot);
			Plan plan = (typeIds != null) ? withTypeId(slot, found, typeIds) : withoutTypeId(slot, found);
			return hasTransientContent(found) ? TransientContent.guard(found, plan) : plan;
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return Plan.doubting(Doubt.NOT_DATA);
		}
	}

	private boolean hasTransientContent(Class<?> type) {
		return !Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)
				&& TransientContent.isPossibleIn(type)
				&& !DataTypes.hasDedicatedSerializer(this.mappers.current().constructType(type))
				&& !this.mappers.modules().handles(type) && !isRestoredByAccessors(type);
	}

	/**
	 * Return whether Jackson writes any property of a class through a method. If so, the
	 * class is assumed to save and restore its transient fields through its accessors.
	 */
	private boolean isRestoredByAccessors(Class<?> type) {
		BeanShape shape = shape(this.mappers.current().constructType(type));
		return shape != null && shape.properties()
			.stream()
			.anyMatch((property) -> property.writer().getMember() instanceof AnnotatedMethod);
	}

	private static boolean isProxy(Class<?> type) {
		return Proxy.isProxyClass(type) || ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.anyMatch((implemented) -> PROXIES.contains(implemented.getName()));
	}

	private Plan forNull(JavaType declared) {
		Class<?> raw = declared.getRawClass();
		boolean replaced = declared.isReferenceType() || JsonNode.class.isAssignableFrom(raw)
				|| raw == OptionalInt.class || raw == OptionalLong.class || raw == OptionalDouble.class;
		return hinting(replaced ? TypeHints.NULL : null);
	}

	private static Plan hinting(@Nullable String hint) {
		return Plan.of((value, position, inspection) -> inspection.hint(position, hint));
	}

	@Nullable TypeSerializer typeIds(TypeSlot slot) {
		SerializationContext context = this.mappers.current()._serializationContext();
		AnnotatedMember annotated = slot.annotated();
		// Use the property's @JsonTypeInfo only if the type is not a container, because
		// on a container it applies to the elements
		return (annotated != null && slot.type().getContentType() == null)
				? context.findPropertyTypeSerializer(slot.type(), annotated) : context.findTypeSerializer(slot.type());
	}

	private Plan withTypeId(TypeSlot slot, Class<?> found, TypeSerializer typeIds) {
		BeanShape shape = shape(specialize(slot.type(), found));
		if (shape == null) {
			return Plan.doubting(Doubt.TYPE_ID);
		}
		JsonTypeInfo.As inclusion = typeIds.getTypeInclusion();
		Position.Step wrapper = (inclusion == JsonTypeInfo.As.WRAPPER_OBJECT) ? Position.Step.OBJECT_WRAPPER
				: (inclusion == JsonTypeInfo.As.WRAPPER_ARRAY) ? Position.Step.ARRAY_WRAPPER : null;
		TypeIdResolver resolver = typeIds.getTypeIdResolver();
		boolean idFromClass = (wrapper != null || inclusion == JsonTypeInfo.As.PROPERTY) && resolver != null
				&& resolver.getMechanism() != JsonTypeInfo.Id.CUSTOM;
		return new Plan() {

			@Override
			void inspect(Object value, Position position, Inspection inspection) {
				if (!idFromClass || !isConfirmed()) {
					inspection.doubt(value, position, Doubt.TYPE_ID);
				}
				shape.inspect(value,
						(wrapper == null) ? position
								: position.child(wrapper, null, (wrapper == Position.Step.ARRAY_WRAPPER) ? 1 : 0),
						inspection);
			}

			@Override
			boolean ignoresUnknownMembers() {
				return idFromClass && wrapper == null && shape.ignoresUnknownMembers();
			}

		};
	}

	private Plan withoutTypeId(TypeSlot slot, Class<?> found) {
		JavaType declared = slot.type();
		Scalars.Scalar scalar = Scalars.of(found);
		if (scalar != null) {
			return forScalar(declared.getRawClass(), scalar);
		}
		if (Enum.class.isAssignableFrom(found)) {
			return new EnumPlan(declared, found.isEnum() ? found : found.getSuperclass(), this.mappers);
		}
		if (JsonNode.class.isAssignableFrom(found)) {
			return new JsonNodePlan(declared.getRawClass());
		}
		if (found == Optional.class || found == AtomicReference.class) {
			return forReference(slot, found);
		}
		if (found.isArray()) {
			return forArray(slot, found);
		}
		Surrogate surrogate = Surrogate.of(found);
		if (surrogate != null) {
			return forSurrogate(declared, surrogate);
		}
		if (Collection.class.isAssignableFrom(found) || Map.class.isAssignableFrom(found)) {
			return hasStandardForm(found) ? new ContainerPlan(slot, found, this) : forOwnForm(declared, found);
		}
		Plan standard = forObject(declared, found);
		return this.mappers.modules().handles(found) ? forModules(declared, found, standard) : standard;
	}

	private static Plan forScalar(Class<?> declared, Scalars.Scalar scalar) {
		String name = scalar.type().getName();
		boolean same = ClassUtils.resolvePrimitiveIfNecessary(declared) == scalar.type();
		return Plan.of((value, position, inspection) -> {
			String detail = scalar.detail().apply(value);
			if (detail != null) {
				inspection.hint(position, name + " " + detail);
			}
			else if (!same && !Scalars.isNatural(value, declared)) {
				inspection.hint(position, name);
			}
			if (Scalars.isIrregular(value)) {
				inspection.doubt(value, position, Doubt.NOT_DATA);
			}
		});
	}

	private Plan forReference(TypeSlot slot, Class<?> found) {
		JavaType declared = slot.type();
		boolean same = declared.hasRawClass(found);
		TypeSlot content = slot(same ? declared.getContentType() : TypeFactory.unknownType(), slot.annotated());
		return Plan.of((value, position, inspection) -> {
			inspection.hint(position, same ? null : StoredNames.of(found));
			Object inner = DataTypes.content(value);
			Position inside = position.child(Position.Step.CONTENT, null, 0);
			if (inner instanceof Optional || inner instanceof NullNode) {
				// An empty inner Optional or a NullNode is written as null, which would
				// be read back as an empty outer Optional or AtomicReference. Add a type
				// hint for the inner value to distinguish the two
				inspection.hint(inside,
						(content.type().isJavaLangObject()) ? null : StoredNames.of(content.type().getRawClass()));
			}
			inspection.visit(content, inner, inside);
		});
	}

	private Plan forArray(TypeSlot slot, Class<?> found) {
		JavaType declared = slot.type();
		boolean same = declared.hasRawClass(found);
		if (!same && !this.mappers.allowed().canName(found, declared.getRawClass())) {
			return Plan.doubting(Doubt.UNNAMED);
		}
		TypeSlot elements = slot(
				same ? declared.getContentType() : this.mappers.current().constructType(found.getComponentType()),
				slot.annotated());
		return Plan.of((value, position, inspection) -> {
			inspection.hint(position, same ? null : StoredNames.of(found));
			Object[] array = (Object[]) value;
			if (array.length > 0) {
				inspection.enter(array, position);
			}
			for (int i = 0; i < array.length && !elements.isExact(); i++) {
				inspection.visit(elements, array[i], position.element(i));
			}
		});
	}

	private Plan forSurrogate(JavaType declared, Surrogate surrogate) {
		String hint = (Surrogate.forDeclared(declared.getRawClass()) == surrogate) ? null : surrogate.type().getName();
		BeanShape form = Objects
			.requireNonNull(shape(surrogate.formOf(declared, this.mappers.current().getTypeFactory())));
		return Plan.of((value, position, inspection) -> {
			inspection.hint(position, hint);
			form.inspect(surrogate.writer().apply(value), position, inspection);
		});
	}

	private boolean hasStandardForm(Class<?> container) {
		return NameableClasses.isJdk(container) || this.mappers.current()
			._serializationContext()
			.findValueSerializer(container)
			.getClass()
			.getPackageName()
			.equals(MapSerializer.class.getPackageName());
	}

	private Plan forObject(JavaType declared, Class<?> found) {
		BeanShape shape = shape(specialize(declared, found));
		if (shape == null) {
			return forOwnForm(declared, found);
		}
		boolean same = declared.hasRawClass(found);
		if (!same && !(canName(found, declared) && isReadByHint(declared))) {
			return Plan.of((value, position, inspection) -> inspection.doubt(value, position,
					isReadByHint(declared) ? Doubt.UNNAMED : Doubt.OWN_FORM));
		}
		String hint = same ? null : StoredNames.of(found);
		return new Plan() {

			@Override
			void inspect(Object value, Position position, Inspection inspection) {
				inspection.hint(position, hint);
				shape.inspect(value, position, inspection);
			}

			@Override
			boolean ignoresUnknownMembers() {
				return shape.ignoresUnknownMembers() && (same || declared.isAbstract() || isLenient(declared));
			}

		};
	}

	private boolean isLenient(JavaType type) {
		BeanShape shape = shape(type);
		return shape != null && shape.ignoresUnknownMembers();
	}

	private Plan forOwnForm(JavaType declared, Class<?> found) {
		boolean hinted = !declared.hasRawClass(found) && canName(found, declared) && isReadByHint(declared);
		boolean ownForm = DataTypes.hasDedicatedSerializer(specialize(declared, found));
		Doubt doubt = NameableClasses.isJdk(found) ? Doubt.NOT_DATA
				: (!hinted && !declared.hasRawClass(found) && isReadByHint(declared)) ? Doubt.UNNAMED
						: (ownForm || this.mappers.isReadable(found)) ? Doubt.OWN_FORM : Doubt.NO_CONSTRUCTOR;
		return Plan.of((value, position, inspection) -> {
			inspection.hint(position, hinted ? StoredNames.of(found) : null);
			inspection.doubt(value, position, doubt);
		});
	}

	private boolean canName(Class<?> found, JavaType declared) {
		return this.mappers.allowed().canName(found, declared.getRawClass());
	}

	/**
	 * Return whether a type hint can choose the class for a declared type. It cannot if
	 * the type is abstract and has {@code @JsonDeserialize}, because the application then
	 * chooses the class.
	 */
	private static boolean isReadByHint(JavaType declared) {
		return !declared.getRawClass().isAnnotationPresent(JsonDeserialize.class) || !declared.isAbstract();
	}

	private Plan forModules(JavaType declared, Class<?> found, Plan standard) {
		ApplicationModules modules = this.mappers.modules();
		Class<?> read = (modules.reads(found) && canName(found, declared)) ? found : declared.getRawClass();
		String hint = StoredNames.of(read) + " " + TypeHints.MODULE;
		return Plan.of((value, position, inspection) -> {
			if (inspection.isReleasedForm()) {
				standard.inspect(value, position, inspection);
			}
			else {
				inspection.hint(position, hint);
			}
			inspection.doubt(value, position, Doubt.OWN_FORM);
		});
	}

	JavaType specialize(JavaType declared, Class<?> found) {
		return DataTypes.specialize(this.mappers.current().getTypeFactory(), declared, found);
	}

}
