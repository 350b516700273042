<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
		xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.processhub</groupId>
		<artifactId>processhub-spring-boot-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>

	<artifactId>processhub-sample-app</artifactId>
	<name>ProcessHub Sample Application</name>
	<description>Sample application with distributed processes</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<spring-boot.run.skip>false</spring-boot.run.skip>
		<!-- The image of the container tests: anything with a "java" of 25 or newer on its path. -->
		<sample.base-image>eclipse-temurin:25.0.3_9-jre</sample.base-image>
		<!-- In every profile, because the second compiler of the test JVM would take processor time from the nodes. -->
		<test.compiler>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.compiler>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.processhub</groupId>
			<artifactId>processhub-spring-boot-starter</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-jdbc</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
		<!-- For the stream of prices -->
		<dependency>
			<groupId>io.projectreactor</groupId>
			<artifactId>reactor-core</artifactId>
		</dependency>
		<!-- What the devices are kept in -->
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
			<scope>runtime</scope>
		</dependency>
		<dependency>
			<groupId>org.postgresql</groupId>
			<artifactId>postgresql</artifactId>
			<scope>runtime</scope>
		</dependency>
		<!-- Metrics for Prometheus, and traces, which end in the log -->
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-registry-prometheus</artifactId>
			<scope>runtime</scope>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-tracing-bridge-brave</artifactId>
			<scope>runtime</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-micrometer-tracing-brave</artifactId>
			<scope>runtime</scope>
		</dependency>

		<!-- Test -->
		<dependency>
			<groupId>org.seleniumhq.selenium</groupId>
			<artifactId>selenium-chrome-driver</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-testcontainers</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.testcontainers</groupId>
			<artifactId>testcontainers-junit-jupiter</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.testcontainers</groupId>
			<artifactId>testcontainers-postgresql</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<finalName>processhub-sample-app</finalName>
		<plugins>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
				<configuration>
					<mainClass>io.processhub.sample.SampleApplication</mainClass>
				</configuration>
				<executions>
					<execution>
						<!-- Used only with -Dspring.aot.enabled=true; see docs/operate/deployment.md. -->
						<id>process-aot</id>
						<goals>
							<goal>process-aot</goal>
						</goals>
						<configuration>
							<!-- It starts the application, which need not introduce itself to whoever builds. -->
							<jvmArguments>-XX:TieredStopAtLevel=1 -Dspring.main.banner-mode=off -Dspring.main.log-startup-info=false</jvmArguments>
						</configuration>
					</execution>
					<execution>
						<id>repackage</id>
						<goals>
							<goal>repackage</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<configuration>
					<archive>
						<!-- What Hazelcast asks for; with "java -cp" the same goes on the command line -->
						<manifestEntries>
							<Add-Exports>java.base/jdk.internal.ref</Add-Exports>
							<Add-Opens>java.base/java.lang java.base/sun.nio.ch java.management/sun.management jdk.management/com.sun.management.internal</Add-Opens>
						</manifestEntries>
					</archive>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-failsafe-plugin</artifactId>
				<configuration>
					<systemPropertyVariables>
						<sample.base-image>${sample.base-image}</sample.base-image>
						<sample.jar>${project.build.directory}/${project.build.finalName}.jar</sample.jar>
					</systemPropertyVariables>
				</configuration>
				<executions>
					<execution>
						<goals>
							<goal>integration-test</goal>
							<goal>verify</goal>
						</goals>
						<configuration>
							<excludes>
								<exclude>**/RealKubernetes*</exclude>
								<exclude>**/*$*</exclude>
							</excludes>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- The tests with Kubernetes run in a JVM that has a network of its own. -->
			<id>kubernetes</id>
			<activation>
				<file>
					<exists>/proc/self/ns/net</exists>
				</file>
			</activation>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-failsafe-plugin</artifactId>
						<executions>
							<execution>
								<id>kubernetes</id>
								<goals>
									<goal>integration-test</goal>
								</goals>
								<configuration>
									<jvm>${project.basedir}/src/test/isolated/bin/java</jvm>
									<environmentVariables>
										<JAVA_HOME>${java.home}</JAVA_HOME>
									</environmentVariables>
									<forkCount>1</forkCount>
									<includes>
										<include>**/RealKubernetes*E2eTests.java</include>
									</includes>
									<!-- Keeps other tests out that "it.test" names -->
									<groups>kubernetes</groups>
									<failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
