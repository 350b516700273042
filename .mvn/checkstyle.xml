<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What the formatter does not see. Javadoc and package-info are asked of main code only. -->
<module name="Checker">
	<property name="fileExtensions" value="java"/>
	<property name="severity" value="error"/>

	<module name="SuppressionSingleFilter">
		<property name="files" value="[\\/]src[\\/](test|jmh)[\\/]"/>
		<property name="checks" value="Javadoc|RegexpMultiline|RegexpSinglelineJava"/>
	</module>

	<!-- Only the packages of the API need @since -->
	<module name="SuppressionSingleFilter">
		<property name="files"
				value="[\\/]io[\\/]processhub[\\/](?!(annotation|core|hook|observation|process|store|test)[\\/]\w+\.java$|strategy[\\/]|\w+\.java$)[\w\\/]+\.java$"/>
		<property name="id" value="JavadocSince"/>
	</module>

	<module name="RegexpHeader">
		<property name="header"
				value="^/\*$\n^ \* Copyright 20\d\d(-20\d\d)? the ProcessHub authors$\n^ \* SPDX-License-Identifier: Apache-2\.0$\n^ \*/$\n^$\n"/>
	</module>
	<module name="RegexpSingleline">
		<property name="format" value="\s+$"/>
		<property name="message" value="Line has trailing spaces."/>
	</module>
	<module name="JavadocPackage"/>
	<module name="RegexpMultiline">
		<property name="id" value="JavadocSince"/>
		<property name="format" value="^/\*\*\n(?: \*(?!/| @since ).*\n)*+ \*/\n(?:[@\t].*\n)*+public "/>
		<property name="message" value="Javadoc of a public type has no @since."/>
	</module>

	<module name="TreeWalker">
		<!-- Imports -->
		<module name="AvoidStarImport"/>
		<module name="RedundantImport"/>
		<module name="UnusedImports"/>

		<!-- Code -->
		<module name="EmptyCatchBlock"/>
		<module name="FinalClass"/>
		<module name="HideUtilityClassConstructor">
			<property name="ignoreAnnotatedBy" value="SpringBootApplication"/>
		</module>
		<module name="ModifierOrder"/>
		<module name="RegexpSinglelineJava">
			<property name="format" value="System\.(out|err)\b"/>
			<property name="ignoreComments" value="true"/>
			<property name="message" value="Log instead of printing."/>
		</module>

		<!-- Javadoc -->
		<module name="MissingJavadocType">
			<property name="scope" value="public"/>
		</module>
	</module>
</module>
