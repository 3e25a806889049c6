package dev.tasuki.runs.view;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs as users see them, for tests of their texts. */
public final class SampleRuns {
  public static final Instant START = Instant.parse("2026-11-22T03:00:00Z");
  public static final Instant NOW = START.plusSeconds(125);
  public static final String DIGEST = "sha256:" + "3fa91c0b".repeat(8);

  private SampleRuns() {}

  public static RunView view(String wrong, RunState state) {
    return view(wrong, state, List.of(), "looks at the fleet", List.of(), List.of(), List.of());
  }

  public static RunView asking() {
    OpenApproval request =
        new SampleRequest(
                "replace",
                1,
                DIGEST,
                "Replace ip-10-0-1-7?",
                "@platform-sre",
                START.plusSeconds(61))
            .with(
                OpenApproval.class,
                Map.of(
                    "approvals",
                    List.of(List.of("@platform-sre", "@ic")),
                    "steps",
                    List.of(
                        new CoveredStep(
                            "drain",
                            "kubernetes.drain-node",
                            Risk.DISRUPTIVE,
                            sorted("node", "ip-10-0-1-7", "grace", "PT1M"),
                            sorted("uid", "6c1f"),
                            List.of(Text.unkeyed("evicts 7 pods, 2 of them of shop/api")),
                            Text.literal("kubernetes.uncordon"),
                            Fidelity.FULL),
                        new CoveredStep(
                            "replace-instance",
                            "aws.asg.replace-instance",
                            Risk.DISRUPTIVE,
                            sorted("instance", "i-0abc"),
                            sorted(),
                            List.of(),
                            Text.EMPTY,
                            Fidelity.NONE))));
    return view(
        "KubeNodeNotReady: node ip-10-0-1-7 is not ready",
        RunState.WAITING,
        List.of(),
        "waits for an answer to \"Replace ip-10-0-1-7?\"",
        List.of(request),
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
                Text.unkeyed("asked @platform-sre"),
                0,
                Optional.of(START.plusSeconds(61)),
                Optional.empty()),
            new StepView(
                "drain",
                1,
                "action",
                "",
                "kubernetes.drain-node",
                StepState.PENDING,
                Text.EMPTY,
                0,
                Optional.empty(),
                Optional.empty())));
  }

  public static RunView held() {
    RunChange cordon =
        new RunChange(
            "cordon",
            "kubernetes.cordon",
            "cordoned node ip-10-0-1-7",
            true,
            UndoState.REGISTERED,
            List.of("aiko"),
            START.plusSeconds(70),
            Optional.empty());
    RunChange replace =
        new RunChange(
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
            new HeldStep(
                "replace-instance",
                1,
                Text.unkeyed("the worker was lost and the group cannot be read"),
                "TSK408",
                true,
                List.of(WayOn.RETRY, WayOn.DONE, WayOn.UNDO, WayOn.ABORT),
                START.plusSeconds(120),
                "",
                new TreeMap<>(),
                List.of(),
                List.of(),
                false)),
        List.of(
            step("cordon", 0, "action", "", "kubernetes.cordon", 70, 71, 2),
            step("drain", 0, "action", "", "kubernetes.drain-node", 71, 4500, 1)));
  }

  public static StepView step(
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
        Text.EMPTY,
        attempts,
        Optional.of(START.plusSeconds(from)),
        Optional.of(START.plusSeconds(to)));
  }

  public static RunView view(
      String wrong,
      RunState state,
      List<RunChange> changes,
      String now,
      List<OpenApproval> requests,
      List<HeldStep> held,
      List<StepView> steps) {
    return new RunView(
        "node-replace:prod-a:7f3ak29q5d",
        "node-replace",
        "Replace an unhealthy node",
        new Target("prod-a", "cluster", "prod", "ap-northeast-1", "production", "@platform-sre"),
        new StartDetails(
            "first-run-id",
            DIGEST,
            new Person("alert:main", List.of()),
            Mode.EXECUTE,
            "",
            sorted("node", "ip-10-0-1-7"),
            Optional.<AlertOrigin>empty(),
            START,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty()),
        new RunProgress(
            state,
            Optional.empty(),
            Text.unkeyed(wrong),
            Text.unkeyed(now),
            List.of(Text.unkeyed("Slack does not answer; the run goes on without it")),
            List.of()),
        new OpenItems(requests, held, List.of(), List.of()),
        changes,
        steps,
        List.of(),
        new RunResults(
            List.of(),
            List.of(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of()));
  }

  public static SortedMap<String, Object> sorted(String... pairs) {
    SortedMap<String, Object> map = new TreeMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put(pairs[i], pairs[i + 1]);
    }
    return map;
  }
}
