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
 * Finds the classes whose content is in transient fields that only their own Java
 * serialization writes, such as the multimaps of Guava.
 */
final class TransientContent {

	private TransientContent() {
	}

	/**
	 * Return a plan that refuses the values of a class whose transient fields have
	 * content, and otherwise applies another plan.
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
	 * Detects a call that writes to the stream, or that passes the stream on.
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
