/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.yaml;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import io.processhub.autoconfigure.yaml.YamlEncodingFailureAnalyzer.YamlFileNotInUtf8Exception;

/**
 * Finds the YAML configuration file that is not valid UTF-8 after startup has failed with
 * an encoding error, so that {@link YamlEncodingFailureAnalyzer} can name the file.
 */
class YamlEncodingListener implements ApplicationListener<ApplicationFailedEvent> {

	private static final String[] LOCATIONS = { "classpath:/", "classpath:/config/", "file:./", "file:./config/",
			"file:./config/*/" };

	@Override
	public void onApplicationEvent(ApplicationFailedEvent event) {
		Throwable failure = event.getException();
		if (failure != null && isAboutEncoding(failure)
				&& YamlSyntaxFailureAnalyzer.isFromConfigurationLoader(failure)) {
			Resource file = find(event.getArgs());
			if (file != null) {
				failure.addSuppressed(new YamlFileNotInUtf8Exception(
						"The file of the configuration %s is not in UTF-8.".formatted(file.getDescription())));
			}
		}
	}

	private static boolean isAboutEncoding(Throwable failure) {
		for (Throwable each = failure; each != null; each = each.getCause()) {
			if (each instanceof CharacterCodingException) {
				return true;
			}
		}
		return false;
	}

	private static @Nullable Resource find(String[] arguments) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
		Binder binder = Binder.get(environment);
		String name = binder.bind("spring.config.name", String.class).orElse("application");
		List<String> locations = new ArrayList<>(
				Arrays.asList(binder.bind("spring.config.location", String[].class).orElse(LOCATIONS)));
		locations.addAll(
				Arrays.asList(binder.bind("spring.config.additional-location", String[].class).orElse(new String[0])));
		for (String location : locations) {
			for (String each : location.split(";")) {
				Resource file = find(each.replaceFirst("^optional:", ""), name);
				if (file != null) {
					return file;
				}
			}
		}
		return null;
	}

	private static @Nullable Resource find(String location, String name) {
		String path = location.matches("[a-z]{2,}:.*") ? location : "file:" + location;
		try {
			for (Resource file : new PathMatchingResourcePatternResolver()
				.getResources(path.endsWith("/") ? path + name + "*.y*ml" : path)) {
				if (file.isReadable() && !isUtf8(file.getContentAsByteArray())) {
					return file;
				}
			}
		}
		catch (IOException ex) {
			// Skip an unreadable location and let the caller try the next one
		}
		return null;
	}

	private static boolean isUtf8(byte[] content) {
		try {
			StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content));
			return true;
		}
		catch (CharacterCodingException ex) {
			return false;
		}
	}

}
