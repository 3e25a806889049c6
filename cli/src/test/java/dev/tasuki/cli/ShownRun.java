package dev.tasuki.cli;

import dev.tasuki.protocol.api.Links;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.UndoState;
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
import java.util.TreeMap;

/** A run as the starter shows it. */
public final class ShownRun {
  static final String ID = "node-replace:prod-a:7f3ak29q5d";
  static final Links LINKS =
      new Links(
          "http://localhost:8233/run", "http://localhost:8080/api/v1/runs/" + ID, Optional.empty());
  static final String DIGEST = "sha256:" + "3fa91c0b".repeat(8);

  /** Where it is read by the start of its id, and where it is sent to. */
  static final String RUN = "/api/v1/runs/7f3a";

  static final String WHOLE = "/api/v1/runs/node-replace%3Aprod-a%3A7f3ak29q5d";
  static final Instant START = Instant.parse("2026-11-22T03:00:00Z");

  private ShownRun() {}

  static RunPage in(RunState state) {
    return page(state, List.of(), List.of());
  }

  /** Its step {@code drain} is running. */
  static RunPage atWork() {
    StepView drain =
        new StepView(
            "drain",
            0,
            "action",
            "Drain",
            "kubernetes.drain-node",
            StepState.RUNNING,
            Text.EMPTY,
            1,
            Optional.of(START),
            Optional.empty());
    return page(RunState.RUNNING, List.of(), List.of(), drain);
  }

  /** It waits at the gate {@code replace}. */
  public static RunPage asking() {
    return page(RunState.WAITING, List.of(question()), List.of());
  }

  /** Its step {@code drain} is held, after a change. */
  public static RunPage held() {
    return page(RunState.HELD, List.of(), List.of(change()));
  }

  private static OpenApproval question() {
    return new SampleRequest("replace", 2, DIGEST, "Replace ip-10-0-1-7?", "@platform-sre", START)
        .as(OpenApproval.class, List.of());
  }

  private static RunChange change() {
    return new RunChange(
        "cordon",
        "kubernetes.cordon",
        "cordoned",
        true,
        UndoState.REGISTERED,
        List.of(),
        START,
        Optional.empty());
  }

  private static RunPage page(
      RunState state, List<OpenApproval> requests, List<RunChange> changes, StepView... steps) {
    List<HeldStep> held =
        state == RunState.HELD
            ? List.of(
                new HeldStep(
                    "drain",
                    3,
                    Text.unkeyed("a budget"),
                    "TSK412",
                    false,
                    List.of(WayOn.RETRY, WayOn.DONE),
                    START,
                    "kubernetes.drain-node",
                    new TreeMap<>(Map.of("node", "n1")),
                    List.of("node"),
                    List.of("evicted"),
                    true))
            : List.of();
    RunView view =
        new RunView(
            ID,
            "node-replace",
            "Replace a node",
            new Target(
                "prod-a", "cluster", "prod", "ap-northeast-1", "production", "@platform-sre"),
            new StartDetails(
                "first-run-id",
                DIGEST,
                new Person("alert:main", List.of()),
                Mode.EXECUTE,
                "",
                new TreeMap<>(),
                Optional.empty(),
                START,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty()),
            new RunProgress(
                state, Optional.empty(), Text.EMPTY, Text.unkeyed("now"), List.of(), List.of()),
            new OpenItems(requests, held, List.of(), List.of()),
            changes,
            List.of(steps),
            List.of(),
            new RunResults(
                List.of(),
                List.of(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
    return new RunPage(view, LINKS, List.of("replace"));
  }
}
