package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.api.PlanAnswer;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.library.Library;
import dev.tasuki.record.Target;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PlansOfAwsTest {
  @Test
  void aCallWithoutATitleIsNamedByItsOperation() {
    PlanAnswer plan =
        Plans.of(
            Library.load(List.of(), StandardCatalogue.get())
                .find("db-failover")
                .orElseThrow()
                .pin(),
            new Target("prod", "account", "prod", "eu-west-1", "production", "@sre"),
            new TreeMap<>(Map.of("database", "orders")),
            (_, _) -> List.of(),
            List.of());
    assertThat(plan.changes())
        .extracting(PlanAnswer.Change::title)
        .contains("rds SwitchoverGlobalCluster", "Fail over the cluster orders");
  }
}
