package dev.tasuki.e2e;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.tasuki.sandbox.process.ProgramOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * The arrows of docs/develop/architecture.md, between rooms; Enforcer keeps those between modules.
 */
final class ArchitectureTest {
  private static final String[] SHARED = {
    "dev.tasuki.api..",
    "dev.tasuki.attempt..",
    "dev.tasuki.blockkit..",
    "dev.tasuki.catalogue..",
    "dev.tasuki.check..",
    "dev.tasuki.checkup..",
    "dev.tasuki.configuration..",
    "dev.tasuki.definition..",
    "dev.tasuki.expression..",
    "dev.tasuki.format..",
    "dev.tasuki.given..",
    "dev.tasuki.iam..",
    "dev.tasuki.incident..",
    "dev.tasuki.incidentmessage..",
    "dev.tasuki.installation..",
    "dev.tasuki.journal",
    "dev.tasuki.journal.bundle",
    "dev.tasuki.journal.chain",
    "dev.tasuki.json..",
    "dev.tasuki.library..",
    "dev.tasuki.link..",
    "dev.tasuki.message..",
    "dev.tasuki.outline..",
    "dev.tasuki.parameter..",
    "dev.tasuki.parse..",
    "dev.tasuki.payload..",
    "dev.tasuki.pinned..",
    "dev.tasuki.plan..",
    "dev.tasuki.policy..",
    "dev.tasuki.problem..",
    "dev.tasuki.record..",
    "dev.tasuki.run..",
    "dev.tasuki.runmessage..",
    "dev.tasuki.schema..",
    "dev.tasuki.signature..",
    "dev.tasuki.slackapp..",
    "dev.tasuki.storm..",
    "dev.tasuki.switchboard..",
    "dev.tasuki.trial..",
    "dev.tasuki.search..",
    "dev.tasuki.trigger..",
    "dev.tasuki.type..",
    "dev.tasuki.yaml.."
  };
  private static final String[] WORKFLOWS = {
    "dev.tasuki.breaker..",
    "dev.tasuki.coordination..",
    "dev.tasuki.handler..",
    "dev.tasuki.history..",
    "dev.tasuki.interpreter..",
    "dev.tasuki.lock..",
    "dev.tasuki.memory..",
    "dev.tasuki.targetcount..",
    "dev.tasuki.namespace..",
    "dev.tasuki.review..",
    "dev.tasuki.switches..",
    "dev.tasuki.workflow.."
  };
  private static final String[] ACTIVITIES = {
    "dev.tasuki.activity..",
    "dev.tasuki.argocd..",
    "dev.tasuki.aws..",
    "dev.tasuki.certificate..",
    "dev.tasuki.certmanager..",
    "dev.tasuki.evidence..",
    "dev.tasuki.github..",
    "dev.tasuki.hands..",
    "dev.tasuki.helm..",
    "dev.tasuki.incidenthand..",
    "dev.tasuki.knowledge..",
    "dev.tasuki.mail..",
    "dev.tasuki.phone..",
    "dev.tasuki.probe..",
    "dev.tasuki.kubernetes..",
    "dev.tasuki.mesh..",
    "dev.tasuki.monitoring..",
    "dev.tasuki.notice..",
    "dev.tasuki.outbound..",
    "dev.tasuki.pager..",
    "dev.tasuki.people..",
    "dev.tasuki.pipeline..",
    "dev.tasuki.slack..",
    "dev.tasuki.ticket..",
    "dev.tasuki.trust.."
  };
  private static final String[] APPLICATIONS = {
    "dev.tasuki.worker..", "dev.tasuki.starter..", "dev.tasuki.sandbox..", "dev.tasuki.cli.."
  };

  private static final String[] JOURNAL_STORES = {"dev.tasuki.journal.store"};
  private static final String[] BENCH = {"dev.tasuki.bench.."};

  private static final JavaClasses HOUSE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("dev.tasuki");

  private static DescribedPredicate<JavaClass> in(String[]... rooms) {
    return resideInAnyPackage(Stream.of(rooms).flatMap(Arrays::stream).toArray(String[]::new));
  }

  private static void assertKnowNone(
      DescribedPredicate<JavaClass> these, DescribedPredicate<JavaClass> others) {
    noClasses().that(these).should().dependOnClassesThat(others).check(HOUSE);
  }

  @Test
  void everyRoomIsKnownHere() {
    assertThat(HOUSE)
        .allMatch(in(SHARED, WORKFLOWS, ACTIVITIES, APPLICATIONS, JOURNAL_STORES, BENCH));
    // A scan that sees nothing would pass everything.
    assertThat(HOUSE.size()).isGreaterThan(250);
  }

  @Test
  void theSharedModulesKnowNothingAboveThem() {
    assertKnowNone(in(SHARED), in(WORKFLOWS, ACTIVITIES, APPLICATIONS));
    assertKnowNone(
        in(SHARED),
        resideInAnyPackage(
            "io.temporal..", "software.amazon..", "io.fabric8..", "com.slack..", "io.micronaut.."));
  }

  @Test
  void workflowsKnowOnlyTheDefinitions() {
    assertKnowNone(in(WORKFLOWS), in(ACTIVITIES, APPLICATIONS));
  }

  @Test
  void nobodyKnowsTheBench() {
    assertKnowNone(not(in(BENCH)), in(BENCH));
  }

  @Test
  void theInterpreterKnowsNoTemporal() {
    assertKnowNone(
        resideInAnyPackage("dev.tasuki.interpreter.."),
        resideInAnyPackage("io.temporal..", "dev.tasuki.workflow..", "dev.tasuki.handler.."));
  }

  @Test
  void handsKnowNeitherTheInterpreterNorTheApplications() {
    assertKnowNone(
        in(ACTIVITIES), in(WORKFLOWS, APPLICATIONS).or(resideInAnyPackage("io.micronaut..")));
  }

  @Test
  void eachSystemsClientStaysInItsRoom() {
    assertKnowNone(
        in(ACTIVITIES).and(not(resideInAnyPackage("dev.tasuki.aws..", "dev.tasuki.activity.."))),
        resideInAnyPackage("software.amazon.."));
    assertKnowNone(
        in(ACTIVITIES).and(not(resideInAnyPackage("dev.tasuki.slack..", "dev.tasuki.activity.."))),
        resideInAnyPackage("com.slack.."));
  }

  @Test
  void theStarterHoldsNoHandsAndNoClouds() {
    assertKnowNone(
        resideInAnyPackage("dev.tasuki.starter.."),
        in(ACTIVITIES)
            .or(resideInAnyPackage("dev.tasuki.worker..", "software.amazon..", "io.fabric8..")));
  }

  @Test
  void onlyTheApplicationsKnowMicronaut() {
    assertKnowNone(
        not(resideInAnyPackage("dev.tasuki.worker..", "dev.tasuki.starter..")),
        resideInAnyPackage("io.micronaut.."));
  }

  @Test
  void roomsDoNotKnowEachOtherInCircles() {
    slices().matching("dev.tasuki.(*)..").should().beFreeOfCycles().check(HOUSE);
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
        .check(HOUSE);
    // TrialServer only sets the level of a logger of gRPC.
    NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING.check(HOUSE.that(not(simpleName("TrialServer"))));
  }

  @Test
  void noClassNameExistsTwice() {
    assertThat(
            HOUSE.stream()
                // Nested classes have it in their names, and those that Micronaut generates.
                .filter(type -> !type.getName().contains("$"))
                .map(JavaClass::getSimpleName)
                .filter(name -> !name.equals("package-info")))
        .doesNotHaveDuplicates();
  }

  @Test
  void everyRoomIsNullMarked() {
    assertThat(HOUSE).allMatch(type -> type.getPackage().isAnnotatedWith(NullMarked.class));
  }

  @Test
  void noCommittedFileNamesAPackageRegistry() throws Exception {
    Path home = Path.of(System.getProperty("tasuki.home", ".."));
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
        .allSatisfy(
            file -> {
              Path path = home.resolve(file);
              if (Files.isRegularFile(path)) {
                assertThat(new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1))
                    .as(file)
                    .doesNotContain(hosts);
              }
            });
  }
}
