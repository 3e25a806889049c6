package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.pinned.GroupsNamed;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.PersonAct;
import dev.tasuki.runbook.testing.RunbookTest;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.testrunner.simulation.Surroundings;
import dev.tasuki.values.message.Text;
import io.temporal.common.converter.Values;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The run of one test case, with the handlers and responders that the case describes. */
final class RunbookTestRun implements Surroundings {
  private final PinnedRunbook runbook;
  private final RunbookTestCase test;
  private final String id;
  private final CaseEngine engine;
  private final PreparedRunbook prepared;
  private final CaseLog ledger = new CaseLog();
  private final SimulatedHandlers handlers;
  private final SimulatedResponders responders;

  RunbookTestRun(
      PinnedRunbook written, RunbookTestCase test, Catalogue catalogue, CaseEngine engine) {
    this.prepared = PreparedRunbook.of(written, test);
    this.runbook = prepared.runbook();
    this.test = test;
    this.id = runbook.definition().id() + ":" + test.target().name() + ":test";
    this.engine = engine;
    RunPaths runs = new RunPaths(id, prepared.paths());
    this.handlers = new SimulatedHandlers(prepared, catalogue, test, runs, ledger, engine::stop);
    this.responders =
        new SimulatedResponders(
            test.people().stream().map(this::afterPremise).toList(),
            new SimulatedAnswers(groups(), catalogue, engine, handlers, ledger),
            engine,
            runs,
            ledger,
            id);
  }

  Observed run() {
    Optional<RunView> view = engine.run(start(), runbook, this, ledger);
    for (PersonAct act : responders.unasked()) {
      ledger.failure(Text.of("test.never-asked", act.by(), act.at(), act.place().line()));
    }
    return new Observation(prepared.paths()).of(view, ledger);
  }

  @Override
  public Object execute(String activity, Values arguments, Instant now) {
    return handlers.execute(activity, arguments, now);
  }

  @Override
  public void idle(RunReference run, OpenItems open) {
    responders.see(run, open);
  }

  /** A run that is held reads its premise again. An order at that moment would cancel the read. */
  private PersonAct afterPremise(PersonAct act) {
    boolean premise =
        !runbook.definition().premise().isEmpty()
            || runbook.runbooks().values().stream().anyMatch(child -> !child.premise().isEmpty());
    return premise && act.after().isZero() && act.deed() instanceof PersonAct.Deed.Choose
        ? new PersonAct(act.place(), act.at(), act.by(), Duration.ofSeconds(1), act.deed())
        : act;
  }

  private StartRecord start() {
    return new StartRecord(
        id,
        prepared.digest(),
        test.parameters(),
        test.target(),
        new Person(test.requester(), groups()),
        test.mode(),
        test.reason(),
        Optional.empty(),
        test.begins(),
        Optional.empty(),
        test.occasion());
  }

  private List<String> groups() {
    SortedSet<String> groups = new TreeSet<>(GroupsNamed.in(runbook));
    groups.add(RunbookTest.ownerOf(runbook.definition()));
    groups.add(test.target().owner());
    groups.remove("");
    return List.copyOf(groups);
  }
}
