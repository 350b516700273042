/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;

import org.springframework.beans.BeanUtils;
import org.springframework.util.StringUtils;

/**
 * Runs test code in a class loader that lacks a dependency. A {@code FilteredClassLoader}
 * cannot hide a dependency from classes that are already loaded.
 */
public final class MissingDependency {

	private MissingDependency() {
	}

	/**
	 * Run code without the jars whose names begin with a prefix.
	 * @param prefix the prefix
	 * @param code a class with a default constructor
	 * @throws IOException if the class path cannot be read
	 * @throws ClassNotFoundException if the code is not on the class path
	 */
	public static void runWithout(String prefix, Class<? extends Runnable> code)
			throws IOException, ClassNotFoundException {
		List<URL> classPath = new ArrayList<>();
		for (String entry : StringUtils.delimitedListToStringArray(System.getProperty("java.class.path"),
				File.pathSeparator)) {
			if (!new File(entry).getName().startsWith(prefix)) {
				classPath.add(new File(entry).toURI().toURL());
			}
		}
		ClassLoader previous = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			Thread.currentThread().setContextClassLoader(loader);
			((Runnable) BeanUtils.instantiateClass(loader.loadClass(code.getName()))).run();
		}
		finally {
			Thread.currentThread().setContextClassLoader(previous);
		}
	}

}
