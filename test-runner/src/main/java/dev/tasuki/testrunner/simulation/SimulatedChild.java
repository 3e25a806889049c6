package dev.tasuki.testrunner.simulation;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.run.ChildRuns;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import java.util.Optional;
import java.util.function.Consumer;

/** A child run, as its parent sees it. */
final class SimulatedChild implements Operation {
  private final Simulation simulation;
  private final RunOrder.StartChild order;
  private final Lineage lineage;
  private final Consumer<Event> report;
  private Optional<SimulatedRun> run = Optional.empty();

  SimulatedChild(
      Simulation simulation, RunOrder.StartChild order, Lineage lineage, Consumer<Event> report) {
    this.simulation = simulation;
    this.order = order;
    this.lineage = lineage;
    this.report = report;
  }

  @Override
  public void begin() {
    String id = order.start().workflowId();
    if (simulation.findOpen(id).isPresent()) {
      reportSoon(ChildRuns.failed(order, new IllegalStateException(id + " is running already")));
      return;
    }
    run =
        Optional.of(
            simulation.start(
                RunInput.ofChild(order, false, Optional.of(lineage), Optional.empty()),
                this::ended));
    if (!order.await()) {
      simulation.clock.soon(() -> reportSoon(ChildRuns.started(order)));
    }
  }

  private void ended(RunOutcome outcome) {
    if (order.await()) {
      reportSoon(ChildRuns.ended(order, outcome));
    }
  }

  private void reportSoon(Event event) {
    simulation.clock.soon(() -> report.accept(event));
  }

  @Override
  public void cancel() {
    run.ifPresentOrElse(
        it -> it.signal(RunOperations::cancel), () -> report.accept(ChildRuns.cancelled(order)));
  }
}
