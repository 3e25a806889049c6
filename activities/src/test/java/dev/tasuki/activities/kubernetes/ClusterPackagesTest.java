package dev.tasuki.activities.kubernetes;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which package of what works on clusters and AWS, or reaches them, may know which. */
class ClusterPackagesTest {
  private static final String HOUSE = "dev.tasuki.activities.";
  private static final String ENTRY = "kubernetes";
  private static final String CERTIFICATE = "kubernetes.certificate";
  private static final String ACCESS = "kubernetes.access";
  private static final String VIEW = "kubernetes.view";
  private static final String READ = "kubernetes.read";
  private static final String OBJECT = "kubernetes.object";
  private static final String CONTROL = "kubernetes.control";
  private static final String NODE = "kubernetes.node";
  private static final String CONTAINER = "kubernetes.container";

  private static final String DRAIN = "kubernetes.drain";
  private static final String POD = "kubernetes.pod";
  private static final String WORKLOAD = "kubernetes.workload";
  private static final String AWS_CALL = "aws.call";
  private static final String AWS_ACTION = "aws.action";

  /** Of each package those that it may know beside itself. */
  private static final SortedMap<String, Set<String>> MAY_KNOW =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry(ACCESS, Set.of()),
              Map.entry(VIEW, Set.of()),
              Map.entry(READ, Set.of(ACCESS, VIEW)),
              Map.entry(CONTROL, Set.of(ACCESS, VIEW, READ)),
              Map.entry(OBJECT, Set.of(ACCESS, VIEW, READ, CONTROL)),
              Map.entry(NODE, Set.of(ACCESS, VIEW, OBJECT)),
              Map.entry(DRAIN, Set.of(ACCESS, VIEW, READ, OBJECT, NODE)),
              Map.entry(POD, Set.of(ACCESS, VIEW, READ, OBJECT)),
              Map.entry(WORKLOAD, Set.of(ACCESS, VIEW, READ, OBJECT)),
              Map.entry(CONTAINER, Set.of(ACCESS, VIEW, READ, OBJECT)),
              Map.entry(CERTIFICATE, Set.of()),
              Map.entry(ENTRY, Set.of(ACCESS, VIEW, READ, OBJECT, CERTIFICATE)),
              Map.entry("kubernetes.argocd", Set.of(ACCESS, VIEW, OBJECT, CONTROL)),
              Map.entry("aws", Set.of("aws.limit", "aws.sdk", ACCESS, AWS_CALL, NODE, VIEW)),
              Map.entry(AWS_ACTION, Set.of(AWS_CALL)),
              Map.entry("aws.action.ec2", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.eks", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.iam", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.query", Set.of(AWS_ACTION, AWS_CALL, VIEW)),
              Map.entry("aws.action.rds", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.route53", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.s3", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.path", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.scheduler", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.trail", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry("aws.action.ssm", Set.of(AWS_ACTION, AWS_CALL, VIEW)),
              Map.entry("aws.action.support", Set.of(AWS_ACTION, AWS_CALL)),
              Map.entry(AWS_CALL, Set.of()),
              Map.entry("aws.diagnosis", Set.of(AWS_CALL)),
              Map.entry("aws.generic", Set.of("aws", AWS_CALL)),
              Map.entry("aws.limit", Set.of(AWS_CALL)),
              Map.entry("aws.sdk", Set.of(AWS_CALL)),
              Map.entry("kubernetes.certmanager", Set.of(ACCESS, VIEW, OBJECT)),
              Map.entry("diagnosis.metrics", Set.of(ACCESS, READ)),
              Map.entry("diagnosis", Set.of("diagnosis.metrics", ACCESS, VIEW, READ, CONTROL)),
              Map.entry("kubernetes.usage", Set.of(ACCESS, VIEW, READ, OBJECT)),
              Map.entry(
                  "kubernetes.secret", Set.of(ACCESS, VIEW, OBJECT, CONTROL, "kubernetes.usage")),
              Map.entry("kubernetes.helm", Set.of(ACCESS, VIEW, CONTAINER)),
              Map.entry("kubernetes.mesh", Set.of(ACCESS, VIEW, READ, OBJECT, CONTAINER))));

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(
              MAY_KNOW.keySet().stream().map(room -> HOUSE + room).toArray(String[]::new));

  @Test
  void everyRoomIsKnownHereAndHasSomethingInIt() {
    Set<String> there =
        CLASSES.stream()
            .map(JavaClass::getPackageName)
            .map(name -> name.substring(HOUSE.length()))
            .collect(Collectors.toUnmodifiableSet());
    assertThat(there).containsExactlyInAnyOrderElementsOf(MAY_KNOW.keySet());
  }

  @Test
  void aRoomKnowsOnlyThoseBelowIt() {
    MAY_KNOW.forEach((room, known) -> {
      List<String> others =
          MAY_KNOW.keySet().stream()
              .filter(other -> !other.equals(room) && !known.contains(other))
              .map(other -> HOUSE + other)
              .toList();
      noClasses()
          .that()
          .resideInAPackage(HOUSE + room)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(others.toArray(String[]::new))
          .check(CLASSES);
    });
  }

  @Test
  void roomsDoNotKnowEachOtherInCircles() {
    slices()
        .matching("dev.tasuki.activities.kubernetes.(*)..")
        .should()
        .beFreeOfCycles()
        .check(CLASSES);
  }
}
