package dev.tasuki.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.iam.IdentityRights;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.scenario.FailureScenario;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WholeLibraryTest {
  private static final SortedMap<String, CheckedRunbook> SHIPPED =
      Library.load(List.of(), StandardCatalogue.get()).runbooks();

  @Test
  void everyRunbookHasAFailureWithAStoryInBothLanguages() {
    List<FailureScenario> scenarios =
        ScenarioFiles.names().stream().map(ScenarioFiles::read).toList();

    assertThat(scenarios)
        .allSatisfy(scenario -> assertThat(scenario.story()).containsOnlyKeys("en", "ja"));
    // These fix nothing; WholeNightIT, DrillIT and CriticalAlertsIT run them. Those that track a
    // temporary measure are started in the scenario of the runbook that takes it. TracePathIT has
    // the faults of a network path.
    assertThat(scenarios)
        .extracting(FailureScenario::runbook)
        .hasSameElementsAs(
            SHIPPED.keySet().stream()
                // DatabaseLockIT runs it, since its clients have to be real pods.
                .filter(id -> !id.equals("db-sessions-end"))
                .filter(id ->
                    !id.matches(
                        "(incident|drill)-.*|.*-track|(cluster|aws-resource|network-path)-diagnose"))
                .toList());
    assertThat(ScenarioFiles.names())
        .contains("crashloop", "node", "db", "leaked-key", "bad-deploy", "volume", "cost");
  }

  @Test
  void theClusterRolesAreThoseOfTheRunbooksAndLeadToNoOthers() {
    Set<String> read = sum(some -> verbs(roles(some).read()));
    Set<String> change = sum(some -> verbs(roles(some).change()));

    assertThat(read)
        .allMatch(right -> right.matches("(get|list|watch) .*|create \\w+reviews\\..*"));
    assertThat(Stream.concat(read.stream(), change.stream()))
        .noneMatch(right ->
            right.matches(
                ".*\\*.*|(escalate|bind|impersonate) .*|\\w+ (secrets|nodes/proxy|serviceaccounts/token)\\."));
  }

  @Test
  void theIamPoliciesAreThoseOfTheRunbooksAndFitIntoRoles(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            accounts:
              prod:
                id: "123456789012"
                regions: [eu-west-1]
                read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
                change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
            clusters:
              prod-a: { account: prod, region: eu-west-1, kubeconfig: none }
            """);
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    Function<Collection<CheckedRunbook>, LeastRights> rights =
        some ->
            new LeastRights(
                configuration,
                configuration.accounts().firstEntry().getValue(),
                some.stream().map(CheckedRunbook::pin).toList());

    Set<String> read = sum(some -> actions(rights.apply(some).read()));
    Set<String> change = sum(some -> actions(rights.apply(some).change()));

    assertThat(read)
        .allMatch(action ->
            action.matches(
                "[-\\w]+:(Describe|Get|List|Lookup|Search|Simulate|Filter|St\\w+Query)\\w*|apigateway:GET"));
    assertThat(change)
        .noneMatch(
            action -> action.matches(".*\\*.*|iam:CreateAccessKey|sts:.*|logs:(Delete|Put)Log.*"));
    // A role takes ten managed policies unless its quota was raised.
    LeastRights all = rights.apply(SHIPPED.values());
    assertThat(all.change().direct())
        .filteredOn(statement -> statement.actions().contains("iam:PassRole"))
        .allMatch(statement -> statement.context().containsKey("iam:PassedToService"));
    assertThat(List.of(all.read(), all.change())).allMatch(role -> role.policies().size() <= 10);
  }

  /** The rights of the whole library, which have to be exactly those of its runbooks together. */
  private static Set<String> sum(Function<Collection<CheckedRunbook>, Stream<String>> rights) {
    Set<String> whole = new TreeSet<>(rights.apply(SHIPPED.values()).toList());
    assertThat(whole)
        .isNotEmpty()
        .hasSameElementsAs(
            SHIPPED.values().stream().flatMap(one -> rights.apply(List.of(one))).toList());
    return whole;
  }

  private static ClusterRoles roles(Collection<CheckedRunbook> runbooks) {
    return ClusterRoles.of(runbooks.stream().flatMap(one -> one.calls().stream()).toList());
  }

  private static Stream<String> verbs(List<Permission.Rbac> rules) {
    return rules.stream()
        .flatMap(rule ->
            rule.verbs().stream().map(verb -> verb + " " + rule.resource() + "." + rule.group()));
  }

  private static Stream<String> actions(IdentityRights role) {
    return role.direct().stream().flatMap(statement -> statement.actions().stream());
  }

  @Test
  void everyRunbookThatRestoresFromAwsBackupChecksTheVault() {
    Permission restore = new Permission.Iam("backup:StartRestoreJob");

    assertThat(SHIPPED.values())
        .filteredOn(
            one -> one.calls().stream().anyMatch(call -> call.permissions().contains(restore)))
        .isNotEmpty()
        .allMatch(one ->
            one.calls().stream()
                .anyMatch(call -> call.action().equals("aws.backup.restore-access")));
  }
}
