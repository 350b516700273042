/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * The Chromium of this machine, without a window. Nothing is downloaded for it.
 */
final class Browser implements AutoCloseable {

	private static final Path SCREENSHOTS = Path.of(System.getProperty("sample.jar")).resolveSibling("screenshots");

	private final ChromeDriver driver;

	private Browser(ChromeDriver driver) {
		this.driver = driver;
	}

	/**
	 * Start the browser, or skip the test where there is none.
	 * @return the browser
	 */
	static Browser start() {
		Optional<File> driver = lookUp("chromedriver");
		Optional<File> browser = lookUp("chromium", "google-chrome", "chrome");
		Assumptions.assumeTrue(driver.isPresent() && browser.isPresent(),
				"Skipped: there is no Chromium with its chromedriver on the path");
		ChromeOptions options = new ChromeOptions();
		options.setBinary(browser.get());
		options.addArguments("--headless", "--disable-gpu", "--no-first-run", "--disable-background-networking",
				"--disable-component-update", "--disable-sync", "--disable-dev-shm-usage");
		if (System.getProperty("user.name").equals("root")) {
			options.addArguments("--no-sandbox");
		}
		LoggingPreferences logs = new LoggingPreferences();
		logs.enable(LogType.BROWSER, Level.ALL);
		options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
		return new Browser(new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(driver.get())
			.usingPort(FreePorts.next())
			.build(), options));
	}

	private static Optional<File> lookUp(String... names) {
		return Stream.of(names)
			.flatMap((name) -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
				.map((directory) -> new File(directory, name)))
			.filter(File::canExecute)
			.findFirst();
	}

	/**
	 * Open a page as it looks with a theme.
	 * @param url the address
	 * @param theme {@code light} or {@code dark}
	 */
	void open(String url, String theme) {
		open(url, theme, 1280);
	}

	/**
	 * Open a page as it looks on a phone.
	 * @param url the address
	 */
	void openOnPhone(String url) {
		open(url, "light", 390);
	}

	private void open(String url, String theme, int width) {
		this.driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
		this.driver.executeCdpCommand("Emulation.setEmulatedMedia",
				Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
		// An address that differs only in its fragment would not load the page again
		this.driver.get("about:blank");
		this.driver.get(url);
	}

	/**
	 * Run a script in the page.
	 * @param script the script
	 * @return the value that the script returns
	 */
	Object execute(String script) {
		return this.driver.executeScript(script);
	}

	WebElement find(String selector) {
		return this.driver.findElement(By.cssSelector(selector));
	}

	/**
	 * Click at something that asks whether it is meant, and say yes.
	 * @param selector what to click at
	 */
	void confirm(String selector) {
		find(selector).click();
		this.driver.switchTo().alert().accept();
	}

	int count(String selector) {
		return this.driver.findElements(By.cssSelector(selector)).size();
	}

	List<String> texts(String selector) {
		return this.driver.findElements(By.cssSelector(selector)).stream().map(WebElement::getText).toList();
	}

	/**
	 * Type on what has the focus.
	 * @param keys the keys
	 */
	void type(CharSequence... keys) {
		this.driver.switchTo().activeElement().sendKeys(keys);
	}

	/**
	 * Return what went wrong in the page since this was asked last.
	 * @return the messages of its console
	 */
	List<String> problems() {
		return this.driver.manage()
			.logs()
			.get(LogType.BROWSER)
			.getAll()
			.stream()
			.filter((entry) -> entry.getLevel().intValue() >= Level.WARNING.intValue())
			.map(LogEntry::getMessage)
			.toList();
	}

	/**
	 * Keep what the page looks like, under {@code target/screenshots}.
	 * @param name the name of the picture
	 */
	void takeScreenshot(String name) {
		try {
			Files.createDirectories(SCREENSHOTS);
			Files.write(SCREENSHOTS.resolve(name + ".png"), this.driver.getScreenshotAs(OutputType.BYTES));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.driver.quit();
	}

}
