package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the approver of a one-off run reads about its rights. */
@OnlyInLongSuite
@Tag(LongSuite.TEMPORAL)
final class OneOffRightsIT {
  private static final String POLICY =
      """

      policy:
        one-off:
          - who: [taro]
            targets: [prod-a]
            actions: ["kubernetes.*"]
            operations: ["autoscaling Describe*"]
            approvers: ["@sre-oncall"]
      """;

  /** The second step has no preview, because its UID is not known before the approval. */
  private static final String STEPS =
      """
      - id: before
        kubernetes.get: { kind: StatefulSet, namespace: shop, name: orders }
      - id: absent
        kubernetes.wait: { kind: Deployment, namespace: shop, name: none, uid: "${steps.before.uid}", gone: true, within: 10s }
      - id: groups
        aws.call: { service: autoscaling, operation: DescribeAutoScalingGroups }
      - id: cordon
        kubernetes.cordon: { node: ip-10-0-1-11.ap-northeast-1.compute.internal }
      """;

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;

  @BeforeAll
  static void start() throws IOException {
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    sandbox.configure(yaml -> yaml.replace("\npolicy:\n", POLICY));
    sandbox.startApplications();
  }

  @Test
  void theRequestNamesMissingAndUncheckedRightsAndTheResultDoesNot() throws IOException {
    // The fake denies these only in access reviews, so the run can still succeed.
    FakeKubernetes cluster = (FakeKubernetes) sandbox.kubernetes();
    List.of("get statefulsets", "get deployments", "patch nodes").forEach(cluster::forbid);
    String steps = Files.writeString(folder.resolve("steps.yaml"), STEPS).toString();

    String run =
        found(
            "Started (\\S+)",
            as(DemoPerson.TARO, "do", "--steps", "--reason=Test", "--yes", steps));
    assertThat(Await.until(Duration.ofMinutes(2), () -> shown(run).contains("Approval request")))
        .isTrue();

    assertThat(shown(run))
        .contains(
            "lack of a right: the identity that reads prod-a may not get statefulsets.apps -n shop",
            "lack of a right: the identity that reads prod-a may not get deployments.apps -n shop",
            "lack of a right: the identity that changes prod-a may not patch nodes",
            "Rights not checked the check for aws.call has no answer")
        .doesNotContain("→ can fail");

    as(
        DemoPerson.HANAKO,
        "approve",
        run,
        "--digest",
        found("Digest (\\w+)", shown(run, "--details")));
    assertThat(shown(run, "--watch").replaceFirst(".*\\[done]", ""))
        .contains("Every step is done", "Changed")
        .doesNotContain("lack of a right");
  }

  private static String shown(String run, String... options) {
    List<String> arguments = new ArrayList<>(List.of("show", run));
    arguments.addAll(List.of(options));
    return as(DemoPerson.TARO, arguments.toArray(String[]::new));
  }

  /** What a command prints, in one line. */
  private static String as(String user, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--server=" + sandbox.starterUrl());
    all.add("--credentials=" + sandbox.tokenFile(user));
    return Cli.run(all).text().replaceAll("\\s+", " ");
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }
}
