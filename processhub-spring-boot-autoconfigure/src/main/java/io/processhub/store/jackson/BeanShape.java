/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.VirtualBeanPropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Describes a class that Jackson writes and reads property by property: which properties
 * it has, which fields are not written, and whether its constructor restores the values
 * unchanged.
 */
final class BeanShape {

	/**
	 * Annotations that do not change the JSON of a property's value.
	 */
	private static final Set<Class<?>> HARMLESS = Set.of(JsonProperty.class, JsonAlias.class, JsonIgnore.class,
			JsonIncludeProperties.class, JsonFormat.class, JsonInclude.class, JsonView.class,
			JsonPropertyDescription.class, JsonTypeInfo.class, JsonSubTypes.class, JsonManagedReference.class,
			JsonRawValue.class);

	private final List<Property> properties = new ArrayList<>();

	private final Property[] visited;

	private final List<Field> shadowed;

	private final List<Field> uninitialized;

	/**
	 * The non-transient fields that are never written, because an annotation excludes
	 * them.
	 */
	private final List<Field> leftOut;

	/**
	 * The names of the properties that are marked as ignored, but are stored anyway if
	 * their values survive a round trip (see {@link IgnoredParts}).
	 */
	private final Set<String> ignored;

	private final boolean identified;

	private final boolean mutable;

	private final boolean lenient;

	private final CreatorCheck creator;

	private final @Nullable Doubt doubt;

	private BeanShape(Class<?> type, BeanSerializerBase writer, @Nullable BeanDeserializerBase reader, Plans plans) {
		this.creator = new CreatorCheck(reader, writer);
		this.ignored = plans.mappers().ignoredProperties(type);
		boolean symmetric = reader == null
				|| (reader instanceof BeanDeserializer bean && !new AnySetterAccessor(bean).isPresent());
		this.lenient = symmetric;
		for (Iterator<PropertyWriter> each = writer.properties(); each.hasNext();) {
			BeanPropertyWriter property = (BeanPropertyWriter) each.next();
			SettableBeanProperty setter = (reader != null) ? reader.findProperty(property.getFullName()) : null;
			symmetric &= setter != null && property.getMember() != null
					&& !(setter.getMember() instanceof AnnotatedMethod && !(setter instanceof CreatorProperty))
					&& (property.getMember() instanceof AnnotatedField || type.isRecord());
			this.properties.add(property(property, setter, plans));
		}
		this.visited = this.properties.stream()
			.filter((property) -> property.slot() == null || !property.slot().isExact() || isIgnored(property))
			.toArray(Property[]::new);
		List<Field> unwritten = DataTypes.allFields(type).filter((field) -> !isWritten(field)).toList();
		this.shadowed = unwritten.stream()
			.filter((field) -> !Modifier.isTransient(field.getModifiers())
					&& DataTypes.fields(type).filter((other) -> other.getName().equals(field.getName())).count() > 1)
			.filter(Field::trySetAccessible)
			.toList();
		boolean allocated = reader != null && AllocationModule.allocates(reader.getValueInstantiator());
		this.uninitialized = unwritten.stream()
			.filter((field) -> allocated && !field.getType().isPrimitive()
					&& !field.isAnnotationPresent(JsonBackReference.class) && field.trySetAccessible())
			.toList();
		boolean onlyFields = symmetric;
		this.leftOut = unwritten.stream()
			.filter((field) -> !Modifier.isTransient(field.getModifiers()) && !this.shadowed.contains(field)
					&& (onlyFields || DataTypes.hasJacksonAnnotation(field.getAnnotations())) && isNoProperty(field)
					&& field.trySetAccessible())
			.toList();
		this.identified = writer.usesObjectId();
		this.mutable = DataTypes.fields(type).anyMatch((field) -> !Modifier.isFinal(field.getModifiers()));
		this.doubt = !this.shadowed.isEmpty() ? Doubt.SHADOWED : (!symmetric || this.identified) ? Doubt.CHANGED : null;
	}

	static @Nullable BeanShape of(JavaType type, Plans plans) {
		Class<?> raw = type.getRawClass();
		if (NameableClasses.isJdk(raw) || Throwable.class.isAssignableFrom(raw) || ClassUtils.isInnerClass(raw)) {
			return null;
		}
		try {
			Mappers mappers = plans.mappers();
			if (!(mappers.writing(mappers.modules().handles(raw))
				._serializationContext()
				.findPrimaryPropertySerializer(type, null) instanceof BeanSerializerBase writer)) {
				return null;
			}
			if (SingletonModule.isSingleton(raw)) {
				return new BeanShape(raw, writer, null, plans);
			}
			ValueDeserializer<?> found = mappers.current()
				._deserializationContext()
				.findContextualValueDeserializer(type, null);
			return (found instanceof BeanDeserializerBase reader && readsProperties(reader.getValueInstantiator()))
					? new BeanShape(raw, writer, reader, plans) : null;
		}
		catch (JacksonException | IllegalArgumentException ex) {
			return null;
		}
	}

	private static boolean readsProperties(ValueInstantiator instantiator) {
		return (instantiator.canCreateUsingDefault() || instantiator.canCreateFromObjectWith())
				&& !instantiator.canCreateUsingDelegate();
	}

	private Property property(BeanPropertyWriter writer, @Nullable SettableBeanProperty setter, Plans plans) {
		AnnotatedMember member = writer.getMember();
		if (member == null || writer.getClass() != BeanPropertyWriter.class || hasOwnForm(member)) {
			return new Property(writer, null, null, null);
		}
		TypeSlot slot = plans.slot(writer.getType(), member.hasAnnotation(JsonTypeInfo.class) ? member : null);
		boolean filled = writer.getType().isContainerType() && !writer.getType().isArrayType() && setter != null
				&& setter.getMember() instanceof AnnotatedField;
		JsonManagedReference managed = member.getAnnotation(JsonManagedReference.class);
		return new Property(writer, slot, filled ? initial(writer, plans) : null,
				(managed != null) ? managed.value() : null);
	}

	static boolean hasOwnForm(AnnotatedMember member) {
		JsonTypeInfo typeInfo = member.getAnnotation(JsonTypeInfo.class);
		return (typeInfo != null && typeInfo.include() == JsonTypeInfo.As.EXTERNAL_PROPERTY) || member.annotations()
			.map(Annotation::annotationType)
			.anyMatch((type) -> type.getName().contains(".jackson.") && !HARMLESS.contains(type));
	}

	private @Nullable InitialContainer initial(BeanPropertyWriter writer, Plans plans) {
		Object prototype = this.creator.prototype();
		Object container = (prototype != null) ? Property.get(writer, prototype) : null;
		if (container == null || !ContainerKind.isMutable(container.getClass())) {
			return null;
		}
		Object read = plans.mappers().readOrNull((container instanceof Map) ? "{}" : "[]", writer.getType());
		boolean replaced = !Modifier.isFinal(writer.getMember().getMember().getModifiers())
				&& container.getClass().isInstance(read);
		return new InitialContainer(ContainerKind.of(container), !replaced, false);
	}

	private boolean isWritten(Field field) {
		return field.getDeclaringClass().isRecord() || this.properties.stream()
			.map((property) -> property.writer().getMember())
			.anyMatch((member) -> member != null && field.equals(member.getMember()));
	}

	private boolean isNoProperty(Field field) {
		return this.properties.stream().noneMatch((property) -> property.writer().getName().equals(field.getName()));
	}

	boolean isIgnored(Property property) {
		return this.ignored.contains(property.writer().getName());
	}

	void inspect(Object value, Position position, Inspection inspection) {
		if (this.identified) {
			if (!inspection.enterOnce(value, position)) {
				return;
			}
		}
		else if (this.mutable) {
			inspection.enter(value, position);
		}
		if (this.doubt != null) {
			inspection.doubt(value, position, this.doubt);
		}
		else if (!this.creator.restores(value)) {
			inspection.doubt(value, position, Doubt.CHANGED);
		}
		for (Field field : this.uninitialized) {
			if (ReflectionUtils.getField(field, value) != null) {
				throw Doubt.NO_CONSTRUCTOR.refuse(value, position.property(field.getName()), null);
			}
		}
		inspection.open(value, position);
		warnAboutLeftOutFields(value, position, inspection);
		visitProperties(value, position, inspection);
		inspection.close();
	}

	private void warnAboutLeftOutFields(Object value, Position position, Inspection inspection) {
		for (Field field : this.leftOut) {
			Object part = ReflectionUtils.getField(field, value);
			JsonBackReference back = field.getAnnotation(JsonBackReference.class);
			if (part != null && (back == null || !inspection.isManagedBy(part, back.value()))) {
				inspection.warnings()
					.leftOut(position.property(field.getName()),
							(back != null)
									? "the object that it refers back to does not contain it here in a "
											+ "property with @JsonManagedReference"
									: "its type is not data that JSON can hold");
			}
		}
	}

	/**
	 * Return whether the value of a property is stored although an annotation such as
	 * {@code @JsonIgnore} marks it as ignored. Logs a warning if a value other than
	 * {@code null} is left out.
	 */
	private static boolean isKept(Object owner, Property property, @Nullable Object part, Position position,
			Inspection inspection) {
		String reason = inspection.isReleasedForm() ? "the value is written in the form of an earlier release"
				: (property.slot() == null) ? "it has further annotations" : inspection.ignored()
					.decide(owner, property.writer().getName(), part, property.slot().type(), inspection);
		if (reason != null && part != null) {
			inspection.warnings().leftOut(position, reason);
		}
		return reason == null;
	}

	private void visitProperties(Object value, Position position, Inspection inspection) {
		for (Property property : this.visited) {
			Position inside = position.property(property.writer().getName());
			Object part;
			try {
				part = property.get(value);
			}
			catch (IllegalStateException ex) {
				throw Doubt.GETTER.refuse(value, inside, ex);
			}
			if (isIgnored(property) && !isKept(value, property, part, inside, inspection)) {
				continue;
			}
			TypeSlot slot = property.slot();
			if (slot == null) {
				inspection.doubt((part != null) ? part : value, (part != null) ? inside : position, Doubt.OWN_FORM);
			}
			else if (property.managedReference() != null) {
				inspection.visitManaged(property.managedReference(),
						() -> inspection.visit(slot, part, inside, property.initial()));
			}
			else {
				inspection.visit(slot, part, inside, property.initial());
			}
		}
	}

	boolean ignoresUnknownMembers() {
		return this.lenient && this.properties.stream().noneMatch((property) -> property.writer().isUnwrapping());
	}

	List<Property> properties() {
		return this.properties;
	}

	/**
	 * Return the fields that are not written because another field in the class hierarchy
	 * has the same name.
	 */
	List<Field> shadowed() {
		return this.shadowed;
	}

	/**
	 * A property that Jackson writes.
	 *
	 * @param writer Jackson's writer for the property
	 * @param slot the declared type of the property with its cached plans, or
	 * {@code null} if annotations customize its JSON
	 * @param initial the collection or map that a new instance holds in this property, if
	 * any
	 * @param managedReference the name in its {@code @JsonManagedReference}, if any
	 */
	record Property(BeanPropertyWriter writer, @Nullable TypeSlot slot, @Nullable InitialContainer initial,
			@Nullable String managedReference) {

		@Nullable Object get(Object owner) {
			return get(this.writer, owner);
		}

		static @Nullable Object get(BeanPropertyWriter writer, Object owner) {
			try {
				return (writer instanceof VirtualBeanPropertyWriter) ? null
						: (writer instanceof AnyGetterWriter) ? writer.getMember().getValue(owner) : writer.get(owner);
			}
			catch (Exception ex) {
				throw new IllegalStateException("'%s' cannot be read".formatted(writer.getName()), ex);
			}
		}

	}

	/**
	 * Reveals whether a deserializer has an any-setter. Jackson 3.0 has no public method
	 * for this.
	 */
	private static final class AnySetterAccessor extends BeanDeserializer {

		AnySetterAccessor(BeanDeserializer source) {
			super(source);
		}

		boolean isPresent() {
			return this._anySetter != null;
		}

	}

}
