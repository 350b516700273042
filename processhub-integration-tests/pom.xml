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

	<artifactId>processhub-integration-tests</artifactId>
	<name>ProcessHub Integration Tests</name>
	<description>Tests that need Lombok, the Kotlin compiler or a class path of their own</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<!-- What Spring Boot manages. -->
		<kotlin.version>2.3.21</kotlin.version>
		<!-- A daemon would outlive the build. -->
		<kotlin.compiler.daemon>false</kotlin.compiler.daemon>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.processhub</groupId>
			<artifactId>processhub-spring-boot-starter</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.jetbrains.kotlin</groupId>
			<artifactId>kotlin-reflect</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.projectlombok</groupId>
			<artifactId>lombok</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-jackson</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.data</groupId>
			<artifactId>spring-data-commons</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>tools.jackson.module</groupId>
			<artifactId>jackson-module-kotlin</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.jetbrains.kotlin</groupId>
				<artifactId>kotlin-maven-plugin</artifactId>
				<version>${kotlin.version}</version>
				<executions>
					<execution>
						<!-- The Java tests use the Kotlin classes. -->
						<id>compile-kotlin-classes</id>
						<phase>process-test-sources</phase>
						<goals>
							<goal>test-compile</goal>
						</goals>
						<configuration>
							<sourceDirs>
								<sourceDir>src/test/kotlin</sourceDir>
							</sourceDirs>
							<jvmTarget>${java.version}</jvmTarget>
							<!-- As in spring-boot-starter-parent. -->
							<javaParameters>true</javaParameters>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<executions>
					<execution>
						<id>default-testCompile</id>
						<configuration>
							<proc combine.self="override"/>
							<annotationProcessorPaths>
								<path>
									<groupId>org.projectlombok</groupId>
									<artifactId>lombok</artifactId>
								</path>
							</annotationProcessorPaths>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<forkCount>1</forkCount>
				</configuration>
				<executions>
					<execution>
						<id>default-test</id>
						<configuration>
							<classpathDependencyExcludes>
								<exclude>tools.jackson.module:jackson-module-kotlin</exclude>
							</classpathDependencyExcludes>
							<systemPropertyVariables>
								<test.kotlin-module>false</test.kotlin-module>
							</systemPropertyVariables>
						</configuration>
					</execution>
					<execution>
						<id>with-kotlin-module</id>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<includes combine.self="override">
								<include>**/Kotlin*Tests.java</include>
							</includes>
							<reportNameSuffix>with-kotlin-module</reportNameSuffix>
							<systemPropertyVariables>
								<test.kotlin-module>true</test.kotlin-module>
							</systemPropertyVariables>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<configuration>
					<skipIfEmpty>true</skipIfEmpty>
				</configuration>
			</plugin>
		</plugins>
	</build>
</project>
