/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the tested Java snippets of the manual use each annotation, each of their
 * attributes, and each method of {@link ProcessContext}. Overloads are distinguished by
 * the number of their parameters. {@link DocumentationTests} checks that the snippets are
 * part of tested examples.
 */
class ExampleCoverageTests {

	private static final Pattern SNIPPET = Pattern.compile("(?m)(?:^(.*-->)\n)?```java\n((?s:.*?))```");

	private static final Pattern LITERAL_OR_COMMENT = Pattern
		.compile("(?s)\"{3}.*?\"{3}|\"(?:\\\\.|[^\"\\\\])*+\"|'\\\\?.'|(//[^\n]*|/\\*.*?\\*/)");

	private static final Pattern ANNOTATION = Pattern.compile("(@\\w+)(\\()?");

	private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+)\\s*=");

	private static final Pattern INVOCATION = Pattern.compile("\\b(\\w+)\\s*\\.(\\w+)\\(");

	@Test
	void eachAnnotationAndAttributeHasAnExample() throws IOException {
		Set<String> missing = new TreeSet<>();
		for (Class<?> annotation : annotations()) {
			String name = "@" + annotation.getSimpleName();
			missing.add(name);
			methods(annotation).forEach((attribute) -> missing.add(name + "." + attribute.getName()));
		}
		assertThat(missing).contains("@HubProcess.idle", "@ProcessState");
		missing.removeAll(usagesInManual());
		assertThat(missing).as("annotations and attributes without an example").isEmpty();
	}

	@Test
	void eachMethodOfProcessContextHasAnExample() throws IOException {
		Set<String> missing = new TreeSet<>();
		methods(ProcessContext.class)
			.forEach((method) -> missing.add(method.getName() + "/" + method.getParameterCount()));
		missing.removeAll(usagesInManual());
		assertThat(missing).as("methods of ProcessContext (name/parameter count) without an example").isEmpty();
	}

	@Test
	void onlyTestedCodeCountsAsAnExample() {
		String page = """
				Prose about `context.id()`.
				<!-- Another product -->
				```java
				context.type();
				```
				<!-- Run by OtherTests -->
				```java
				@One("a, idle = b") @Two(labels = { "a", "b" }) // context.hub()
				void task(TaskContext context) { context.attempt(); hub.stop(); }
				void handle(ProcessContext context) { context.request(new Task(1, 2)); }
				```
				""";
		assertThat(usages(page)).containsOnly("@One", "@One.value", "@Two", "@Two.labels", "request/1");
	}

	private static List<Class<?>> annotations() throws IOException {
		String name = HubProcess.class.getPackageName();
		try (Stream<Path> files = Files.list(Path.of("src/main/java", name.split("\\.")))) {
			return files.map((file) -> file.getFileName().toString().replace(".java", ""))
				.filter((type) -> !"package-info".equals(type))
				.<Class<?>>map((type) -> ClassUtils.resolveClassName(name + "." + type, null))
				.filter(Class::isAnnotation)
				.toList();
		}
	}

	private static Stream<Method> methods(Class<?> type) {
		return Stream.of(type.getDeclaredMethods())
			.filter((method) -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic());
	}

	private static Set<String> usagesInManual() throws IOException {
		Set<String> usages = new HashSet<>();
		for (Path page : LinkTests.pages()) {
			usages.addAll(usages(Files.readString(page)));
		}
		return usages;
	}

	private static Set<String> usages(String page) {
		Set<String> usages = new HashSet<>();
		for (MatchResult snippet : SNIPPET.matcher(page).results().toList()) {
			if (snippet.group(1) == null || snippet.group(1).contains("Run by ")) {
				String code = LITERAL_OR_COMMENT.matcher(snippet.group(2))
					.replaceAll((match) -> (match.group(1) != null) ? " " : "literal");
				addAnnotations(code, usages);
				addInvocations(code, usages);
			}
		}
		return usages;
	}

	private static void addAnnotations(String code, Set<String> usages) {
		for (MatchResult annotation : ANNOTATION.matcher(code).results().toList()) {
			usages.add(annotation.group(1));
			if (annotation.group(2) != null) {
				for (String argument : arguments(code, annotation.end())) {
					Matcher attribute = ATTRIBUTE.matcher(argument);
					usages.add(annotation.group(1) + "." + (attribute.lookingAt() ? attribute.group(1) : "value"));
				}
			}
		}
	}

	private static void addInvocations(String code, Set<String> usages) {
		INVOCATION.matcher(code)
			.results()
			.filter((call) -> isProcessContext(call.group(1), code.substring(0, call.start())))
			.forEach((call) -> usages.add(call.group(2) + "/" + arguments(code, call.end()).size()));
	}

	/**
	 * Decide by the closest declaration of the variable or, if the snippet has none, by
	 * its name.
	 */
	private static boolean isProcessContext(String variable, String precedingCode) {
		return Pattern.compile("\\b([A-Z]\\w*) " + variable + "\\b")
			.matcher(precedingCode)
			.results()
			.map((declaration) -> "ProcessContext".equals(declaration.group(1)))
			.reduce("context".equals(variable), (earlier, later) -> later);
	}

	/**
	 * Return the arguments that begin at an index, without their nested parts.
	 */
	private static List<String> arguments(String code, int start) {
		StringBuilder outermost = new StringBuilder();
		int depth = 0;
		for (int i = start; i < code.length() && depth >= 0; i++) {
			char character = code.charAt(i);
			if (character == ')' || character == '}') {
				depth--;
			}
			if (depth == 0) {
				outermost.append(character);
			}
			if (character == '(' || character == '{') {
				depth++;
			}
		}
		return List.of(StringUtils.tokenizeToStringArray(outermost.toString(), ","));
	}

}
