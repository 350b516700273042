<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
		xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<groupId>io.processhub</groupId>
	<artifactId>processhub-spring-boot-parent</artifactId>
	<version>0.1.0-SNAPSHOT</version>
	<packaging>pom</packaging>

	<name>ProcessHub Parent</name>
	<description>Distributed processes for Spring Boot applications</description>
	<inceptionYear>2026</inceptionYear>
	<licenses>
		<license>
			<name>Apache License, Version 2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
			<distribution>repo</distribution>
		</license>
	</licenses>
	<developers>
		<developer>
			<name>The ProcessHub authors</name>
		</developer>
	</developers>

	<modules>
		<module>processhub-spring-boot-autoconfigure</module>
		<module>processhub-spring-boot-starter</module>
		<module>processhub-sample-app</module>
	</modules>

	<properties>
		<java.version>25</java.version>
		<project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
		<project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
		<!-- Only the sample application can be run -->
		<spring-boot.run.skip>true</spring-boot.run.skip>

		<!-- Libraries -->
		<spring-boot.version>4.2.1</spring-boot.version>
		<!-- What Spring Boot manages; set it on the command line to test against another one. -->
		<hazelcast.version>5.7.0</hazelcast.version>
		<archunit.version>1.5.1</archunit.version>
		<bouncycastle.version>1.87</bouncycastle.version>
		<elytron.version>2.9.4.Final</elytron.version>
		<hdrhistogram.version>2.2.2</hdrhistogram.version>
		<jmh.version>1.37</jmh.version>
		<mutiny.version>3.3.2</mutiny.version>

		<!-- Checks -->
		<checkstyle.version>14.6.0</checkstyle.version>
		<!-- Checkstyle takes a minute, and runs with the profiles "integration" and "all". -->
		<checkstyle.skip>true</checkstyle.skip>
		<error-prone.version>2.54.0</error-prone.version>
		<nullaway.version>0.14.4</nullaway.version>
		<pitest.version>1.30.2</pitest.version>
		<pitest-junit5-plugin.version>1.2.3</pitest-junit5-plugin.version>
		<spring-javaformat.version>0.0.48</spring-javaformat.version>

		<!-- Tests. Those with these tags are left out; see docs/contributing.md. -->
		<excludedGroups>container,slow,integration</excludedGroups>
		<!-- The log of a test class goes to target/surefire-reports/CLASS-output.txt. -->
		<maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
		<!-- Whether to print only the totals and the failures, instead of two lines for each test class. -->
		<test.quiet>true</test.quiet>
		<!-- The default build has no end-to-end tests to report. -->
		<failsafe.printSummary>false</failsafe.printSummary>
		<!-- Many tests wait for nodes to find or to miss each other, so more JVMs than processors take turns well. -->
		<test.forks>4</test.forks>
		<!-- End-to-end tests start several JVMs each. -->
		<e2e.forks>2</e2e.forks>
		<!-- Most tests end before the second compiler has made up for what it takes. -->
		<test.compiler>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.compiler>
		<!-- Mockito attaches its agent at run time. -->
		<!-- While heap and metaspace grow, full collections pause the nodes of a test for seconds, so that calls time out. -->
		<argLine>-Xms1g -Xmx2g -Xmn160m -XX:MetaspaceSize=512m -XX:+EnableDynamicAgentLoading ${test.compiler}</argLine>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>io.processhub</groupId>
				<artifactId>processhub-spring-boot-autoconfigure</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.processhub</groupId>
				<artifactId>processhub-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<!-- Before the import, so that ours wins. -->
			<dependency>
				<groupId>com.hazelcast</groupId>
				<artifactId>hazelcast</artifactId>
				<version>${hazelcast.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>${spring-boot.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
			<dependency>
				<groupId>com.tngtech.archunit</groupId>
				<artifactId>archunit</artifactId>
				<version>${archunit.version}</version>
			</dependency>
			<dependency>
				<groupId>org.bouncycastle</groupId>
				<artifactId>bcpkix-jdk18on</artifactId>
				<version>${bouncycastle.version}</version>
			</dependency>
			<dependency>
				<groupId>org.hdrhistogram</groupId>
				<artifactId>HdrHistogram</artifactId>
				<version>${hdrhistogram.version}</version>
			</dependency>
			<dependency>
				<groupId>org.openjdk.jmh</groupId>
				<artifactId>jmh-core</artifactId>
				<version>${jmh.version}</version>
			</dependency>
			<dependency>
				<groupId>io.smallrye.reactive</groupId>
				<artifactId>mutiny</artifactId>
				<version>${mutiny.version}</version>
			</dependency>
			<dependency>
				<groupId>org.wildfly.security</groupId>
				<artifactId>wildfly-elytron-x500-cert</artifactId>
				<version>${elytron.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-clean-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-resources-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-compiler-plugin</artifactId>
					<version>3.16.0</version>
					<configuration>
						<release>${java.version}</release>
						<parameters>true</parameters>
						<showWarnings>true</showWarnings>
						<failOnWarning>true</failOnWarning>
						<!--
							All of -Xlint but:
							classfile: Hazelcast's classes carry annotations that it does not bring along;
							processing: most annotations are for the run time, and no processor claims them;
							serial: Java serialization is off, and exceptions are Serializable by inheritance only.
						-->
						<compilerArgs>
							<arg>-Xlint:all,-classfile,-processing,-serial</arg>
						</compilerArgs>
					</configuration>
					<executions>
						<execution>
							<id>default-compile</id>
							<configuration>
								<compilerArgs combine.children="append">
									<!-- Error Prone only carries NullAway. -->
									<arg>-XDcompilePolicy=simple</arg>
									<arg>--should-stop=ifError=FLOW</arg>
									<arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
								</compilerArgs>
								<annotationProcessorPaths>
									<path>
										<groupId>com.google.errorprone</groupId>
										<artifactId>error_prone_core</artifactId>
										<version>${error-prone.version}</version>
									</path>
									<path>
										<groupId>com.uber.nullaway</groupId>
										<artifactId>nullaway</artifactId>
										<version>${nullaway.version}</version>
									</path>
								</annotationProcessorPaths>
							</configuration>
						</execution>
						<execution>
							<id>default-testCompile</id>
							<configuration>
								<proc>none</proc>
							</configuration>
						</execution>
					</executions>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-dependency-plugin</artifactId>
					<version>3.11.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-surefire-plugin</artifactId>
					<version>3.7.0</version>
					<configuration>
						<forkCount>${test.forks}</forkCount>
						<!-- The packages with long tests are neither first nor last. -->
						<runOrder>alphabetical</runOrder>
						<statelessTestsetInfoReporter>
							<disable>${test.quiet}</disable>
						</statelessTestsetInfoReporter>
						<includes>
							<include>**/*Tests.java</include>
						</includes>
						<excludes>
							<exclude>**/*E2eTests.java</exclude>
						</excludes>
						<systemPropertyVariables>
							<!-- Without a prefix, Maven resolves the placeholder to an empty value. -->
							<test.fork>0${surefire.forkNumber}</test.fork>
							<hazelcast.logging.type>slf4j</hazelcast.logging.type>
							<hazelcast.phone.home.enabled>false</hazelcast.phone.home.enabled>
						</systemPropertyVariables>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-failsafe-plugin</artifactId>
					<version>3.7.0</version>
					<configuration>
						<includes>
							<include>**/*E2eTests.java</include>
						</includes>
						<forkCount>${e2e.forks}</forkCount>
						<systemPropertyVariables>
							<!-- Without a prefix, Maven resolves the placeholder to an empty value. -->
							<test.fork>0${surefire.forkNumber}</test.fork>
						</systemPropertyVariables>
						<!-- The packaged jar keeps its classes where only its own launcher finds them. -->
						<classesDirectory>${project.build.outputDirectory}</classesDirectory>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-jar-plugin</artifactId>
					<version>3.5.1</version>
					<configuration>
						<archive>
							<manifest>
								<addDefaultImplementationEntries>true</addDefaultImplementationEntries>
							</manifest>
						</archive>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-source-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-javadoc-plugin</artifactId>
					<version>3.12.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-install-plugin</artifactId>
					<version>3.2.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-deploy-plugin</artifactId>
					<version>3.2.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-site-plugin</artifactId>
					<version>3.22.0</version>
				</plugin>
				<plugin>
					<groupId>org.codehaus.mojo</groupId>
					<artifactId>build-helper-maven-plugin</artifactId>
					<version>3.9.1</version>
				</plugin>
				<plugin>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-maven-plugin</artifactId>
					<version>${spring-boot.version}</version>
				</plugin>
			</plugins>
		</pluginManagement>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-enforcer-plugin</artifactId>
				<version>3.8.0</version>
				<executions>
					<execution>
						<id>enforce</id>
						<goals>
							<goal>enforce</goal>
						</goals>
						<configuration>
							<rules>
								<requireJavaVersion>
									<version>[25,)</version>
								</requireJavaVersion>
								<requireMavenVersion>
									<version>[3.10,)</version>
								</requireMavenVersion>
								<requirePluginVersions>
									<unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
								</requirePluginVersions>
							</rules>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>io.spring.javaformat</groupId>
				<artifactId>spring-javaformat-maven-plugin</artifactId>
				<version>${spring-javaformat.version}</version>
				<executions>
					<execution>
						<id>validate-format</id>
						<phase>validate</phase>
						<goals>
							<goal>validate</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-checkstyle-plugin</artifactId>
				<version>3.6.0</version>
				<dependencies>
					<dependency>
						<groupId>com.puppycrawl.tools</groupId>
						<artifactId>checkstyle</artifactId>
						<version>${checkstyle.version}</version>
					</dependency>
				</dependencies>
				<executions>
					<execution>
						<id>check-style</id>
						<phase>validate</phase>
						<goals>
							<goal>check</goal>
						</goals>
						<configuration>
							<configLocation>${maven.multiModuleProjectDirectory}/.mvn/checkstyle.xml</configLocation>
							<sourceDirectories>
								<sourceDirectory>${project.basedir}/src/main/java</sourceDirectory>
							</sourceDirectories>
							<testSourceDirectories>
								<testSourceDirectory>${project.basedir}/src/test/java</testSourceDirectory>
								<testSourceDirectory>${project.basedir}/src/jmh/java</testSourceDirectory>
							</testSourceDirectories>
							<includeTestSourceDirectory>true</includeTestSourceDirectory>
							<includeResources>false</includeResources>
							<includeTestResources>false</includeTestResources>
							<violationSeverity>warning</violationSeverity>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- Tests that are selected by name run despite the tag "integration", and log to the console. -->
			<id>selected-tests</id>
			<activation>
				<property>
					<name>test</name>
				</property>
			</activation>
			<properties>
				<excludedGroups>container,slow</excludedGroups>
				<maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
				<test.quiet>false</test.quiet>
			</properties>
		</profile>
		<profile>
			<!-- With Checkstyle, the test modules, and the test classes that take five seconds or longer. -->
			<id>integration</id>
			<properties>
				<checkstyle.skip>false</checkstyle.skip>
				<excludedGroups>container,slow</excludedGroups>
				<failsafe.printSummary>true</failsafe.printSummary>
				<test.quiet>false</test.quiet>
			</properties>
			<modules>
				<module>processhub-spring-boot-starter/tests/integration</module>
				<module>processhub-spring-boot-starter/tests/kafka</module>
			</modules>
		</profile>
		<profile>
			<!-- "mvn -Pdemo" builds what the sample application needs, and runs it. -->
			<id>demo</id>
			<properties>
				<maven.test.skip>true</maven.test.skip>
				<spring-javaformat.validate.skip>true</spring-javaformat.validate.skip>
			</properties>
			<build>
				<defaultGoal>spring-boot:run</defaultGoal>
			</build>
		</profile>
		<profile>
			<!-- "mvn -Pcomparison" measures the library beside its alternatives; see docs/verification.md. -->
			<id>comparison</id>
			<properties>
				<maven.test.skip>true</maven.test.skip>
				<spring-javaformat.validate.skip>true</spring-javaformat.validate.skip>
			</properties>
			<modules>
				<module>processhub-spring-boot-starter/tests/comparison</module>
			</modules>
			<build>
				<defaultGoal>process-test-classes</defaultGoal>
			</build>
		</profile>
		<profile>
			<!-- As "integration", and with the slow tests, many of which start several JVMs or compute for long. -->
			<id>all</id>
			<properties>
				<checkstyle.skip>false</checkstyle.skip>
				<excludedGroups>container</excludedGroups>
				<failsafe.printSummary>true</failsafe.printSummary>
				<test.quiet>false</test.quiet>
				<test.forks>2</test.forks>
				<!-- A rolling restart under a fixed rate of calls needs two processors for itself. -->
				<e2e.forks>1</e2e.forks>
				<test.compiler/>
			</properties>
			<modules>
				<module>processhub-spring-boot-starter/tests/integration</module>
				<module>processhub-spring-boot-starter/tests/kafka</module>
			</modules>
		</profile>
		<profile>
			<!-- Adds the licence to each jar. The modules add their Javadoc and the list of third-party licences. -->
			<id>release</id>
			<build>
				<resources>
					<resource>
						<directory>src/main/resources</directory>
					</resource>
					<resource>
						<directory>${maven.multiModuleProjectDirectory}</directory>
						<includes>
							<include>LICENSE</include>
						</includes>
						<targetPath>META-INF</targetPath>
					</resource>
				</resources>
				<testResources>
					<testResource>
						<directory>src/test/resources</directory>
					</testResource>
					<testResource>
						<directory>${maven.multiModuleProjectDirectory}</directory>
						<includes>
							<include>LICENSE</include>
						</includes>
						<targetPath>META-INF</targetPath>
					</testResource>
				</testResources>
			</build>
		</profile>
		<profile>
			<!-- With "release" and a key: signs the artifacts and deploys them to a directory; see docs/contributing.md. -->
			<id>bundle</id>
			<activation>
				<property>
					<name>gpg.keyname</name>
				</property>
			</activation>
			<properties>
				<altDeploymentRepository>bundle::file:${maven.multiModuleProjectDirectory}/target/bundle</altDeploymentRepository>
				<maven.install.skip>true</maven.install.skip>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<executions>
							<execution>
								<id>enforce-central-requirements</id>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<requireActiveProfile>
											<profiles>release</profiles>
										</requireActiveProfile>
										<requireReleaseVersion/>
										<requireProperty>
											<property>project.url</property>
											<message>Maven Central requires a "url" in the parent POM.</message>
										</requireProperty>
										<requireProperty>
											<property>project.scm.url</property>
											<message>Maven Central requires an "scm" section with a "url" in the parent POM.</message>
										</requireProperty>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-gpg-plugin</artifactId>
						<version>3.2.8</version>
						<executions>
							<execution>
								<id>sign</id>
								<goals>
									<goal>sign</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- Only the parent has this file, and it has no sources. -->
			<id>no-sources</id>
			<activation>
				<file>
					<exists>${basedir}/.mvn/checkstyle.xml</exists>
				</file>
			</activation>
			<properties>
				<checkstyle.skip>true</checkstyle.skip>
			</properties>
		</profile>
	</profiles>
</project>
