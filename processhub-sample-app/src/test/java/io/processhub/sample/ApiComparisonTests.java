/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ApiComparison}, each with two versions of one type.
 */
@Tag("integration")
class ApiComparisonTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			interface T { void a(); }       | interface T { void a(); default void b() { } }
			interface T { void a(); }       | interface T { void a(); static void b() { } }
			@interface T { int a(); }       | @interface T { int a(); int b() default 1; }
			class T { }                     | class T { public void a() { } }
			enum T { A }                    | enum T { A, B }
			record T(int a) { }             | record T(int a, int b) { public T(int a) { this(a, 0); } }
			class T { void a() { } }        | class T { }
			""")
	void additionIsNoDifference(String before, String after) throws IOException {
		assertThat(compare(before, after)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			interface T { void a(); }       | interface T { void a(); void b(); }          | T.b()
			@interface T { int a(); }       | @interface T { int a(); int b(); }           | T.b()
			@interface T { int a() default 1; } | @interface T { }                         | T.a()
			@interface T { int a() default 1; } | @interface T { int a() default 2; }      | default of T.a()
			class T { public void a() { } } | class T { }                                  | T.a()
			class T { public void a() { } } | class T { public void a(int b) { } }         | T.a()
			class T { public void a() { } } | class T { public void a() throws Exception { } } | T.a()
			class T { protected Number a; } | class T { protected Integer a; }             | T.a
			class T { protected int a; }    | class T { }                                  | T.a
			class T { }                     | final class T { }                            | T
			enum T { A, B }                 | enum T { A }                                 | T.B
			record T(int a) { }             | record T(int a, int b) { }                   | T(int)
			interface T { Number a(); }     | interface T { Integer a(); }                 | T.a()
			interface T { Class<T> a(); }   | interface T { Class<String> a(); }           | T.a()
			interface T { void a(Class<T> b); } | interface T { void a(Class<String> b); } | T.a(java.lang.Class)
			""")
	void whatBreaksProgramsIsFound(String before, String after, String name) throws IOException {
		assertThat(compare(before, after)).extracting(Difference::name).containsExactly(name);
	}

	@Test
	void attributeThatLosesItsDefaultIsFound() throws IOException {
		assertThat(compare("@interface T { int a() default 1; }", "@interface T { int a(); }"))
			.extracting(Difference::name)
			.containsExactly("T.a()", "default of T.a()");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					interface T { void a(); }             | interface T extends U { } & interface U { void a(); }
					interface T { default void a() { } }  | interface T extends U { } & interface U { default void a() { } }
					interface T { <R> Class<R> a(R b); }  | interface T extends U { } & interface U { <R> Class<R> a(R b); }
					interface T { void a(); }             | interface T extends U { } & interface U extends V { } & interface V { void a(); }
					interface T { }                       | interface T extends U { default void a() { } } & interface U { void a(); }
					""")
	void methodMayMoveToANewSuperinterface(String before, String after) throws IOException {
		assertThat(compare(before, after)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			interface T { void a(); }            | interface U { }                            | T.a()
			interface T { void a(); }            | interface U { void a(); void b(); }        | T.b()
			interface T { default void a() { } } | interface U { void a(); }                  | T.a()
			interface T { static void a() { } }  | interface U { static void a() { } }        | T.a()
			interface T { void a(); }            | interface U { void a() throws Exception; } | T.a()
			interface T { Number a(); }          | interface U { Integer a(); }               | T.a()
			interface T { Class<T> a(); }        | interface U { Class<String> a(); }         | T.a()
			""")
	void movedMethodIsStillCompared(String before, String superinterface, String name) throws IOException {
		assertThat(compare(before, "interface T extends U { } & " + superinterface)).extracting(Difference::name)
			.containsExactly(name);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			record T(int a) { }        | record T(int a, int b) { public T(int a) { this(a, 0); } }
			record T() { }             | record T(int a) { public T() { this(0); } }
			record T(int a, int b) { } | record T(int b, int a) { }
			record T(int a) { }        | final class T { public T(int a) { } public int a() { return 0; } }
			""")
	void changedComponentsAreFound(String before, String after) throws IOException {
		assertThat(compareRecords(before, after)).extracting(Difference::name).containsExactly("components of T");
	}

	@Test
	void recordMayGainMethodsAndConstants() throws IOException {
		assertThat(compareRecords("record T(int a) { }", "record T(int a) { static int B; public void b() { } }"))
			.isEmpty();
	}

	@Test
	void goneTypeIsFound() throws IOException {
		assertThat(compare("class T { }", "class U { }")).extracting(Difference::name).containsExactly("T");
	}

	private List<Difference> compare(String before, String after) throws IOException {
		return ApiComparison.compare(jar("before", before), jar("after", after), (type) -> true);
	}

	private List<Difference> compareRecords(String before, String after) throws IOException {
		return ApiComparison.compareRecords(jar("before", before), jar("after", after), (type) -> true);
	}

	/**
	 * Compile public types, which are separated by ampersands.
	 */
	private Path jar(String name, String types) throws IOException {
		Path sources = Files.createDirectories(this.directory.resolve(name));
		List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", sources.resolve("classes").toString()));
		for (String type : types.split(" & ")) {
			Path source = sources
				.resolve(type.replaceFirst(".*?(class|interface|enum|record) (\\w+).*", "$2") + ".java");
			arguments.add(Files.writeString(source, "public " + type).toString());
		}
		run("javac", arguments.toArray(String[]::new));
		Path jar = this.directory.resolve(name + ".jar");
		run("jar", "--create", "--file", jar.toString(), "-C", sources.resolve("classes").toString(), ".");
		return jar;
	}

	private static void run(String tool, String... args) {
		assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, args)).isZero();
	}

}
