package dev.tasuki.runs.view;

import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunView.Change;
import dev.tasuki.runs.view.RunView.Held;
import dev.tasuki.runs.view.RunView.PlannedStep;
import dev.tasuki.runs.view.RunView.Question;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs as users see them, for tests of their texts. */
final class SampleRuns {
  static final Instant START = Instant.parse("2026-11-22T03:00:00Z");
  static final Instant NOW = START.plusSeconds(125);
  static final String DIGEST = "sha256:" + "3fa91c0b".repeat(8);

  private SampleRuns() {}

  static RunView view(String wrong, RunState state) {
    return view(wrong, state, List.of(), "looks at the fleet", List.of(), List.of(), List.of());
  }

  static RunView asking() {
    Question question =
        new SampleRequest(
                "replace",
                1,
                DIGEST,
                "Replace ip-10-0-1-7?",
                "@platform-sre",
                START.plusSeconds(61))
            .with(
                Question.class,
                Map.of(
                    "approvals",
                    List.of(List.of("@platform-sre", "@ic")),
                    "steps",
                    List.of(
                        new PlannedStep(
                            "drain",
                            "kubernetes.drain-node",
                            "disruptive",
                            sorted("node", "ip-10-0-1-7", "grace", "PT1M"),
                            sorted("uid", "6c1f"),
                            List.of("evicts 7 pods, 2 of them of shop/api"),
                            "kubernetes.uncordon",
                            "full",
                            List.of(),
                            Text.EMPTY),
                        new PlannedStep(
                            "replace-instance",
                            "aws.asg.replace-instance",
                            "disruptive",
                            sorted("instance", "i-0abc"),
                            sorted(),
                            List.of(),
                            "",
                            "none",
                            List.of(),
                            Text.EMPTY))));
    return view(
        "KubeNodeNotReady: node ip-10-0-1-7 is not ready",
        RunState.WAITING,
        List.of(),
        "waits for an answer to \"Replace ip-10-0-1-7?\"",
        List.of(question),
        List.of(),
        List.of(
            step("fleet", 0, "action", "Look at the fleet", "kubernetes.list", 0, 1, 1),
            new StepView(
                "replace",
                0,
                "steps",
                "",
                "",
                StepState.WAITING,
                "asked @platform-sre",
                0,
                Optional.of(START.plusSeconds(61)),
                Optional.empty(),
                Text.EMPTY),
            new StepView(
                "drain",
                1,
                "action",
                "",
                "kubernetes.drain-node",
                StepState.PENDING,
                "",
                0,
                Optional.empty(),
                Optional.empty(),
                Text.EMPTY)));
  }

  static RunView held() {
    Change cordon =
        new Change(
            "cordon",
            "kubernetes.cordon",
            "cordoned node ip-10-0-1-7",
            true,
            UndoState.REGISTERED,
            List.of("aiko"),
            START.plusSeconds(70),
            Optional.empty());
    Change replace =
        new Change(
            "replace-instance",
            "aws.asg.replace-instance",
            "",
            false,
            UndoState.NONE,
            List.of("aiko"),
            START.plusSeconds(90),
            Optional.empty());
    return view(
        "Step replace-instance: nobody knows whether it happened",
        RunState.HELD,
        List.of(cordon, replace),
        "held at replace-instance",
        List.of(),
        List.of(
            new Held(
                "replace-instance",
                1,
                "the worker was lost and the group cannot be read",
                "TSK408",
                true,
                List.of("retry", "done", "undo", "abort"),
                START.plusSeconds(120),
                "",
                new TreeMap<>(),
                List.of(),
                List.of(),
                false,
                Text.EMPTY)),
        List.of(
            step("cordon", 0, "action", "", "kubernetes.cordon", 70, 71, 2),
            step("drain", 0, "action", "", "kubernetes.drain-node", 71, 4500, 1)));
  }

  static StepView step(
      String path,
      int depth,
      String kind,
      String title,
      String action,
      long from,
      long to,
      int attempts) {
    return new StepView(
        path,
        depth,
        kind,
        title,
        action,
        StepState.DONE,
        "",
        attempts,
        Optional.of(START.plusSeconds(from)),
        Optional.of(START.plusSeconds(to)),
        Text.EMPTY);
  }

  static RunView view(
      String wrong,
      RunState state,
      List<Change> changes,
      String now,
      List<Question> questions,
      List<Held> held,
      List<StepView> steps) {
    return new RunView(
        "node-replace:prod-a:7f3ak29q5d",
        "first-run-id",
        "node-replace",
        "Replace an unhealthy node",
        DIGEST,
        new Target("prod-a", "cluster", "prod", "ap-northeast-1", "production", "@platform-sre"),
        new Person("alert:main", List.of()),
        Mode.EXECUTE,
        "",
        sorted("node", "ip-10-0-1-7"),
        Optional.<AlertOrigin>empty(),
        START,
        Optional.empty(),
        state,
        wrong,
        changes,
        now,
        questions,
        held,
        steps,
        List.of("Slack does not answer; the run goes on without it"),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        new TreeMap<>(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        false,
        Text.EMPTY,
        Text.EMPTY,
        List.of());
  }

  static SortedMap<String, Object> sorted(String... pairs) {
    SortedMap<String, Object> map = new TreeMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put(pairs[i], pairs[i + 1]);
    }
    return map;
  }
}
