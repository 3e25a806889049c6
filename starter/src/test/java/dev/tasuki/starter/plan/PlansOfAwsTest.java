package dev.tasuki.starter.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PlansOfAwsTest {
  private static final String RUNBOOK =
      """
      runbook: snapshot
      title: Take a snapshot
      category: databases
      owner: "@sre"
      target: account
      parameters: { database: { type: name } }
      steps:
        - id: take
          action: aws.call
          with:
            service: rds
            operation: CreateDBClusterSnapshot
            params: { dbClusterIdentifier: "${params.database}", dbClusterSnapshotIdentifier: before }
          undo: { none: It stays. }
      """;

  @Test
  void aCallWithoutATitleIsNamedByItsOperation() {
    PinnedRunbook runbook =
        RunbookChecker.check(new SourceText("snapshot.yaml", RUNBOOK), StandardCatalogue.get())
            .runbook()
            .orElseThrow()
            .pin();
    PlanAnswer plan =
        Plans.of(
            runbook,
            runbook,
            new Target("prod", "account", "prod", "eu-west-1", "production", "@sre"),
            new TreeMap<>(Map.of("database", "orders")),
            (_, _) -> List.of(),
            List.of(),
            Locale.ENGLISH);
    assertThat(plan.changes())
        .extracting(PlanAnswer.Change::title)
        .containsExactly("rds CreateDBClusterSnapshot");
  }
}
