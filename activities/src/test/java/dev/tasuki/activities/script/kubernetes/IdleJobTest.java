package dev.tasuki.activities.script.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.kubernetes.access.Recordings;
import dev.tasuki.activities.kubernetes.access.WorkersClient;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How the start of a script's Job is awaited. */
class IdleJobTest {

  private static final String REFUSAL =
      "Error creating: pods \"script-\" is forbidden: violates PodSecurity \"restricted:latest\"";
  private static final Job JOB =
      new JobBuilder()
          .withNewMetadata()
          .withName("script")
          .withNamespace("ops")
          .withUid("job-1")
          .addToLabels(IdlePod.LABEL, "true")
          .endMetadata()
          .withNewSpec()
          .withNewTemplate()
          .withNewSpec()
          .addNewContainer()
          .withName("main")
          .endContainer()
          .endSpec()
          .endTemplate()
          .endSpec()
          .build();

  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of("runner", "tools"));
  private final Instant began = attempt.instant();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile Optional<Duration> podReadyAfter = Optional.empty();

  @AutoClose private final LoopbackServer server = new LoopbackServer(this::serve);

  @AutoClose
  private final KubernetesClient client =
      WorkersClient.of(new ConfigBuilder(Config.empty()).withMasterUrl(server.url()).build());

  @Test
  void aQuickPodIsNoticedSoonAndWithoutReadingEvents() {
    podReadyAfter = Optional.of(Duration.ofMillis(1_100));

    assertThat(start().pod()).isEqualTo("script-1");
    assertThat(waited()).isLessThan(Duration.ofMillis(1_500));
    assertThat(requests).doesNotContain("events");
  }

  @Test
  void aSlowPodIsReadOnlyOnceASecondAndItsWaitIsShown() {
    podReadyAfter = Optional.of(Duration.ofSeconds(15));

    assertThat(start().pod()).isEqualTo("script-1");
    assertThat(requests).filteredOn("pods"::equals).hasSizeLessThan(30);
    assertThat(attempt.lines()).isNotEmpty();
  }

  @Test
  void aPodThatAdmissionRefusesFailsTheStartWithItsEventAfterThirtySeconds() {
    assertThatThrownBy(this::start).hasMessageContaining("violates PodSecurity");
    assertThat(waited()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(31));
  }

  private ContainerInstance start() {
    return new IdleJob(new ScriptNamespace((_, _) -> client, attempt, "ops", false), "script")
        .start(JOB, false, attempt);
  }

  private Duration waited() {
    return Duration.between(began, attempt.instant());
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(path.substring(path.lastIndexOf('/') + 1));
    Object answer =
        switch (requests.getLast()) {
          case "pods" -> listOf("Pod", podReadyAfter.map(this::pod).stream().toList());
          case "events" ->
              listOf(
                  "Event",
                  podReadyAfter.isPresent() ? List.of() : List.of(Map.of("message", REFUSAL)));
          default -> JOB;
        };
    LoopbackServer.answer(exchange, 200, "application/json", Json.write(answer));
  }

  private static Object listOf(String kind, List<?> items) {
    return Map.of("apiVersion", "v1", "kind", kind + "List", "items", items);
  }

  private Pod pod(Duration readyAfter) {
    String recorded = waited().compareTo(readyAfter) < 0 ? "pod/starting" : "pod/ready";
    return new PodBuilder()
        .withNewMetadata()
        .withName("script-1")
        .withUid("pod-1")
        .addNewOwnerReference()
        .withUid("job-1")
        .withController(true)
        .endOwnerReference()
        .endMetadata()
        .withSpec(JOB.getSpec().getTemplate().getSpec())
        .withStatus(
            client
                .getKubernetesSerialization()
                .convertValue(Recordings.status(recorded), PodStatus.class))
        .build();
  }
}
