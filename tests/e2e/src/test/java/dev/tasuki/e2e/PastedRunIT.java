package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pasted commands run, are undone, and become a runbook. */
@OnlyInLongSuite
@Tag(LongSuite.TEMPORAL)
final class PastedRunIT {
  private static final String POLICY =
      """

      policy:
        one-off:
          - { who: [taro], targets: [prod-a], actions: ["kubernetes.*"], approvers: ["@sre-oncall"] }
      """;

  private static final String COMMANDS =
      """
      kubectl -n shop scale deployment/api --replicas=6
      kubectl -n shop delete pod orders-0
      kubectl -n shop get deployment missing
      """;

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;

  @BeforeAll
  static void start() throws IOException {
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    ((FakeKubernetes) sandbox.kubernetes()).addDeployment(Manifests.deployment("shop", "api", 3));
    sandbox.configure(yaml -> yaml.replace("\npolicy:\n", POLICY));
    sandbox.startApplications();
  }

  @Test
  void aRunIsUndoneAndThenKeptAsARunbookWhoseTestPasses() throws IOException {
    String commands = Files.writeString(folder.resolve("commands.txt"), COMMANDS).toString();
    String run =
        found("Started (\\S+)", as(DemoPerson.TARO, "do", "--reason=Checkout", "--yes", commands));
    String request = shownWith(run, "Approval request");
    assertThat(request).contains("from 3 to 6 replicas", "shop/orders-0");
    as(DemoPerson.HANAKO, "approve", run, "--digest", found("Digest\\s+(\\w+)", request));

    shownWith(run, "[held]");
    assertThat(podsOfApi()).isEqualTo(6);
    as(DemoPerson.HANAKO, "undo", run, "--reason=Wrong");
    shownWith(run, "[failed]");
    assertThat(Await.until(Duration.ofMinutes(1), () -> podsOfApi() == 3)).isTrue();

    String kept = folder.resolve("kept").toString();
    String said = as(DemoPerson.TARO, "new", "fix-checkout", "--from-run", run, "--folder", kept);
    assertThat(said).contains("fix-checkout.test.yaml");
    assertThat(Cli.run(List.of("test", kept)).text()).contains("2 cases, all passed");
  }

  private static long podsOfApi() {
    return sandbox.kubernetes().pods().stream()
        .filter(pod -> pod.at("/metadata/name").asText().startsWith("api-"))
        .count();
  }

  private static String shownWith(String run, String text) {
    boolean shown =
        Await.until(Duration.ofMinutes(1), () -> as(DemoPerson.TARO, "show", run).contains(text));
    String details = as(DemoPerson.TARO, "show", run, "--details");
    assertThat(shown).as(details).isTrue();
    return details;
  }

  private static String as(String user, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--server=" + sandbox.starterUrl());
    all.add("--credentials=" + sandbox.tokenFile(user));
    return Cli.run(all).text();
  }

  private static String found(String pattern, String text) {
    assertThat(text).containsPattern(pattern);
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
