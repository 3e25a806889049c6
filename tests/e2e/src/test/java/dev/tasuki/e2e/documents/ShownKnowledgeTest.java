package dev.tasuki.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A diagnosis understands the manual's examples of what a team can teach it. */
final class ShownKnowledgeTest {
  @Test
  void theAnnotationsAndTheRowsTakeEffect() {
    ObjectNode deployment =
        ShownConfiguration.WORKLOAD_ANNOTATIONS.tree().put("kind", "Deployment");
    deployment.withObjectProperty("metadata").put("namespace", "shop").put("name", "api");
    ObjectNode rows = ShownConfiguration.ERROR_ROWS.tree();
    rows.withObjectProperty("metadata").put("namespace", "shop");
    Situation situation =
        new Situation(
            new Snapshot(
                Instant.EPOCH,
                new Diagnose.Input("shop", "", Duration.ofHours(1)),
                List.of(new ApiObject(deployment), new ApiObject(rows)),
                Map.of(),
                List.of(),
                List.of()));
    Workload api = Workload.in(situation.cluster()).getFirst();

    assertThat(situation.knowledge().mistakes()).isEmpty();
    assertThat(
            situation.table(api).find("ERROR the ledger is closed for March").map(KnownError::id))
        .contains("ConfigMap/errors:L-17");
    assertThat(
            situation
                .table(api)
                .find("ERROR legacy coupon X1 is unknown")
                .map(KnownError::isEveryday))
        .contains(true);
    assertThat(api.intends("idle")).isTrue();
  }

  @Test
  void theRowsForSignalsComeBeforeTheShippedOnes() {
    ObjectNode rows = ShownConfiguration.SIGNAL_ROWS.tree();
    rows.withObjectProperty("metadata").put("namespace", "shop");
    Snapshot snapshot =
        new Snapshot(
            Instant.EPOCH,
            new Diagnose.Input("shop", "", Duration.ofHours(1)),
            List.of(new ApiObject(rows)),
            Map.of(),
            List.of(),
            List.of());

    assertThat(new Situation(snapshot).knowledge().signals("shop").rows())
        .extracting(row -> row.source() + " " + row.signal().word())
        .startsWith("gRPC requests", "gRPC errors", "gRPC latency", "Istio requests");
  }
}
