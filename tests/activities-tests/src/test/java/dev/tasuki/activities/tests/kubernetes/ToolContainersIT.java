package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.DebugPod;
import dev.tasuki.catalogue.kubernetes.NetCheck;
import dev.tasuki.catalogue.kubernetes.RunJob;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Jobs, checks and debugging with an image of BusyBox that names no user. */
@OnlyInLongSuite
@Tag(LongSuite.PODS)
class ToolContainersIT {
  @RegisterExtension private final ContainerShop shop = new ContainerShop();
  private HandlersOnCluster handlers;

  @BeforeEach
  void open() throws IOException {
    var image = new PodWork.Image("plain", shop.pinned("app:v1"), List.of(), List.of(), true);
    var allowed = new PodWork(new TreeMap<>(Map.of("plain", image)), new TreeMap<>());
    handlers = shop.handlers(new PodWorks(allowed, Optional.empty()));
  }

  private RunJob.Output run(String step, int seconds, String... args) {
    return handlers.output(
        RunJob.CONTRACT,
        new RunJob.Input(
            "plain", shop.namespace(), List.of(args), "", Duration.ofSeconds(seconds), 100, 32),
        RealAttempt.ungated().step(step));
  }

  @Test
  void aJobRunsAsNobodyAndItsEndIsToldInTheKubeletsWords() {
    assertThat(run("user", 90, "id").log().text()).contains("uid=65534");
    assertThat(shop.client().batch().v1().jobs().inNamespace(shop.namespace()).list().getItems())
        .hasSize(1);
    assertThat(run("absent", 90, "absent").reason()).contains("executable file not found");
    assertThat(run("memory", 90, "sh", "-c", "sleep 2; exec tail /dev/zero").reason())
        .contains("OOMKilled");
    RunJob.Output late =
        run("late", 15, "sh", "-c", "echo half done; trap exit TERM; sleep 600 & wait");
    assertThat(late.succeeded()).isFalse();
    assertThat(late.reason()).contains("DeadlineExceeded");
    assertThat(late.log().text()).contains("half done");
  }

  @Test
  void whatCouldNotBeAskedIsToldFromWhatWasNotReachedAndADebugContainerReallyRuns() {
    shop.apply(
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: api }
        spec:
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - { name: app, image: "%s", command: [sh, -c, "echo ok >/tmp/index.html; exec httpd -f -h /tmp"] }
        ---
        { apiVersion: v1, kind: Service, metadata: { name: api }, spec: { selector: { app: api }, ports: [{ port: 80 }] } }
        """
            .formatted(shop.image("app:v1")));
    shop.await(() -> shop.pods().stream().anyMatch(PodFields::ready));
    String api = "api." + shop.namespace() + ".svc";
    String closed = shop.pods().getFirst().getStatus().getPodIP() + ":81";
    List<String> targets =
        List.of(
            "dns://" + api,
            "tcp://" + api + ":80",
            "http://" + api + "/",
            "tcp://" + closed,
            "http://" + api + "/absent",
            "tls://" + api + ":80");

    NetCheck.Output checked =
        handlers.output(
            NetCheck.CONTRACT,
            new NetCheck.Input("plain", shop.namespace(), targets, Duration.ofMinutes(2)));

    assertThat(checked.results())
        .as("%s", checked)
        .extracting(NetCheck.Reached::ok)
        .containsExactly(true, true, true, false, false, false);
    assertThat(checked.notAsked()).containsExactly(targets.getLast());
    assertThat(handlers.output(DebugPod.CONTRACT, debug("ps")).changed()).isTrue();
    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> handlers.act(DebugPod.CONTRACT, debug("absent"), RealAttempt.ungated().step("other")),
        "executable file not found");
  }

  private DebugPod.Input debug(String program) {
    return new DebugPod.Input("plain", shop.namespace(), "api-0", "", List.of(program));
  }
}
