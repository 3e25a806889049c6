package dev.tasuki.e2e;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.USE_JAVA_UTIL_LOGGING;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The rules of docs/develop/architecture.md. Enforcer keeps the dependencies between modules. */
final class ArchitectureTest {
  /** Each feature's one package name, and the other names that it might be given. */
  private static final Map<String, String> FEATURES =
      Map.of(
          "alert", "alerts|alarms?|alerting",
          "breaker", "breakers|storms?",
          "doctor", "checkups?",
          "incident", "incident.+|coordination",
          "lock", "locks|locking",
          "pause", "pauses|switch.*|freezes?",
          "slack", "slack.+|chat");

  private static final JavaClasses MAIN =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("dev.tasuki");

  private static final DescribedPredicate<JavaClass> WORKFLOWS = in("workflows");
  private static final DescribedPredicate<JavaClass> ACTIVITIES = in("activities");
  private static final DescribedPredicate<JavaClass> APPLICATIONS =
      in("worker", "starter", "testrunner", "sandbox", "cli");
  private static final DescribedPredicate<JavaClass> SHARED =
      resideInAnyPackage("dev.tasuki..")
          .and(
              not(
                  WORKFLOWS
                      .or(ACTIVITIES)
                      .or(APPLICATIONS)
                      .or(in("journal.store", "journal.aws", "bench", "harness"))));

  /** The calls that make a client or a connection, and the only classes that may have them. */
  private static final Map<String, Set<String>> CLIENT_MAKERS =
      Map.of(
          "java.net.http.HttpClient.new(Builder|HttpClient)",
          Set.of("Outbound"),
          ".*[.]Outbound.unrouted",
          Set.of("Outbound", "ClusterLogin"),
          "okhttp3.OkHttpClient(.Builder)?.<init>",
          Set.of("OutboundHttp"),
          "com.slack.api.(Slack[.].*|.*SlackHttpClient.(<init>|build.*))",
          Set.of("SlackApi", "SlackCalls"),
          "software.amazon..*(HttpClient|DefaultCredentialsProvider).(builder|create)",
          Set.of("AwsHttp"),
          "io.fabric8..*KubernetesClientBuilder.<init>",
          Set.of("ConfiguredClusters"),
          "java.net.Socket.<init>",
          Set.of(
              "ProxyProbe",
              "GuardedSockets",
              "BoundedSockets", /* asks only the ports of its own parts */
              "ServerPort", /* binds, and never connects */
              "Ports"),
          "java.net.URL.open(Connection|Stream)|com.nimbusds..*(DefaultResourceRetriever.<init>|HTTPRequest.send|Metadata.resolve)",
          Set.of());

  private static DescribedPredicate<JavaClass> in(String... packages) {
    return resideInAnyPackage(
        Stream.of(packages).map(name -> "dev.tasuki." + name + "..").toArray(String[]::new));
  }

  private static void assertUseNone(
      DescribedPredicate<JavaClass> these, DescribedPredicate<JavaClass> others) {
    noClasses().that(these).should().dependOnClassesThat(others).check(MAIN);
  }

  /** Without nested classes, package-info, and those that Micronaut generates. */
  private static Stream<JavaClass> writtenTypes() {
    return MAIN.stream().filter(type -> type.getName().matches("[\\w.]+"));
  }

  private static String rootPackageOfModule(JavaClass type) {
    Matcher module =
        Pattern.compile("([\\w-]+)/target/(classes/|[^/]+\\.jar!)")
            .matcher(type.getSource().orElseThrow().getUri().toString());
    assertThat(module.find()).as("%s comes from a module", type.getName()).isTrue();
    return "dev.tasuki."
        + module
            .group(1)
            .replace("runbook-defs", "runbook")
            .replace("bundled-actions", "bundled")
            .replace("-", "");
  }

  /** These read what earlier releases stored without a key. New data has keys, so add no class. */
  @Test
  void onlyReadersOfStoredEnglishMakeATextWithoutAKey() {
    Pattern keyless = Pattern.compile("[.](Text.unkeyed|RunbookException.<init>.*String)");
    assertThat(
            MAIN.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(call -> keyless.matcher(call.getTarget().getFullName()).find())
                .filter(call -> !call.getOriginOwner().equals(call.getTargetOwner()))
                .map(call -> call.getOriginOwner().getSimpleName())
                .distinct())
        .containsExactlyInAnyOrder("IncidentLanes", "IncidentRun", "Signatures");
  }

  /** Code that reads the shipped catalogue does not see a team's plug-ins and workflows. */
  @Test
  void onlyCodeThatMeansShippedActionsReadsTheirCatalogue() {
    assertThat(
            MAIN.get(StandardCatalogue.class).getAccessesToSelf().stream()
                .map(access -> access.getOriginOwner().getSimpleName())
                .distinct())
        .as("use TasukiConfiguration.catalogue(), or the contracts that the run has pinned")
        .contains("TasukiConfiguration")
        .isSubsetOf(
            // These add own actions to it, or use it if there is no configuration.
            "ChangedInputs",
            "Library",
            "PolicyReader",
            "RunbookTestRunner",
            "StandardCatalogue",
            "TasukiConfiguration",
            // These tell shipped names from others.
            "ContractFacts",
            "HandlerList",
            "PluginProject",
            "UsableActions",
            // These implement shipped actions, or write steps that call them.
            "BenchRunbooks",
            "BundledHandlers",
            "DraftStep",
            "HandlerContracts",
            "Importer",
            "RealCluster",
            "RingUnits",
            "RingWatch",
            "TypedLines");
  }

  @Test
  void aModuleHoldsOnlyThePackagesOfItsName() {
    assertThat(
            writtenTypes()
                .filter(type -> !type.getName().startsWith(rootPackageOfModule(type) + "."))
                .map(JavaClass::getName))
        .isEmpty();
  }

  @Test
  void aFeatureHasTheSamePackageNameInEveryModule() {
    Set<String> names =
        writtenTypes()
            .map(type -> type.getPackageName().split("\\.", -1))
            .filter(parts -> parts.length > 3)
            .map(parts -> parts[3])
            .collect(Collectors.toUnmodifiableSet());
    assertThat(names).containsAll(FEATURES.keySet());
    FEATURES.forEach((feature, others) ->
        assertThat(names).as("call it %s", feature).noneMatch(name -> name.matches(others)));
  }

  @Test
  void theClassesThatTheArchitecturePageStartsAtExist() throws IOException {
    String page =
        Files.readString(
            Path.of(System.getProperty("tasuki.home", "../.."), "docs/develop/architecture.md"));
    List<String> named =
        Pattern.compile("`((?:[a-z]+\\.)+[A-Z]\\w+)`")
            .matcher(page)
            .results()
            .map(name -> "dev.tasuki." + name.group(1))
            .toList();
    assertThat(named).isNotEmpty().isSubsetOf(writtenTypes().map(JavaClass::getName).toList());
  }

  @Test
  void theSharedModulesUseNothingAboveThem() {
    assertUseNone(SHARED, WORKFLOWS.or(ACTIVITIES).or(APPLICATIONS));
    assertUseNone(
        SHARED,
        resideInAnyPackage(
            "io.temporal..", "software.amazon..", "io.fabric8..", "com.slack..", "io.micronaut.."));
  }

  @Test
  void workflowsUseOnlyTheSharedModules() {
    assertUseNone(WORKFLOWS, ACTIVITIES.or(APPLICATIONS));
  }

  @Test
  void theSdkUsesOnlyTheJdkAndTheBundledActionsUseOnlyItsApi() {
    DescribedPredicate<JavaClass> jdk =
        resideInAnyPackage("", "java..", "javax..", "org.jspecify..");
    assertUseNone(in("sdk"), not(in("sdk").or(jdk)));
    assertUseNone(
        in("bundled"), not(in("bundled").or(jdk).or(resideInAnyPackage("dev.tasuki.sdk"))));
  }

  @Test
  void nothingUsesTheBench() {
    assertUseNone(not(in("bench")), in("bench"));
  }

  @Test
  void theInterpreterUsesNoTemporal() {
    assertUseNone(
        in("workflows.interpreter"),
        in("workflows.run", "workflows.handler").or(resideInAnyPackage("io.temporal..")));
  }

  @Test
  void handlersUseNeitherWorkflowsNorApplications() {
    assertUseNone(ACTIVITIES, WORKFLOWS.or(APPLICATIONS).or(resideInAnyPackage("io.micronaut..")));
  }

  @Test
  void eachSystemsClientStaysInItsPackage() {
    assertUseNone(
        ACTIVITIES.and(not(in("activities.aws", "activities.dispatch"))),
        resideInAnyPackage("software.amazon.."));
    assertUseNone(
        ACTIVITIES.and(not(in("activities.slack", "activities.dispatch"))),
        resideInAnyPackage("com.slack.."));
  }

  @Test
  void theStarterHoldsNoHandlersAndNoCloudClients() {
    assertUseNone(
        in("starter"),
        ACTIVITIES.or(in("worker")).or(resideInAnyPackage("software.amazon..", "io.fabric8..")));
  }

  /** The supervisor, the sandbox, the bench and the SDK's test kit call only their own servers. */
  private static Stream<JavaCodeUnitAccess<?>> callsOfTheProduct() {
    return MAIN.that(not(in("processes", "sandbox", "bench", "harness", "sdk.testing"))).stream()
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream());
  }

  /** The product's calls, by the class and name of what they call. */
  private static final Map<String, List<JavaCodeUnitAccess<?>>> CALLS =
      callsOfTheProduct()
          .collect(
              Collectors.groupingBy(one -> one.getTargetOwner().getName() + "." + one.getName()));

  private static Set<String> callersOf(String call) {
    Predicate<String> wanted = Pattern.compile(call).asMatchPredicate();
    return CALLS.entrySet().stream()
        .filter(called -> wanted.test(called.getKey()))
        .flatMap(called -> called.getValue().stream())
        .map(one -> one.getOriginOwner().getName().replaceAll(".*[.]|[$].*", ""))
        .collect(Collectors.toSet());
  }

  @Test
  void onlyTheClassesThatFollowOutboundMakeClients() {
    CLIENT_MAKERS.forEach((call, allowed) ->
        assertThat(callersOf(call)).as("%s: use Outbound or AwsHttp", call).isEqualTo(allowed));
    assertThat(callersOf("software.amazon.awssdk.services..*Client.(builder|create)"))
        .as("give the client AwsHttp.builder")
        .isSubsetOf(callersOf(".*AwsHttp.builder"));
  }

  @Test
  void noProcessUsesAConstructorThatIgnoresOutbound() {
    Set<String> ignoring =
        MAIN.get(Outbound.class).getField("UNSET").getAccessesToSelf().stream()
            .map(JavaAccess::getOrigin)
            .filter(JavaCodeUnit::isConstructor)
            .map(JavaCodeUnit::getFullName)
            .collect(Collectors.toSet());
    assertThat(
            callsOfTheProduct()
                .filter(call -> ignoring.contains(call.getTarget().getFullName()))
                .map(call ->
                    call.getOriginOwner().getSimpleName() + "." + call.getOrigin().getName()))
        .as("these connect to nobody")
        .containsOnly(
            "SdkCalls.<clinit>",
            "Systems.<clinit>",
            "ConfiguredClusters.<init>",
            "AlertSimulationApplication.run");
  }

  @Test
  void onlyWorkerAndStarterUseMicronaut() {
    assertUseNone(not(in("worker", "starter")), resideInAnyPackage("io.micronaut.."));
  }

  @Test
  void thePackagesOfALibraryModuleHaveNoCycles() {
    for (String module :
        List.of(
            "values",
            "runs",
            "incidents",
            "runbook",
            "protocol",
            "slack",
            "journal",
            "workflows",
            "activities")) {
      slices().matching("dev.tasuki." + module + ".(*)..").should().beFreeOfCycles().check(MAIN);
    }
  }

  @Test
  void neitherThePackagesNorTheFilesOfTheConfigurationHaveCycles() {
    JavaClasses configuration = MAIN.that(in("configuration"));
    SliceAssignment files =
        new SliceAssignment() {
          @Override
          public SliceIdentifier getIdentifierOf(JavaClass type) {
            return SliceIdentifier.of(type.getName().replaceAll("[$].*", ""));
          }

          @Override
          public String getDescription() {
            return "source files";
          }
        };
    slices().matching("dev.tasuki.(**)").should().beFreeOfCycles().check(configuration);
    slices().assignedFrom(files).should().beFreeOfCycles().check(configuration);
  }

  @Test
  void onlyTheCommandLineSpeaksToStandardStreams() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.tasuki.cli..", "dev.tasuki.sandbox..")
        .and()
        .haveSimpleNameNotEndingWith("Application")
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .check(MAIN);
    // That class writes nothing. It sets the level of gRPC, which logs through the JDK.
    noClasses()
        .that()
        .doNotHaveSimpleName("TemporalConnection")
        .should(USE_JAVA_UTIL_LOGGING)
        .check(MAIN);
  }

  @Test
  void classesAreLoadedByForNameWhereNoVirtualThreadCanLoseItsCarrier() {
    noClasses()
        .should()
        .callMethodWhere(JavaCall.Predicates.target(HasName.Predicates.name("loadClass")))
        .check(MAIN);
  }

  @Test
  void noProductionModuleUsesTheFakes() {
    assertUseNone(not(in("sandbox", "bench", "harness")), in("sandbox"));
  }

  @Test
  void everyPackageIsNullMarked() {
    assertThat(MAIN).allMatch(type -> type.getPackage().isAnnotatedWith(NullMarked.class));
  }

  @Test
  void noCommittedFileNamesAPackageRegistry() throws Exception {
    Path home = Path.of(System.getProperty("tasuki.home", "../.."));
    // Written in two parts, so that this file does not name them either.
    List<String> hosts =
        List.of(
            "repo.maven." + "apache", "pypi." + "org", "registry." + "npmjs", "proxy." + "golang");
    List<String> files =
        ProgramOutput.of(List.of("git", "-C", home.toString(), "ls-files"))
            .ofSuccess()
            .lines()
            .toList();
    assertThat(files)
        .isNotEmpty()
        .allSatisfy(file -> {
          Path path = home.resolve(file);
          if (Files.isRegularFile(path)) {
            assertThat(new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1))
                .as(file)
                .doesNotContain(hosts);
          }
        });
  }
}
