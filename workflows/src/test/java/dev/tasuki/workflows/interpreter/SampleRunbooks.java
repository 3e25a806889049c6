package dev.tasuki.workflows.interpreter;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.type.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Small runbooks for tests, built by hand, on a small catalogue. */
public final class SampleRunbooks {
  private SampleRunbooks() {}

  public static PinnedRunbook of(Step... steps) {
    return of(Duration.ofHours(2), steps);
  }

  public static PinnedRunbook of(Duration longest, Step... steps) {
    RunbookDefinition definition =
        new RunbookDefinition(
            "node-replace",
            "Replace a node",
            "node",
            "@sre",
            Optional.empty(),
            TargetKind.CLUSTER,
            longest,
            List.of(),
            List.of(),
            Cover.NONE,
            new TreeMap<>(),
            List.of(new Phase(PhaseName.STEPS, List.of(steps))));
    return new PinnedRunbook(definition, catalogue());
  }

  /** A runbook whose catalogue has manual tasks too. */
  static PinnedRunbook withTasks(Step... steps) {
    SortedMap<String, ActionFacts> all = catalogue();
    put(all, facts(DoTask.NAME, Risk.REVERSIBLE, Repeat.ASK, new Inverse.NotNeeded("it stays")));
    return new PinnedRunbook(of(steps).definition(), all);
  }

  /** A runbook whose catalogue has the connection test too, at the risk that a release pins. */
  static PinnedRunbook withConnectionTest(Risk risk, Step... steps) {
    SortedMap<String, ActionFacts> all = catalogue();
    put(all, facts(TestConnection.NAME, risk, Repeat.SAFE, new Inverse.NotNeeded("it ends")));
    return new PinnedRunbook(of(steps).definition(), all);
  }

  /** A runbook whose catalogue has a script that changes, and one that reads. */
  public static PinnedRunbook withScripts(Step... steps) {
    SortedMap<String, ActionFacts> all = catalogue();
    Inverse none = new Inverse.NotNeeded("its author writes the undo");
    put(all, facts("script", Risk.DISRUPTIVE, Repeat.ATTACH, none));
    put(all, facts("look", Risk.READ, Repeat.ATTACH, none));
    return new PinnedRunbook(of(steps).definition(), all);
  }

  /** A runbook whose catalogue has the shipped notifications too. */
  static PinnedRunbook withNotifications(Step... steps) {
    SortedMap<String, ActionFacts> all = catalogue();
    Inverse none = new Inverse.NotNeeded("it changes no system");
    put(all, facts("people.notify", Risk.REVERSIBLE, Repeat.PROBE, none));
    put(all, facts("mail.send", Risk.REVERSIBLE, Repeat.ASK, none));
    put(all, facts("pager.event", Risk.REVERSIBLE, Repeat.SAFE, none));
    return new PinnedRunbook(of(steps).definition(), all);
  }

  /** A runbook whose catalogue has only the diagnosis of a cluster, with the times of a read. */
  static PinnedRunbook withClusterDiagnosis(Step... steps) {
    SortedMap<String, ActionFacts> all = new TreeMap<>();
    Timing times = Timing.ofRead();
    put(
        all,
        new ActionFacts(
            "kubernetes.diagnose",
            Risk.READ,
            Repeat.SAFE,
            times.attempt(),
            times.heartbeat(),
            times.total(),
            times.settle(),
            Optional.empty(),
            new Inverse.NotNeeded("it reads"),
            Fidelity.FULL,
            List.of("node"),
            List.of(),
            new ValueType.Dyn(),
            List.of()));
    return new PinnedRunbook(of(steps).definition(), all);
  }

  /** A runbook whose catalogue has a diagnosis too. */
  static PinnedRunbook withDiagnosis(Step... steps) {
    SortedMap<String, ActionFacts> all = catalogue();
    for (String action : List.of("aws.rds.diagnose", "kubernetes.node-load")) {
      put(all, facts(action, Risk.READ, Repeat.SAFE, new Inverse.NotNeeded("it reads")));
    }
    return new PinnedRunbook(of(steps).definition(), all);
  }

  private static SortedMap<String, ActionFacts> catalogue() {
    SortedMap<String, ActionFacts> all = new TreeMap<>();
    SortedMap<String, String> sameNode = new TreeMap<>();
    sameNode.put("node", "node");
    Inverse uncordon = new Inverse.ByAction("uncordon", sameNode);
    Inverse none = new Inverse.NotNeeded("nothing remains");
    put(all, facts("look", Risk.READ, Repeat.SAFE, none));
    put(all, facts("cordon", Risk.REVERSIBLE, Repeat.SAFE, uncordon));
    put(all, facts("uncordon", Risk.REVERSIBLE, Repeat.SAFE, none));
    put(all, facts("drain", Risk.DISRUPTIVE, Repeat.SAFE, none));
    put(all, facts("wipe", Risk.IRREVERSIBLE, Repeat.SAFE, none));
    put(all, facts("replace", Risk.DISRUPTIVE, Repeat.PROBE, none));
    put(all, facts("tokened", Risk.REVERSIBLE, Repeat.TOKEN, none));
    put(all, facts("mail", Risk.REVERSIBLE, Repeat.ASK, new Inverse.ByAction("unmail", sameNode)));
    put(all, facts("unmail", Risk.REVERSIBLE, Repeat.ASK, none));
    put(
        all,
        facts(
            "contain",
            Risk.REVERSIBLE,
            Repeat.SAFE,
            new Inverse.ByAction("release", sameNode).askedFor()));
    put(all, facts("release", Risk.REVERSIBLE, Repeat.SAFE, none));
    return all;
  }

  /** A runbook in which {@code cordon} has this inverse, and {@code uncordon} this risk. */
  static PinnedRunbook withInverse(Inverse inverse, Risk risk, Step... steps) {
    SortedMap<String, ActionFacts> all = catalogue();
    put(all, facts("cordon", Risk.REVERSIBLE, Repeat.SAFE, inverse));
    put(all, facts("uncordon", risk, Repeat.SAFE, new Inverse.NotNeeded("nothing remains")));
    return new PinnedRunbook(of(steps).definition(), all);
  }

  private static void put(SortedMap<String, ActionFacts> all, ActionFacts facts) {
    all.put(facts.name(), facts);
  }

  private static ActionFacts facts(String name, Risk risk, Repeat repeat, Inverse inverse) {
    return new ActionFacts(
        name,
        risk,
        repeat,
        Duration.ofMinutes(5),
        Duration.ofSeconds(10),
        Duration.ofMinutes(20),
        Duration.ofSeconds(20),
        repeat == Repeat.TOKEN ? Optional.of(Duration.ofMinutes(10)) : Optional.empty(),
        inverse,
        Fidelity.FULL,
        List.of("node"),
        List.of("lost", "uid"),
        new ValueType.Dyn(),
        List.of());
  }

  public static Step.Action action(String id, String action) {
    SortedMap<String, Object> with = new TreeMap<>();
    with.put("node", "n1");
    return new ActionBuilder(head(id, OnFailure.HOLD), action).with(with).build();
  }

  public static Step.Action with(Step.Action step, String name, Object value) {
    SortedMap<String, Object> with = new TreeMap<>(step.with());
    with.put(name, value);
    return new ActionBuilder(step).with(with).build();
  }

  public static Step.Action onFailure(Step.Action step, OnFailure then) {
    return step.copy(head(step.head().name(), then), step.cover());
  }

  public static Step.Action when(Step.Action step, String expression) {
    Step.Head head = step.head();
    return step.copy(
        new Step.Head(
            head.name(),
            true,
            head.title(),
            Optional.of(new Expression(expression)),
            head.onFailure()),
        step.cover());
  }

  public static Step.Action gated(Step.Action step) {
    return new ActionBuilder(step).cover(Cover.of(Optional.of(gate(OnDenied.UNDO)))).build();
  }

  public static Step.Action undoneBy(Step.Action step, Step... steps) {
    return new ActionBuilder(step).undo(Optional.of(new Undo.BySteps(List.of(steps)))).build();
  }

  public static Step.Action timeout(Step.Action step, String timeout) {
    return new ActionBuilder(step).timeout(Optional.of(new Template(timeout))).build();
  }

  public static Step.Action until(
      String id, String condition, String stable, String within, OnTimeout late) {
    Step.Action step = action(id, "look");
    return new ActionBuilder(step)
        .until(
            Optional.of(
                new Until(
                    new Expression(condition),
                    new Template("20s"),
                    new Template(stable),
                    new Template(within),
                    Optional.of(new Expression("has(result.broken)")),
                    late,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())))
        .build();
  }

  public static Gate gate(OnDenied denied) {
    return new Gate(new Template("Replace it?"), List.of(), Optional.empty(), denied);
  }

  public static Step.Group group(String id, Step... steps) {
    return SampleSteps.group(id, Cover.NONE, steps);
  }

  public static Step.Group gatedGroup(String id, Step... steps) {
    return gatedGroup(id, OnDenied.UNDO, steps);
  }

  public static Step.Group gatedGroup(String id, OnDenied denied, Step... steps) {
    return SampleSteps.group(id, Cover.of(Optional.of(gate(denied))), steps);
  }

  public static Step.Group within(Step.Group group, String timeout, OnTimeout late) {
    return new Step.Group(
        group.head(),
        group.steps(),
        Cover.of(group.gate()),
        Optional.of(new Template(timeout)),
        late);
  }

  public static Step.Assert check(String id, String condition, OnFailure then) {
    return new Step.Assert(
        head(id, then), new Expression(condition), new Template("it must be so"));
  }

  public static Step.Finish finish(FinishOutcome outcome) {
    return new Step.Finish(
        head("end", OnFailure.HOLD),
        outcome,
        new Template("so be it"),
        Optional.empty(),
        new TreeMap<>());
  }

  public static Step.Head head(String id, OnFailure then) {
    return Step.Head.of(id, then);
  }

  public static Step.Finish done(String verified) {
    return new Step.Finish(
        head("end", OnFailure.HOLD),
        FinishOutcome.DONE,
        new Template("so be it"),
        Optional.empty(),
        new TreeMap<>(),
        Optional.of(new Template(verified)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
