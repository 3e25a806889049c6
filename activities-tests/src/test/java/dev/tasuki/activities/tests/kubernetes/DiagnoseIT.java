package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.diagnose}, with its own rights, on a real API server. */
class DiagnoseIT {
  @RegisterExtension private final Shop shop = Shop.withNodes(1);

  @Test
  void itsOwnRightsAreEnoughToBlameAReleaseEvenIfTheAlertedPodIsGone() {
    HandlersOnCluster handlers = shop.onCluster().hirePair(Diagnose.CONTRACT);
    Function<String, Diagnose.Output> read =
        of ->
            handlers.output(
                Diagnose.CONTRACT, new Diagnose.Input(shop.namespace(), of, Duration.ofHours(2)));
    shop.deployment("api", 2);
    shop.await(() -> read.apply("Deployment/api").available() == 2);
    assertThat(read.apply("Deployment/api").causes()).isEmpty();

    shop.edit(
        shop.deployed("api"),
        it ->
            it.getSpec()
                .getTemplate()
                .getMetadata()
                .setAnnotations(Map.of("tasuki.dev/crashes", "always")));
    shop.await(
        () ->
            read.apply("Deployment/api").causes().stream()
                .anyMatch(cause -> cause.kind() == CauseKind.RELEASE));
    Diagnose.Output found = read.apply("Pod/api-7c9d8b6f5d-x2x4z");

    assertThat(found.workload()).isEqualTo("Deployment/api");
    assertThat(found.causes().getFirst().fix().toRevision()).isEqualTo(1);
    assertThat(found.unread()).noneMatch(one -> one.why() == Unread.Why.DENIED);
  }
}
