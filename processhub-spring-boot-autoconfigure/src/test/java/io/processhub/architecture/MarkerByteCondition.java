/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.architecture;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntConsumer;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;

/**
 * Requires that a class uses none of the bytes that mark the layouts of a snapshot. The
 * compiler inlines constants, so the condition reads the bytecode.
 */
final class MarkerByteCondition extends ArchCondition<JavaClass> {

	private static final List<Integer> MARKERS = List.of(0xB1, 0xB2, 0xB3);

	MarkerByteCondition() {
		super("use no marker byte of a snapshot");
	}

	@Override
	public void check(JavaClass type, ConditionEvents events) {
		try (InputStream bytecode = type.getSource().orElseThrow().getUri().toURL().openStream()) {
			new ClassReader(bytecode).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
						String[] exceptions) {
					return visitConstants((constant) -> {
						if (MARKERS.stream()
							.anyMatch((marker) -> constant == marker || constant == marker.byteValue())) {
							events.add(SimpleConditionEvent.violated(type,
									"<%s.%s> uses the marker %X".formatted(type.getName(), name, constant & 0xFF)));
						}
					});
				}

			}, ClassReader.SKIP_DEBUG);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static MethodVisitor visitConstants(IntConsumer consumer) {
		return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public void visitIntInsn(int opcode, int operand) {
				consumer.accept(operand);
			}

		};
	}

}
