/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.value.Draw.Codec;

/**
 * Composes the types of an imaginary application from a seed, and compiles them, so that
 * the codecs see real declarations.
 */
final class GeneratedTypes {

	static final String PACKAGE = "generated";

	static final String OUTER = PACKAGE + ".Types";

	private static final int MAX_HEIGHT = 3;

	private final Random random;

	private final StringBuilder source = new StringBuilder();

	private final List<Shape> declared = new ArrayList<>();

	private final List<Shape> composed = new ArrayList<>();

	private final List<Root> roots = new ArrayList<>();

	private final Shape any = Shape.of("Object", 1, this::anyValue);

	private int names;

	GeneratedTypes(long seed, int roots) {
		this.random = new Random(new java.util.SplittableRandom(seed).nextLong());
		for (int i = 0; i < roots; i++) {
			this.declared.add(switch ((i < 2) ? 0 : this.random.nextInt(10)) {
				case 0 -> enumeration();
				case 1 -> comparableRecord();
				case 2 -> sealedHierarchy();
				case 3 -> genericRecord();
				case 9 -> ignoringRecord();
				case 4, 5 -> record(name("Record"), "");
				default -> classHierarchy();
			});
		}
		for (int i = 0; i < roots; i++) {
			this.roots.add(root(i, this.random.nextBoolean() ? oneOf(this.declared) : shape(MAX_HEIGHT + 1)));
		}
	}

	List<Root> roots() {
		return this.roots;
	}

	URLClassLoader compile(Path directory) throws IOException {
		Path file = Files.createDirectories(directory).resolve("Types.java");
		Files.writeString(file,
				"package %s;\nimport java.util.*;\npublic class Types {\n%s}\n".formatted(PACKAGE, this.source));
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		StringWriter errors = new StringWriter();
		try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
			List<String> options = List.of("-proc:none", "-parameters", "-d", directory.toString());
			Assert.state(compiler.getTask(errors, files, null, options, null, files.getJavaFileObjects(file)).call(),
					errors::toString);
		}
		return new URLClassLoader(new URL[] { directory.toUri().toURL() }, getClass().getClassLoader());
	}

	/**
	 * Return the declarations of the types that a text names, and of those that these
	 * name.
	 */
	String declarationsOf(String text) {
		List<String> lines = new ArrayList<>(this.source.toString().lines().toList());
		Collections.reverse(lines);
		StringBuilder needed = new StringBuilder(text + "\n");
		for (String line : lines) {
			java.util.regex.Matcher name = Pattern.compile("[A-Z][a-z]+\\d+_").matcher(line);
			if (name.find() && needed.indexOf(name.group()) >= 0) {
				needed.append(line).append('\n');
			}
		}
		return needed.toString();
	}

	private Shape shape(int height) {
		int choice = this.random.nextInt((height > 0) ? 20 : 8);
		if (choice < 8) {
			List<Shape> candidates = this.declared.stream().filter((each) -> each.height() <= height).toList();
			return oneOf((choice < 3 && !candidates.isEmpty()) ? candidates : LeafShapes.ALL);
		}
		Shape shape = (choice < 10) ? this.any
				: (choice < 14) ? ContainerShapes.collection(this.random, element(height - 1))
						: (choice < 18)
								? ContainerShapes.map(this.random,
										this.random.nextInt(3) == 0 ? LeafShapes.STRING
												: element(this.random.nextInt(height)),
										shape(height - 1))
								: (choice < 19) ? ContainerShapes.holder(this.random, shape(height - 1))
										: array(shape(height - 1));
		this.composed.add(shape);
		return shape;
	}

	private Shape element(int height) {
		List<Shape> sortable = this.declared.stream().filter(Shape::sortable).toList();
		return (this.random.nextInt(4) == 0 && !sortable.isEmpty()) ? oneOf(sortable) : shape(height);
	}

	private Shape array(Shape element) {
		if (element.isGeneric()) {
			return element;
		}
		String source = element.source();
		return ContainerShapes.array(element, (draw) -> source.contains("_") ? draw.generated(source)
				: ClassUtils.resolveClassName(source.replaceFirst("^Object", "java.lang.Object"), null));
	}

	private Object anyValue(Draw draw) {
		if (draw.oneIn(40)) {
			return LeafShapes.refusable(draw);
		}
		return draw
			.of(draw.oneOf(draw.isDeep() ? LeafShapes.ALL : draw.oneOf(LeafShapes.ALL, this.declared, this.composed)));
	}

	private Shape enumeration() {
		String name = name("Enum");
		declare("public enum %s { %s }", name, oneOf(List.of("A, B, C, D",
				"NEW, PAID, SENT; public String toString() { return this == NEW ? \"PAID\" : this == PAID ? \"NEW\" : \"On its way\"; }",
				"LOW, HIGH, OTHER; public String toString() { return \"same label\"; }",
				"PLAIN, BODY { public String toString() { return \"body\"; } }, lower")));
		return new Shape(name, 0, true, (draw) -> draw.generated(name),
				(draw) -> draw.oneOf(draw.generated(name).getEnumConstants()));
	}

	private Shape comparableRecord() {
		String name = name("Key");
		List<Shape> parts = List.of(LeafShapes.STRING, oneOf(LeafShapes.PRIMITIVES));
		declare("public record %1$s(%2$s) implements Comparable<%1$s> { public int compareTo(%1$s o) { return toString().compareTo(o.toString()); } }",
				name, join(parts, "%1$s f%2$d", ", ", 0));
		return new Shape(name, 1, true, null, (draw) -> construct(draw, name, parts));
	}

	private Shape record(String name, String parent) {
		List<Shape> parts = parts();
		String implemented = !parent.isEmpty() ? "implements " + parent
				: (this.random.nextInt(5) == 0) ? "implements java.io.Serializable" : "";
		declare("public record %s(%s) %s {}", name, join(parts, "%1$s f%2$d", ", ", 0), implemented);
		return Shape.of(name, height(parts), (draw) -> construct(draw, name, parts));
	}

	private Shape genericRecord() {
		String name = name("Box");
		Shape content = shape(MAX_HEIGHT - 1);
		declare("public record %s<T>(T f0, List<T> f1) {}", name);
		List<Shape> parts = List.of(content, Shape.of("List", 0, (draw) -> ContainerShapes.elements(draw, content)));
		return Shape.of(name + "<" + content.source() + ">", content.height() + 2,
				(draw) -> construct(draw, name, parts));
	}

	/**
	 * Declare a record with an ignored component, whose values are all of the kinds that
	 * are kept.
	 */
	private Shape ignoringRecord() {
		String name = name("Ignoring");
		Shape leaf = oneOf(LeafShapes.ALL);
		Shape ignored = oneOf(List.of(leaf, Shape.of("Object", 0, leaf.values()),
				Shape.of("List<Object>", 1, (draw) -> ContainerShapes.elements(draw, leaf))));
		declare("public record %s(int f0, @com.fasterxml.jackson.annotation.JsonIgnore %s f1) {}", name,
				ignored.source());
		return Shape.of(name, 2, (draw) -> construct(draw, name, List.of(LeafShapes.PRIMITIVES.get(0), ignored)));
	}

	private Shape sealedHierarchy() {
		String name = name("Sealed");
		List<Shape> cases = new ArrayList<>(List.of(record(name + "A", name), record(name + "B", name)));
		declare("public enum %1$sC implements %1$s { ONLY }", name);
		cases.add(Shape.of(name + "C", 0, (draw) -> draw.generated(name + "C").getEnumConstants()[0]));
		declare("public sealed interface %s {}", name);
		return Shape.of(name, height(cases) - 1, (draw) -> draw.of(draw.oneOf(cases)));
	}

	/**
	 * Declare a class and its subclass: as a bean, with a constructor for all fields, or
	 * with only a constructor that is not public, as Lombok's builders have it.
	 */
	private Shape classHierarchy() {
		String name = name("Class");
		int style = this.random.nextInt(3);
		List<Shape> base = parts();
		List<Shape> added = parts();
		List<Shape> all = Stream.concat(base.stream(), added.stream()).toList();
		String field = ((style == 0) ? "private" : "private final") + " %1$s f%2$d;";
		String access = (style == 1) ? "public " : "";
		InitializedField initialized = (style == 0) ? InitializedField.of(this.random, element(1), shape(1))
				: InitializedField.NONE;
		declare("public static class %s %s { %s %s %s }", name,
				(this.random.nextInt(3) == 0) ? "implements java.io.Serializable" : "", join(base, field, " ", 0),
				initialized.source(), (style == 0) ? "" : "%s%s(%s) { %s }".formatted(access, name,
						join(base, "%1$s f%2$d", ", ", 0), join(base, "this.f%2$d = f%2$d;", " ", 0)));
		declare("public static class %1$sSub extends %1$s { %2$s %3$s }", name, join(added, field, " ", base.size()),
				(style == 0) ? ""
						: "%s%sSub(%s) { super(%s); %s }".formatted(access, name, join(all, "%1$s f%2$d", ", ", 0),
								join(base, "f%2$d", ", ", 0), join(added, "this.f%2$d = f%2$d;", " ", base.size())));
		return Shape.of(name, Math.max(height(all), initialized.height()), (draw) -> {
			boolean subclass = draw.oneIn(3);
			String actual = subclass ? name + "Sub" : name;
			List<Shape> parts = subclass ? all : base;
			return (style == 0) ? initialized.fill(draw, populate(draw, actual, parts))
					: construct(draw, actual, parts);
		});
	}

	private Root root(int index, Shape shape) {
		Root root = new Root(index, shape, InitializedField.of(this.random, element(1), shape(1)));
		declare("public record Message%d(%s value) {}", index, shape.source());
		declare("public interface Port%d { %2$s echo(%2$s value); }", index, shape.source());
		declare("public static class Failure%d extends RuntimeException { %s value; }", index, shape.source());
		declare("public static class Process%1$d implements Port%1$d { %3$s %2$s value; %3$s %4$s public %2$s echo(%2$s value) { return value; } }",
				index, shape.source(), "@io.processhub.annotation.ProcessState", root.initialized().source());
		return root;
	}

	private List<Shape> parts() {
		// Only types of simple fields are written in the Compact format
		int height = oneOf(List.of(0, 1, 1, MAX_HEIGHT - 1));
		return Stream.generate(() -> (this.random.nextInt(4) == 0) ? oneOf(LeafShapes.PRIMITIVES) : shape(height))
			.limit(this.random.nextInt(4))
			.toList();
	}

	private static Object construct(Draw draw, String name, List<Shape> parts) {
		return BeanUtils.instantiateClass(draw.generated(name).getDeclaredConstructors()[0],
				parts.stream().map(draw::nullable).toArray());
	}

	private static Object populate(Draw draw, String name, List<Shape> parts) {
		Object bean = BeanUtils.instantiateClass(draw.generated(name));
		for (int i = 0; i < parts.size(); i++) {
			boolean cycle = parts.get(i).source().equals("Object") && draw.oneIn(20);
			ReflectionTestUtils.setField(bean, "f" + i,
					cycle ? draw.refusable(bean, Codec.values()) : draw.nullable(parts.get(i)));
		}
		return bean;
	}

	private static int height(List<Shape> parts) {
		return parts.stream().mapToInt(Shape::height).max().orElse(0) + 1;
	}

	private static String join(List<Shape> parts, String format, String separator, int first) {
		return IntStream.range(0, parts.size())
			.mapToObj((i) -> format.formatted(parts.get(i).source(), first + i))
			.collect(Collectors.joining(separator));
	}

	private void declare(String format, Object... arguments) {
		this.source.append(format.formatted(arguments)).append('\n');
	}

	private String name(String kind) {
		return kind + this.names++ + "_";
	}

	private <T> T oneOf(List<T> options) {
		return options.get(this.random.nextInt(options.size()));
	}

	/**
	 * A type that has a message record, an interface, an exception and a process class.
	 *
	 * @param index the suffix of the names of those classes
	 * @param shape the type
	 * @param initialized a further state field of the process
	 */
	record Root(int index, Shape shape, InitializedField initialized) {

	}

}
