/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.util.ClassUtil;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Determines whether a constructor only assigns its arguments to fields. Deserializing
 * through such a constructor cannot change a value, so the instances of its class need no
 * round-trip check.
 */
final class Constructors {

	/**
	 * Methods that a constructor may apply to its arguments, because applying them again
	 * during deserialization does not change the value.
	 */
	private static final Set<String> IDEMPOTENT = Set.of("java/util/Objects.requireNonNull", "java/util/List.copyOf",
			"java/util/Set.copyOf", "java/util/Map.copyOf", "org/springframework/util/Assert.notNull");

	private Constructors() {
	}

	/**
	 * Call a constructor with {@code null}, zero or {@code false} for each parameter.
	 * @return the instance, or {@code null} if the constructor has failed
	 */
	static @Nullable Object callWithDefaults(AnnotatedWithParams creator) {
		return call(creator, defaults((Executable) creator.getMember()));
	}

	static @Nullable Object[] defaults(Executable creator) {
		return Arrays.stream(creator.getParameterTypes())
			.map((type) -> type.isPrimitive() ? ClassUtil.defaultValue(type) : null)
			.toArray();
	}

	static @Nullable Object call(AnnotatedWithParams creator, @Nullable Object[] arguments) {
		try {
			creator.fixAccess(true);
			return creator.call(arguments);
		}
		catch (Exception ex) {
			return null;
		}
	}

	/**
	 * Return whether the bytecode of a constructor does nothing but check its arguments
	 * for {@code null} and assign each to its field.
	 * @param fields the field of each parameter
	 */
	static boolean onlyAssigns(Constructor<?> constructor, List<Field> fields) {
		Class<?> type = constructor.getDeclaringClass();
		String descriptor = Type.getConstructorDescriptor(constructor);
		Analysis analysis = new Analysis(constructor, fields);
		try (InputStream bytecode = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			if (bytecode == null) {
				return false;
			}
			new ClassReader(bytecode).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public @Nullable MethodVisitor visitMethod(int access, String name, String parameters,
						@Nullable String signature, String @Nullable [] exceptions) {
					return (name.equals("<init>") && parameters.equals(descriptor)) ? analysis : null;
				}

			}, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
		}
		catch (IOException | RuntimeException ex) {
			return false;
		}
		return analysis.simple && analysis.unassigned.isEmpty();
	}

	/**
	 * Checks that the bytecode of a constructor has only a few permitted instructions.
	 * Tracks which parameter was loaded last, to verify that each is assigned to its own
	 * field.
	 */
	private static final class Analysis extends MethodVisitor {

		private static final int RETURN = Type.VOID_TYPE.getOpcode(Opcodes.IRETURN);

		private static final String NULL_POINTER = "java/lang/NullPointerException";

		private final Map<Integer, String> unassigned = new HashMap<>();

		private final boolean allFinal;

		private boolean simple = true;

		private int loaded = -1;

		Analysis(Constructor<?> constructor, List<Field> fields) {
			super(SpringAsmInfo.ASM_VERSION);
			int variable = 1;
			for (int i = 0; i < fields.size(); i++) {
				this.unassigned.put(variable, fields.get(i).getName());
				variable += Type.getType(constructor.getParameterTypes()[i]).getSize();
			}
			this.allFinal = fields.stream().allMatch((field) -> Modifier.isFinal(field.getModifiers()));
		}

		@Override
		public void visitVarInsn(int opcode, int variable) {
			boolean load = opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD;
			this.simple &= load || variable == this.loaded;
			this.loaded = load ? variable : -1;
		}

		@Override
		public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
			this.simple &= opcode == Opcodes.PUTFIELD && name.equals(this.unassigned.remove(this.loaded));
			this.loaded = -1;
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
			this.simple &= name.equals("<init>")
					? owner.equals("java/lang/Object") || owner.equals("java/lang/Record") || owner.equals(NULL_POINTER)
					: (owner.equals("kotlin/jvm/internal/Intrinsics") && name.startsWith("check"))
							|| (this.allFinal && IDEMPOTENT.contains(owner + "." + name));
		}

		@Override
		public void visitInsn(int opcode) {
			this.simple &= opcode == RETURN || opcode == Opcodes.POP || opcode == Opcodes.DUP
					|| opcode == Opcodes.ATHROW;
		}

		@Override
		public void visitTypeInsn(int opcode, String type) {
			this.simple &= opcode == Opcodes.CHECKCAST || (opcode == Opcodes.NEW && type.equals(NULL_POINTER));
		}

		@Override
		public void visitJumpInsn(int opcode, Label label) {
			this.simple &= opcode == Opcodes.IFNONNULL && this.allFinal;
		}

		@Override
		public void visitLdcInsn(Object value) {
			this.simple &= value instanceof String && this.loaded != 0;
		}

		@Override
		public void visitIntInsn(int opcode, int operand) {
			this.simple = false;
		}

		@Override
		public void visitIincInsn(int variable, int increment) {
			this.simple = false;
		}

		@Override
		public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
			this.simple = false;
		}

	}

}
