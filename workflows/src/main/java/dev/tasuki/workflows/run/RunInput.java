package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The one input of every run.
 *
 * @param announce whether the run's messages are kept up to date in Slack
 * @param parent of a child: where its parent comes from
 * @param carried of a run that goes on in a new execution: what it remembers
 * @param tags by what the run is found; absent where it has {@link RunAttributes} instead
 * @param altered of a child: the parts of its parameters that come from altered results
 * @param doubt of a child: why no standing approval covers what its parent hands to it
 */
public record RunInput(
    Signed<StartRecord> start,
    PinnedRunbook runbook,
    boolean announce,
    Optional<Lineage> parent,
    Optional<Carried> carried,
    Optional<RunTags> tags,
    Optional<Alterations> altered,
    Optional<Text> doubt,
    Optional<Descent> descent) {
  /** A run that no other one runs. */
  public RunInput(
      Signed<StartRecord> start, PinnedRunbook runbook, boolean announce, Optional<RunTags> tags) {
    this(
        start,
        runbook,
        announce,
        Optional.empty(),
        Optional.empty(),
        tags,
        start.body().alert().flatMap(RunInput::alteredBy),
        Optional.empty(),
        Optional.empty());
  }

  private static Optional<Alterations> alteredBy(AlertOrigin alert) {
    SortedMap<String, Alterations> parameters = new TreeMap<>();
    alert.altered().forEach((name, alteration) -> parameters.put(name, Alterations.of(alteration)));
    return Alterations.ofParts(parameters).ifAny();
  }

  /** The input of the child that an order starts. */
  public static RunInput ofChild(
      RunOrder.StartChild order,
      boolean announce,
      Optional<Lineage> parent,
      Optional<RunTags> tags) {
    return new RunInput(
        Signed.unsigned(order.start()),
        order.runbook(),
        announce,
        parent,
        Optional.empty(),
        tags,
        order.alteredParameters().ifAny(),
        order.doubt(),
        Optional.empty());
  }

  /** The same run, in its next execution. */
  public RunInput goingOn(Carried with) {
    return new RunInput(
        start,
        runbook,
        announce,
        parent,
        Optional.of(with),
        tags,
        altered,
        doubt,
        Optional.empty());
  }

  public RunInput with(Optional<Descent> from) {
    return new RunInput(start, runbook, announce, parent, carried, tags, altered, doubt, from);
  }

  /** What an execution with this input hands on. It begins in the first execution of a root. */
  public Optional<Descent> descentOf(
      String firstRunId, Optional<String> parentRunId, Instant began) {
    return carried.isEmpty() && parentRunId.isEmpty()
        ? Optional.of(new Descent(start, began, List.of(), firstRunId))
        : descent.filter(it -> it.fits(carried.isPresent(), firstRunId, parentRunId));
  }

  /** What the run remembers when this execution begins. */
  public RunMemory memory() {
    if (carried.isPresent()) {
      return carried.get().unpacked();
    }
    RunMemory memory = altered.map(RunMemory::withAlteredParameters).orElseGet(RunMemory::new);
    doubt.ifPresent(memory::inheritDoubt);
    return memory;
  }
}
