/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.Externalizable;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds classes that keep their data in transient fields and write it with custom Java
 * serialization, such as the multimaps of Guava. JSON would lose that data.
 */
final class TransientContent {

	private TransientContent() {
	}

	/**
	 * Wrap a plan so that it refuses a value if one of the value's transient fields is
	 * set. All other values are passed to the given plan.
	 */
	static Plan guard(Class<?> type, Plan plan) {
		List<Field> fields = DataTypes.allFields(type)
			.filter((field) -> Modifier.isTransient(field.getModifiers())
					&& !NameableClasses.isJdk(field.getDeclaringClass()) && field.trySetAccessible())
			.toList();
		return Plan.of((value, position, inspection) -> {
			if (fields.stream().anyMatch((field) -> DataTypes.isSet(field, value))) {
				throw Doubt.TRANSIENT_CONTENT.refuse(value, position, null);
			}
			plan.inspect(value, position, inspection);
		});
	}

	static boolean isPossibleIn(Class<?> type) {
		if (!Serializable.class.isAssignableFrom(type) || NameableClasses.isJdk(type) || type.isRecord()
				|| Enum.class.isAssignableFrom(type)
				|| DataTypes.allFields(type).noneMatch((field) -> Modifier.isTransient(field.getModifiers()))) {
			return false;
		}
		return Externalizable.class.isAssignableFrom(type)
				|| (ReflectionUtils.findMethod(type, "writeReplace") != null
						&& DataTypes.fields(type).findAny().isEmpty())
				|| Stream.<Class<?>>iterate(type, (each) -> !NameableClasses.isJdk(each), Class::getSuperclass)
					.anyMatch(TransientContent::writesMoreThanItsFields);
	}

	private static boolean writesMoreThanItsFields(Class<?> type) {
		if (Arrays.stream(type.getDeclaredMethods())
			.noneMatch((method) -> method.getName().equals("writeObject")
					&& Arrays.equals(method.getParameterTypes(), new Class<?>[] { ObjectOutputStream.class }))) {
			return false;
		}
		StreamUse use = new StreamUse();
		try (InputStream bytecode = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			new ClassReader(bytecode).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
						@Nullable String signature, String @Nullable [] exceptions) {
					return name.equals("writeObject") ? use : null;
				}

			}, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
			return use.writes;
		}
		catch (IOException | RuntimeException ex) {
			return true;
		}
	}

	/**
	 * Scans the bytecode of {@code writeObject} for a sign that it writes more than the
	 * default fields: a call on the stream other than {@code defaultWriteObject}, or a
	 * call that passes the stream to another method.
	 */
	private static final class StreamUse extends MethodVisitor {

		private static final String STREAM = "java/io/ObjectOutput";

		private boolean writes;

		StreamUse() {
			super(SpringAsmInfo.ASM_VERSION);
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
			this.writes |= (owner.startsWith(STREAM) && !name.equals("defaultWriteObject"))
					|| descriptor.contains(STREAM);
		}

	}

}
