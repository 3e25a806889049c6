package dev.tasuki.activities.script.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.kubernetes.access.Recordings;
import dev.tasuki.activities.kubernetes.access.WorkersClient;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which containers a script may enter, and when it counts as lost. */
class ScriptPodsTest {
  private static final String UID = "0b1c2d3e-0000-4000-8000-123456789abc";
  private static final ContainerInstance INSTANCE = new ContainerInstance("web-0", UID, "main", 0);

  private final List<String> execs = new CopyOnWriteArrayList<>();
  private volatile int execStatus;
  @AutoClose private final LoopbackServer server = new LoopbackServer(this::serve);

  @AutoClose
  private final KubernetesClient client =
      WorkersClient.of(
          new ConfigBuilder(Config.empty())
              .withMasterUrl(server.url() + "/k8s/clusters/c-1")
              .build());

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (path.endsWith("/exec")) {
      execs.add(exchange.getRequestURI().toString());
      LoopbackServer.answer(exchange, execStatus, "application/json", "{}");
      return;
    }
    Object answer =
        switch (path.substring(path.lastIndexOf('/') + 1)) {
          case "selfsubjectreviews" ->
              Map.of(
                  "status",
                  Map.of("userInfo", Map.of("username", "system:serviceaccount:shop:login")));
          case "pods" -> listOf("Pod", Map.of("serviceAccountName", "worker"));
          case "services" ->
              listOf("Service", Map.of("selector", Map.of("app", "web", "tier", "front")));
          default -> pod("ready");
        };
    LoopbackServer.answer(exchange, 200, "application/json", Json.write(answer));
  }

  private static Object listOf(String kind, Object spec) {
    return Map.of(
        "apiVersion",
        "v1",
        "kind",
        kind + "List",
        "items",
        List.of(Map.of("metadata", Map.of("name", "one"), "spec", spec)));
  }

  private static Pod pod(String recorded) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("web-0")
        .withUid(UID)
        .endMetadata()
        .withStatus(
            new KubernetesSerialization()
                .convertValue(Recordings.status("pod/" + recorded), PodStatus.class))
        .build();
  }

  private ScriptNamespace namespace(String name) {
    return new ScriptNamespace(
        (_, _) -> client, new RecordingAttempt(Calls.of("runner", "web")), name, false);
  }

  @ParameterizedTest
  @CsvSource({
    "restarted, restarted",
    "crash-loop, restarted",
    "failed, has ended",
    "evicted, main"
  })
  void aContainerThatHasEndedOnceIsGone(String recorded, String why) {
    assertThat(INSTANCE.whyGone(Optional.of(pod(recorded))).orElseThrow().english()).contains(why);
  }

  @Test
  void aTerminatingPodHasItsScriptUntilAnotherTakesItsName() {
    Pod pod = pod("not-ready");
    pod.getMetadata().setDeletionTimestamp("2026-11-22T08:00:00Z");
    assertThat(INSTANCE.whyGone(Optional.of(pod))).isEmpty();

    pod.getMetadata().setUid("another");
    assertThat(INSTANCE.whyGone(Optional.of(pod))).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"403, TARGET_DENIED", "404, TARGET_UNSENT", "500, TARGET_UNSENT"})
  void aRefusedExecSendsNothingAndProvesNoLoss(int status, RunbookError error) {
    execStatus = status;

    assertThatThrownBy(() ->
            new ExecShell(namespace("shop"), INSTANCE)
                .run(new byte[1], Duration.ofMinutes(1), () -> execs.add("fence")))
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(error));
    assertThat(execs)
        .containsExactly(
            "/k8s/clusters/c-1/api/v1/namespaces/shop/pods/web-0/exec?container=main&stdout=true&stderr=true&stdin=true&command=sh");
  }

  @Test
  void aTicketNamesOnlyAPod() {
    PodTicket ticket = new PodTicket(INSTANCE, new Reservation("tasuki-1", "Ab12Cd"));
    assertThat(PodTicket.of(ticket.reservation())).isEqualTo(ticket);
    assertThatThrownBy(
            () -> PodTicket.of(new Reservation("tasuki-1", "../" + ticket.reservation().ticket())))
        .hasMessageContaining("no valid pod");
  }

  @ParameterizedTest
  @ValueSource(strings = {"login", "worker"})
  void noScriptGetsAnAccountOfTasuki(String account) {
    namespace("shop").refuseOwnAccount(account + "-scripts");
    assertThatThrownBy(() -> namespace("shop").refuseOwnAccount(account))
        .hasMessageContaining("Tasuki itself");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kube-system", "tasuki"})
  void aProtectedNamespaceIsRefused(String name) {
    namespace("shop").refuseProtected();
    assertThatThrownBy(namespace(name)::refuseProtected).hasMessageContaining("may-change");
    assertThatThrownBy(() ->
            namespace(name).workload(new RunnerWorkload(name, "Deployment", "web", List.of())))
        .hasMessageContaining("may-change");
  }

  @Test
  void labelsAreRefusedOnlyIfTheyMatchAWholeSelector() {
    namespace("shop").refuseServed(Map.of("app", "web"));
    assertThatThrownBy(() ->
            namespace("shop")
                .refuseServed(Map.of("app", "web", "tier", "front", "role", "console")))
        .hasMessageContaining("shop/Service/one");
  }
}
