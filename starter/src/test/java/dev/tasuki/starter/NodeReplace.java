package dev.tasuki.starter;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.library.BundleOrigin;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.SourceState;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A library of one runbook, which answers alerts of nodes for the label's cluster and node. */
final class NodeReplace implements Runbooks, StartableRunbook {
  static final String ID = "node-replace";
  private static final List<String> ALERTS = List.of("KubeNodeNotReady", "KubeNodeUnreachable");
  private static final Parameter NODE =
      new Parameter(
          "node",
          ParameterType.NAME,
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
  static final BundleOrigin BUNDLE =
      new BundleOrigin(
          "3f2a9c1",
          "sha256:" + "ab".repeat(32),
          "reviewer-1",
          Instant.parse("2026-11-28T09:00:00Z"));

  @Override
  public boolean loaded() {
    return true;
  }

  @Override
  public List<StartableRunbook> all() {
    return List.of(this);
  }

  @Override
  public Optional<StartableRunbook> find(String id) {
    return id.equals(ID) ? Optional.of(this) : Optional.empty();
  }

  @Override
  public RunbookDefinition definition() {
    return new RunbookDefinition(
        ID,
        "Replace a node",
        "node",
        "@sre",
        Optional.of("Drains a node and has its instance replaced."),
        TargetKind.CLUSTER,
        Duration.ofHours(1),
        List.of(NODE),
        List.of(),
        Cover.NONE,
        new TreeMap<>(),
        List.of());
  }

  @Override
  public PinnedRunbook pin() {
    return new PinnedRunbook(definition(), new TreeMap<>());
  }

  @Override
  public Optional<String> origin() {
    return Optional.of(BUNDLE.text());
  }

  @Override
  public SourceState state() {
    return new SourceState(
        Optional.of(BUNDLE), Optional.empty(), Optional.empty(), Optional.empty());
  }

  @Override
  public List<Diagnosis> leftOut() {
    return List.of(Diagnosis.degraded("runbooks", "\"torn.yaml\" is left out", "mend it"));
  }

  @Override
  public String risk() {
    return "disruptive";
  }

  @Override
  public SortedMap<String, Object> parameters(SortedMap<String, Object> given) {
    if (!(given.get("node") instanceof String node) || node.isEmpty()) {
      throw new RunbookException(RunbookError.PARAMETER_INVALID, "parameter \"node\" is missing");
    }
    return given;
  }

  @Override
  public TriggerMatcher.Found match(
      String source, SortedMap<String, Object> alert, boolean otherwise) {
    if (!(alert.get("labels") instanceof Map<?, ?> labels)
        || !source.equals("alertmanager")
        || !ALERTS.contains(String.valueOf(labels.get("alertname")))) {
      return new TriggerMatcher.Found(List.of(), List.of());
    }
    SortedMap<String, Object> parameters = new TreeMap<>();
    parameters.put("node", String.valueOf(labels.get("node")));
    TriggerStart start =
        String.valueOf(labels.get("node")).startsWith("proposed")
            ? TriggerStart.PROPOSE
            : TriggerStart.EXECUTE;
    return new TriggerMatcher.Found(
        List.of(
            new TriggerMatcher.Match(
                String.valueOf(labels.get("cluster")), parameters, start, new TreeMap<>())),
        List.of());
  }
}
