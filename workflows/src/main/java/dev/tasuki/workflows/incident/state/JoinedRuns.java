package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tracks the runs of an incident, and logs each new event in their updates once. */
final class JoinedRuns {
  /**
   * Above this size, ended runs first lose their details and are then dropped. The log still has
   * both.
   */
  private static final int RUNS_BYTES = 250_000;

  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final LooseEnds loose;

  JoinedRuns(IncidentContext incident, LooseEnds loose) {
    this.incident = incident;
    this.memory = incident.memory;
    this.loose = loose;
  }

  private record Happened(Instant at, Runnable log) {}

  Optional<IncidentRun> find(String id) {
    return memory.runs.stream().filter(run -> run.id().equals(id)).findFirst();
  }

  /** Of a run that does not know of the incident, and so has to be looked at. */
  void join(String by, String id) {
    if (find(id).isEmpty()) {
      memory.runs.add(IncidentRun.starting(id, "", incident.now));
      memory.watched.add(id);
      incident.log(Kind.RUN_JOINED, by, id, "");
    }
  }

  void heard(IncidentRun run) {
    IncidentRun before =
        find(run.id())
            .orElseGet(() -> {
              IncidentRun starting = IncidentRun.starting(run.id(), run.requester(), run.started());
              memory.runs.add(starting);
              incident.log(Kind.RUN_JOINED, run.requester(), run.id(), run.title());
              return starting;
            });
    if (!before.open() && !run.open() && !before.state().equals(IncidentRun.GONE)) {
      return;
    }
    memory.runs.set(memory.runs.indexOf(before), run);
    Stream.of(answers(before, run), changes(before, run), approvalRequests(before, run))
        .flatMap(Function.identity())
        .sorted(Comparator.comparing(Happened::at))
        .forEachOrdered(it -> it.log().run());
    if (!run.open()) {
      memory.watched.remove(run.id());
      loose.ended(run);
      incident.log(Kind.RUN_ENDED, "", run.id(), run.loggedEnding(), run.nowText());
      bound();
    }
  }

  private Stream<Happened> answers(IncidentRun before, IncidentRun run) {
    return run.answers().stream()
        .filter(it -> before.answers().stream().noneMatch(old -> same(old, it)))
        .map(it -> new Happened(it.at(), () -> answered(before, run, it)));
  }

  private static boolean same(GivenAnswer one, GivenAnswer other) {
    return one.at().equals(other.at())
        && one.person().equals(other.person())
        && one.path().equals(other.path())
        && one.what().equals(other.what());
  }

  private void answered(IncidentRun before, IncidentRun run, GivenAnswer answer) {
    Text asked =
        before.waits().stream()
            .filter(
                it -> !it.kind().equals(IncidentRun.Asked.HELD) && it.path().equals(answer.path()))
            .map(IncidentRun.Asked::prompt)
            .findFirst()
            .orElse(Text.literal(answer.path()));
    Kind kind =
        !answer.atGate()
            ? Kind.RUN_ANSWERED
            : answer.what().equals(GivenAnswer.DENY) ? Kind.RUN_DENIED : Kind.RUN_APPROVED;
    Text text =
        Text.join(
            " · ",
            Stream.of(order(answer.what()), asked, Text.literal(answer.reason()))
                .filter(it -> !it.isEmpty())
                .toList());
    incident.log(kind, answer.person(), run.id(), text.english(), text);
  }

  /** Empty where the kind of the entry says it. In English it is the command's own name. */
  private static Text order(String what) {
    return switch (what) {
      case GivenAnswer.APPROVE, GivenAnswer.DENY, GivenAnswer.ANSWER -> Text.EMPTY;
      case "retry" -> Text.of("incident.order.retry").withEnglish(what);
      case "skip" -> Text.of("incident.order.skip").withEnglish(what);
      case "done" -> Text.of("incident.order.done").withEnglish(what);
      case "undo" -> Text.of("incident.order.undo").withEnglish(what);
      case "abort" -> Text.of("incident.order.abort").withEnglish(what);
      case "close" -> Text.of("incident.order.close").withEnglish(what);
      case "accept" -> Text.of("incident.order.accept").withEnglish(what);
      case "pass" -> Text.of("incident.order.pass").withEnglish(what);
      default -> Text.literal(what);
    };
  }

  private Stream<Happened> changes(IncidentRun before, IncidentRun run) {
    return run.changes().stream()
        .filter(it -> !before.changes().contains(it))
        .map(it ->
            new Happened(
                it.at(),
                () ->
                    changed(
                        run,
                        it,
                        before.changes().stream()
                            .filter(old -> old.path().equals(it.path()))
                            .reduce((_, last) -> last))));
  }

  private void changed(IncidentRun run, RunChange change, Optional<RunChange> before) {

    if (change.certain()
        && before.filter(RunChange::certain).isEmpty()
        && !Bookkeeping.is(change.action())) {
      incident.log(Kind.RUN_CHANGED, "", run.id(), change.what());
    }
    if (before.filter(it -> it.undo() == change.undo()).isEmpty()) {
      if (change.undo() == UndoState.UNDONE) {
        incident.log(Kind.RUN_UNDONE, "", run.id(), change.what());
      } else if (change.undo() == UndoState.DEBT) {
        incident.announce(Kind.RUN_DEBT, "", run.id(), change.what());
      }
      loose.changed(run, change, before.isEmpty());
    }
  }

  private Stream<Happened> approvalRequests(IncidentRun before, IncidentRun run) {
    return run.waits().stream()
        .filter(it ->
            before.waits().stream()
                .noneMatch(old ->
                    old.kind().equals(it.kind())
                        && old.path().equals(it.path())
                        && old.revision() == it.revision()))
        .map(it ->
            new Happened(
                it.since(),
                () ->
                    incident.log(
                        it.kind().equals(IncidentRun.Asked.HELD) ? Kind.RUN_HELD : Kind.RUN_ASKS,
                        "",
                        run.id(),
                        it.prompt().english(),
                        it.prompt())));
  }

  private void bound() {
    for (IncidentRun run : List.copyOf(memory.runs)) {
      if (!run.open() && !run.brief().equals(run) && tooLarge()) {
        memory.runs.set(memory.runs.indexOf(run), run.brief());
      }
    }
    for (IncidentRun run : List.copyOf(memory.runs)) {
      if (!tooLarge()) {
        return;
      }
      if (!run.open()) {
        memory.runs.remove(run);
      }
    }
  }

  private boolean tooLarge() {
    return IncidentContext.jsonBytes(memory.runs) > RUNS_BYTES;
  }

  /**
   * The runs that have to end first.
   *
   * @param sender of a command; a run does not wait for itself, or for those that started it
   */
  Stream<IncidentView.Obstacle> obstacles(String sender) {
    String own = IncidentRecord.runOf(sender).orElse("") + ":";
    return memory.runs.stream()
        .filter(run -> run.blocksClosing() && !own.startsWith(run.id() + ":"))
        .map(run -> new IncidentView.Obstacle(run.id(), IncidentView.Cause.RUN, run.id(), ""));
  }
}
