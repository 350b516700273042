/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.architecture;

import java.time.Clock;
import java.util.Calendar;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import org.jspecify.annotations.NullMarked;

import io.processhub.annotation.Durability;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/**
 * The rules for the dependencies between packages. The rules of one base package are
 * found by name, and the name in lower case is the package of the fixture that breaks the
 * rule.
 */
final class ArchitectureRules {

	/**
	 * Every package that is to hold code, relative to the base package.
	 */
	static final List<String> KNOWN_PACKAGES = List.of("", "annotation", "process", "hook", "strategy",
			"strategy.distribution", "strategy.redundancy", "strategy.migration", "strategy.synchronization",
			"strategy.partition", "time", "logging", "memory", "diagnostics", "value", "wire", "directory", "registry",
			"cluster", "cluster.direct", "cluster.tls", "cluster.local", "cluster.netty", "cluster.hazelcast",
			"cluster.hazelcast.bootstrap", "cluster.hazelcast.discovery", "cluster.hazelcast.membership",
			"cluster.hazelcast.value", "cluster.hazelcast.tls", "cluster.hazelcast.transport", "observation",
			"propagation", "work", "store", "store.jackson", "store.jdbc", "store.jdbc.migration", "client",
			"supervisor", "supervisor.definition", "supervisor.handler", "supervisor.persistence", "state", "journal",
			"engine", "engine.support", "engine.protocol", "engine.view", "engine.records", "engine.database",
			"engine.rows", "engine.writer", "engine.replication", "engine.placement", "engine.events", "engine.routing",
			"engine.lifecycle", "engine.move", "engine.reconcile", "engine.heal", "engine.control", "engine.messages",
			"engine.tasks", "engine.backlog", "engine.streams", "core", "health", "metrics", "context",
			"actuate.endpoint", "dashboard", "web", "autoconfigure", "autoconfigure.bind", "autoconfigure.hazelcast",
			"autoconfigure.strategy", "autoconfigure.threads", "autoconfigure.dashboard", "autoconfigure.endpoint",
			"autoconfigure.health", "autoconfigure.metrics", "autoconfigure.store", "autoconfigure.warmup",
			"autoconfigure.web", "test");

	/**
	 * The packages that run without Spring Boot, from the root through {@code core}.
	 */
	private static final List<String> CORE_PACKAGES = List.of("", "annotation..", "process..", "hook..", "strategy..",
			"time..", "logging..", "memory..", "diagnostics..", "value..", "wire..", "directory..", "registry..",
			"cluster..", "observation..", "propagation..", "work..", "store", "client..", "state..", "journal..",
			"supervisor..", "engine..", "core..");

	/**
	 * The packages whose public types applications and extensions see.
	 */
	private static final List<String> API_PACKAGES = List.of("", "annotation..", "process..", "hook..", "strategy..",
			"registry..", "cluster", "core..", "observation..", "store..", "value..");

	/**
	 * The packages of the engine, from the bottom to the top. Above them is the engine's
	 * own package, which puts them together.
	 */
	private static final List<String> ENGINE_PACKAGES = List.of("support", "protocol", "view", "records", "database",
			"rows", "writer", "replication", "placement", "events", "routing", "lifecycle", "move", "reconcile", "heal",
			"control", "messages", "tasks", "backlog", "streams");

	/**
	 * The name prefixes that public types may have, by package.
	 */
	private static final Map<String, List<String>> PUBLIC_TYPES = Map.of("engine", List.of("HubEngine"),
			"cluster.netty", List.of("NettyLinks"), "cluster.tls",
			List.of("NodeTls", "NodeCredentials", "PeerNameTrustManager", "TlsMode"));

	/**
	 * The classes that use the internals of Hazelcast, grouped by what its public API
	 * lacks. Review each of them when Hazelcast is upgraded.
	 */
	static final Set<String> HAZELCAST_INTERNALS_USERS = Set.of(
			// A write that fails unless its backups are confirmed
			"BackedUpSubmitter",
			// Access to the serialization service and its Compact schemas
			"CompactValueReader", "ConfiguredTypes", "InstanceSerialization", "SharedSchemas",
			// Recovery from stalled joins, elections, merges and promotions
			"ClusterStateRepair", "JoinGuard", "MastershipWatchdog", "MemberRejoin", "MergePrecheck", "PromotionGuard",
			// A join that never founds a second cluster
			"DatabaseInquiryHandler", "NodeTableJoiner",
			// TLS in the open-source edition
			"TlsInbound", "TlsLink", "TlsMember", "TlsNodeContext", "TlsOutbound",
			// Zones that a rolling deployment can introduce
			"MemberNodeContext", "MemberZones",
			// A choice of the executor that completes operations
			"CompletionThreads",
			// The address of the member that delays or rejects a join
			"JoinProgress", "JoinRejectionDetector",
			// Parsers for JSON and for Hazelcast's syntax of interface addresses
			"KubernetesJson", "MemberPortCheck");

	static final DescribedPredicate<JavaClass> HAZELCAST_INTERNALS = resideInAnyPackage("com.hazelcast..internal..",
			"com.hazelcast..impl..");

	private static final Set<String> AMBIENT_CLOCK_CONSTRUCTORS = Set.of(Date.class.getName(), "java.util.Timer",
			"java.util.GregorianCalendar");

	/**
	 * The methods of the process type and its settings that reveal the durability mode.
	 */
	private static final Set<String> DURABILITY_METHODS = Set.of("durability", "isStored", "isWriteThrough",
			"storeSerializer");

	private final String base;

	private ArchitectureRules(String base) {
		this.base = base;
	}

	/**
	 * Return every rule by its name.
	 * @param base the package that the packages are in
	 * @return the rules
	 */
	static Map<String, ArchRule> of(String base) {
		ArchitectureRules rules = new ArchitectureRules(base);
		Map<String, ArchRule> named = new LinkedHashMap<>();
		named.put("packagesAreFreeOfCycles", rules.packagesAreFreeOfCycles());
		named.put("modulesAreFreeOfCycles", rules.modulesAreFreeOfCycles());
		named.put("enginePackagesDependDownwards", rules.enginePackagesDependDownwards());
		named.put("enginePackagesAreClosed", rules.enginePackagesAreClosed());
		named.put("hazelcastStaysInItsPackage", rules.hazelcastStaysInItsPackage());
		named.put("hazelcastAdapterIsClosed", rules.hazelcastAdapterIsClosed());
		named.put("hazelcastInternalsAreListed", rules.hazelcastInternalsAreListed());
		named.put("nettyStaysInItsPackage", rules.nettyStaysInItsPackage());
		named.put("coreDoesNotUseBoot", rules.coreDoesNotUseBoot());
		named.put("coreDoesNotUseContainer", rules.coreDoesNotUseContainer());
		named.put("nothingDependsOnAutoconfigure", rules.nothingDependsOnAutoconfigure());
		named.put("nothingDependsOnTestSupport", rules.nothingDependsOnTestSupport());
		named.put("apiShowsNoInternals", rules.apiShowsNoInternals());
		named.put("strategiesKnowNoSibling", rules.strategiesKnowNoSibling());
		named.put("publicTypesAreListed", rules.publicTypesAreListed());
		named.put("micrometerCoreStaysInMetrics", rules.micrometerCoreStaysInMetrics());
		named.put("durabilityIsTestedInPersistenceOnly", rules.durabilityIsTestedInPersistenceOnly());
		named.put("markerBytesStayInSnapshotFormat", rules.markerBytesStayInSnapshotFormat());
		named.put("logsEscapeUserText", rules.logsEscapeUserText());
		named.put("noAmbientClock", rules.noAmbientClock());
		named.put("packagesAreNullMarked", rules.packagesAreNullMarked());
		named.replaceAll((name, rule) -> rule.allowEmptyShould(true).as(name));
		return named;
	}

	private ArchRule packagesAreFreeOfCycles() {
		return slices().matching("(**)").should().beFreeOfCycles();
	}

	private ArchRule modulesAreFreeOfCycles() {
		return slices().matching(this.base + ".(*)..").should().beFreeOfCycles();
	}

	private ArchRule enginePackagesDependDownwards() {
		return classes().that()
			.resideInAPackage(qualify("engine.."))
			.should(new ArchCondition<>("know only the packages beneath theirs") {

				@Override
				public void check(JavaClass type, ConditionEvents events) {
					type.getDirectDependenciesFromSelf()
						.stream()
						.filter((dependency) -> floor(dependency.getTargetClass()) > floor(type))
						.forEach((dependency) -> events
							.add(SimpleConditionEvent.violated(type, dependency.getDescription())));
				}

			});
	}

	/**
	 * Return how high the package of a type is in the engine, 0 outside of it.
	 */
	private int floor(JavaClass type) {
		String engine = qualify("engine");
		String name = type.getPackageName();
		if (name.equals(engine)) {
			return ENGINE_PACKAGES.size() + 1;
		}
		return name.startsWith(engine + ".") ? ENGINE_PACKAGES.indexOf(name.substring(engine.length() + 1)) + 1 : 0;
	}

	private ArchRule enginePackagesAreClosed() {
		return noClasses().that()
			.resideOutsideOfPackage(qualify("engine.."))
			.should()
			.dependOnClassesThat()
			.resideInAPackage(qualify("engine.*.."));
	}

	private ArchRule hazelcastStaysInItsPackage() {
		// Spring hands an instance in, and has one made
		String wiring = qualify("autoconfigure") + ".HubHazelcastConfiguration";
		return noClasses().that()
			.resideOutsideOfPackage(qualify("cluster.hazelcast.."))
			.and(DescribedPredicate.not(nameMatching(Pattern.quote(wiring) + "(\\$.*)?")))
			.should()
			.dependOnClassesThat()
			.resideInAPackage("com.hazelcast..");
	}

	private ArchRule hazelcastAdapterIsClosed() {
		return noClasses().that()
			.resideOutsideOfPackage(qualify("cluster.hazelcast.."))
			.should()
			.dependOnClassesThat(resideInAnyPackage(qualify("cluster.hazelcast.."))
				.and(DescribedPredicate.not(nameMatching(".*\\.HazelcastCluster[\\w$]*"))));
	}

	private ArchRule hazelcastInternalsAreListed() {
		return noClasses()
			.that(DescribedPredicate.<JavaClass>describe("are not listed",
					(type) -> !HAZELCAST_INTERNALS_USERS.contains(topLevelName(type))))
			.should()
			.dependOnClassesThat(HAZELCAST_INTERNALS);
	}

	static String topLevelName(JavaClass type) {
		return type.getName().replaceAll(".*\\.|\\$.*", "");
	}

	private ArchRule nettyStaysInItsPackage() {
		return noClasses().that()
			.resideOutsideOfPackage(qualify("cluster.netty"))
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.netty..");
	}

	private ArchRule logsEscapeUserText() {
		// These packages log process ids and keys, and must do so through EscapingLog
		return noClasses().that()
			.resideInAnyPackage(qualifyAll(List.of("engine..", "supervisor..", "store..", "state..", "journal..",
					"client..", "hook..", "dashboard..")))
			.should()
			.dependOnClassesThat()
			.haveFullyQualifiedName("org.apache.commons.logging.LogFactory");
	}

	private ArchRule coreDoesNotUseBoot() {
		return noClasses().that()
			.resideInAnyPackage(qualifyAll(CORE_PACKAGES))
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.boot..");
	}

	private ArchRule coreDoesNotUseContainer() {
		// What is left of Spring is spring-core
		DescribedPredicate<JavaClass> container = resideInAnyPackage("org.springframework..")
			.and(resideOutsideOfPackages("org.springframework.core..", "org.springframework.util..",
					"org.springframework.lang..", "org.springframework.aot.."));
		return noClasses().that()
			.resideInAnyPackage(qualifyAll(CORE_PACKAGES))
			.and()
			.resideOutsideOfPackage(qualify("annotation.."))
			.should()
			.dependOnClassesThat(container);
	}

	private ArchRule nothingDependsOnAutoconfigure() {
		return noClasses().that()
			.resideOutsideOfPackage(qualify("autoconfigure.."))
			.should()
			.dependOnClassesThat()
			.resideInAPackage(qualify("autoconfigure.."));
	}

	private ArchRule nothingDependsOnTestSupport() {
		// An application does not have the test libraries at run time
		return noClasses().that()
			.resideOutsideOfPackage(qualify("test.."))
			.should()
			.dependOnClassesThat(resideInAnyPackage(qualify("test.."), "org.springframework.test..",
					"org.springframework.boot.test..", "org.junit.."));
	}

	private ArchRule apiShowsNoInternals() {
		return classes().that()
			.resideInAnyPackage(qualifyAll(API_PACKAGES))
			.and()
			.arePublic()
			.should(showNoTypeOf(
					resideInAnyPackage(qualify("engine.."), qualify("cluster.hazelcast.."), "com.hazelcast..")));
	}

	private ArchRule strategiesKnowNoSibling() {
		return slices().matching(qualify("strategy.(*)..")).should().notDependOnEachOther();
	}

	private ArchRule publicTypesAreListed() {
		return classes().that()
			.arePublic()
			.and()
			.areTopLevelClasses()
			.and()
			.resideInAnyPackage(PUBLIC_TYPES.keySet().stream().map(this::qualify).toArray(String[]::new))
			.should(beListed());
	}

	private ArchRule micrometerCoreStaysInMetrics() {
		return noClasses().that()
			.resideOutsideOfPackages(qualify("metrics.."), qualify("autoconfigure.metrics.."))
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.micrometer.core..");
	}

	private ArchRule durabilityIsTestedInPersistenceOnly() {
		// ProcessType only carries the settings
		return noClasses().that()
			.resideInAPackage(qualify("supervisor.."))
			.and()
			.resideOutsideOfPackage(qualify("supervisor.persistence"))
			.and()
			.doNotHaveSimpleName("ProcessType")
			.should()
			.dependOnClassesThat()
			.areAssignableTo(Durability.class)
			.orShould()
			.accessTargetWhere(DescribedPredicate.describe("the target tells the durability",
					(access) -> DURABILITY_METHODS.contains(access.getTarget().getName())));
	}

	private ArchRule markerBytesStayInSnapshotFormat() {
		return classes().that()
			.resideInAnyPackage(qualifyAll(List.of("state..", "supervisor..", "engine..", "directory..", "store..")))
			.and()
			.doNotHaveSimpleName("SnapshotFormat")
			.should(new MarkerByteCondition());
	}

	private ArchRule noAmbientClock() {
		return noClasses().that()
			.resideInAnyPackage(qualify("engine.."), qualify("strategy.."), qualify("supervisor.."), qualify("state.."),
					qualify("diagnostics.."))
			.should()
			.accessTargetWhere(DescribedPredicate.describe("the target reads the ambient clock",
					ArchitectureRules::readsAmbientClock));
	}

	private ArchRule packagesAreNullMarked() {
		return classes().should(new ArchCondition<>("be in a package with @NullMarked") {

			@Override
			public void check(JavaClass type, ConditionEvents events) {
				boolean marked = type.getPackage().isAnnotatedWith(NullMarked.class);
				events.add(new SimpleConditionEvent(type, marked,
						"Package of <%s> %s @NullMarked".formatted(type.getName(), marked ? "has" : "lacks")));
			}

		});
	}

	private ArchCondition<JavaClass> showNoTypeOf(DescribedPredicate<JavaClass> internal) {
		return new ArchCondition<>("show no type of the engine or of Hazelcast") {

			@Override
			public void check(JavaClass type, ConditionEvents events) {
				Stream<JavaType> supertypes = Stream.concat(type.getSuperclass().stream(),
						type.getInterfaces().stream());
				Stream<JavaType> bounds = type.getTypeParameters()
					.stream()
					.flatMap((parameter) -> parameter.getUpperBounds().stream());
				report(type, type.getName(), Stream.concat(supertypes, bounds), events);
				type.getMembers()
					.stream()
					.filter(ArchitectureRules::isShown)
					.filter((member) -> !isWiring(member))
					.forEach((member) -> report(type, member.getFullName(), typesOf(member), events));
			}

			private void report(JavaClass type, String where, Stream<JavaType> shown, ConditionEvents events) {
				shown.flatMap((each) -> each.getAllInvolvedRawTypes().stream())
					.distinct()
					.filter((each) -> internal.test(each.getBaseComponentType()))
					.forEach((each) -> events
						.add(SimpleConditionEvent.violated(type, "<%s> shows <%s>".formatted(where, each.getName()))));
			}

		};
	}

	// Constructors in core take the engine, and Spring calls them
	private boolean isWiring(JavaMember member) {
		return member instanceof JavaConstructor && member.getOwner().getPackageName().equals(qualify("core"));
	}

	private ArchCondition<JavaClass> beListed() {
		return new ArchCondition<>("be listed") {

			@Override
			public void check(JavaClass type, ConditionEvents events) {
				String where = type.getPackageName() + ".";
				boolean listed = PUBLIC_TYPES.entrySet()
					.stream()
					.filter((entry) -> where.startsWith(qualify(entry.getKey()) + "."))
					.flatMap((entry) -> entry.getValue().stream())
					.anyMatch(type.getSimpleName()::startsWith);
				events.add(new SimpleConditionEvent(type, listed,
						"<%s> is public and %s".formatted(type.getName(), listed ? "listed" : "not listed")));
			}

		};
	}

	private static boolean isShown(HasModifiers member) {
		Set<JavaModifier> modifiers = member.getModifiers();
		return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
				&& !modifiers.contains(JavaModifier.SYNTHETIC);
	}

	private static Stream<JavaType> typesOf(JavaMember member) {
		if (member instanceof JavaCodeUnit codeUnit) {
			return Stream
				.of(Stream.of(codeUnit.getReturnType()), codeUnit.getParameterTypes().stream(),
						codeUnit.getExceptionTypes().stream(),
						codeUnit.getTypeParameters().stream().flatMap((each) -> each.getUpperBounds().stream()))
				.flatMap((types) -> types);
		}
		return member.getAllInvolvedRawTypes().stream().map((type) -> type);
	}

	private static boolean readsAmbientClock(JavaAccess<?> access) {
		if (!(access.getTarget() instanceof CodeUnitAccessTarget target)) {
			return false;
		}
		String owner = target.getOwner().getName();
		String method = target.getName();
		Set<String> parameters = target.getRawParameterTypes()
			.stream()
			.map(JavaClass::getName)
			.collect(Collectors.toSet());
		if (JavaConstructor.CONSTRUCTOR_NAME.equals(method)) {
			return AMBIENT_CLOCK_CONSTRUCTORS.contains(owner)
					&& (parameters.isEmpty() || owner.equals("java.util.Timer"));
		}
		if (owner.equals(System.class.getName())) {
			return method.equals("currentTimeMillis") || method.equals("nanoTime");
		}
		if (owner.equals(Clock.class.getName())) {
			return method.startsWith("system") || (method.startsWith("tick") && !parameters.contains(owner));
		}
		if (owner.equals(Calendar.class.getName())) {
			return method.equals("getInstance");
		}
		if (owner.equals(Thread.class.getName())) {
			return method.equals("sleep");
		}
		return owner.startsWith("java.time.") && method.equals("now") && !parameters.contains(Clock.class.getName());
	}

	private String[] qualifyAll(List<String> packages) {
		return packages.stream().map(this::qualify).toArray(String[]::new);
	}

	private String qualify(String name) {
		return name.isEmpty() ? this.base : this.base + "." + name;
	}

}
