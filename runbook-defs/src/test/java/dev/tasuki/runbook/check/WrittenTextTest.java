package dev.tasuki.runbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Text keeps the letters that it is written with, whatever YAML makes of them. */
final class WrittenTextTest {
  private static final String HEAD =
      """
      title: A sample
      category: node
      owner: "@sre"
      target: cluster
      lock: shop
      """;

  private static PinnedRunbook pin(String... files) {
    List<SourceText> sources =
        List.of(files).stream().map(text -> new SourceText(text.substring(0, 20), text)).toList();
    FilesChecker.Checked checked = FilesChecker.check(List.of(sources), StandardCatalogue.get());
    assertThat(checked.problems()).isEmpty();
    return Objects.requireNonNull(checked.runbooks().get("sample")).pin();
  }

  private static String inputs(PinnedRunbook runbook, String step) {
    return runbook.definition().body().getFirst().steps().stream()
        .filter(one -> one.name().equals(step))
        .map(one ->
            switch (one) {
              case Step.Action action -> action.with();
              case Step.Run run -> run.with();
              case Step.Block block -> block.with();
              default -> throw new AssertionError(one);
            })
        .map(Json::write)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void inputsOfActionsDoWithListsAndMapsInThem() {
    PinnedRunbook runbook =
        pin(
            "runbook: sample\n"
                + HEAD
                + """
                steps:
                  - id: job
                    gate: Run it?
                    action: kubernetes.run-job
                    with: { image: tools, namespace: 0012, args: [1.30, 83e20, True, 12, 1.5, x], within: 1h }
                    undo: { none: Nothing is lost. }
                  - id: up
                    gate: Update it?
                    action: aws.call
                    with: { service: eks, operation: UpdateClusterVersion, params: { name: 007, version: 1.30 } }
                    undo: { none: It cannot be taken back. }
                  - assert: steps.job.succeeded && steps.up.update.id != ""
                    message: Not done.
                  - id: look
                    action: kubernetes.get
                    with: { kind: Deployment, namespace: shop, name: 0x10 }
                    until: result.ready
                    within: 1h
                """);
    assertThat(inputs(runbook, "job"))
        .isEqualTo(
            "{\"args\":[\"1.30\",\"83e20\",\"True\",12,1.5,\"x\"],\"image\":\"tools\",\"namespace\":\"0012\",\"within\":\"1h\"}");
    assertThat(inputs(runbook, "up")).contains("{\"name\":\"007\",\"version\":\"1.30\"}");
    assertThat(inputs(runbook, "look")).contains("\"name\":\"0x10\"");
  }

  @Test
  void parametersDoByDefaultByChoiceAndWhereTheyAreGiven() {
    PinnedRunbook runbook =
        pin(
            "runbook: sample\n"
                + HEAD.replace("lock: shop\n", "")
                + """
                parameters:
                  release: { type: string, default: 1.10, choices: [1.9, 1.10] }
                  many: { type: list, of: string, default: [0012, 1.0] }
                  share: { type: number, default: 0.50 }
                  since: { type: timestamp, default: 2026-12-20 18:00 +0900 }
                steps:
                  - id: child
                    run: child
                    with: { release: 2.50, count: 010 }
                  - id: block
                    run: block
                    with: { release: 3.00 }
                  - assert: params.release != "" && size(params.many) > 0 && params.share > 0.1 && params.since < now
                    message: No.
                """,
            "runbook: child\n"
                + HEAD.replace("lock: shop\n", "")
                + """
                parameters:
                  release: { type: string }
                  count: { type: int }
                steps:
                  - assert: params.release != "" && params.count > 1
                    message: No.
                """,
            """
            block: block
            parameters:
              release: { type: string }
            steps:
              - assert: params.release != ""
                message: No.
            """);
    assertThat(
            runbook.definition().parameters().stream()
                .map(one -> Json.write(one.defaultValue().orElseThrow())))
        .containsExactly("\"1.10\"", "[\"0012\",\"1.0\"]", "0.5", "\"2026-12-20T09:00:00Z\"");
    assertThat(runbook.definition().parameters().getFirst().choices())
        .isEqualTo(List.of("1.9", "1.10"));
    assertThat(inputs(runbook, "child")).isEqualTo("{\"count\":10,\"release\":\"2.50\"}");
    assertThat(inputs(runbook, "block")).isEqualTo("{\"release\":\"3.00\"}");
  }
}
