package dev.tasuki.starter.run.restore;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A run of which Temporal knows less than the journal.
 *
 * @param gone Temporal does not have it at all; otherwise it is open there, at an earlier point
 * @param facts what the journal has and Temporal lacks, one sentence each
 * @param denials as their approvers signed them
 */
record ForgottenRun(
    JournalledRun run, boolean gone, List<Text> facts, List<Signed<DecisionRecord>> denials) {
  private static final int MOST_FACTS = 10;

  ForgottenRun {
    facts = List.copyOf(facts);
    denials = List.copyOf(denials);
  }

  static ForgottenRun gone(JournalledRun run, JournalPair journals) throws IOException {
    return new ForgottenRun(run, true, changes(run, journals, Set.of()), List.of());
  }

  /** Absent if the open run knows all that the journal has. */
  static Optional<ForgottenRun> setBack(JournalledRun run, RunView view, JournalPair journals)
      throws IOException {
    Set<String> known = view.changes().stream().map(RunChange::path).collect(Collectors.toSet());
    List<Text> facts = new ArrayList<>();
    List<Signed<DecisionRecord>> denials = new ArrayList<>();
    for (JournalRow row : run.decisions()) {
      Signed<DecisionRecord> signed =
          Json.mapper()
              .convertValue(
                  journals.details(row).get("signed"),
                  new TypeReference<Signed<DecisionRecord>>() {});
      DecisionRecord decision = signed.body();
      if (decision.verdict() == Verdict.DENY && !hasSeen(view, decision)) {
        denials.add(signed);
        facts.add(denied(decision));
      }
    }
    // A folded view lacks most changes. Workers still refuse to repeat one that the journal has.
    if (view.leftOut().isEmpty()) {
      facts.addAll(changes(run, journals, known));
    }
    run.end()
        .ifPresent(
            end -> facts.add(Text.of("restore.ended", end.at(), Bounded.line(end.text(), 200))));
    return facts.isEmpty()
        ? Optional.empty()
        : Optional.of(new ForgottenRun(run, false, facts, denials));
  }

  private static boolean hasSeen(RunView view, DecisionRecord denial) {
    return denial.workflowId().equals(view.id())
        && (!denial.firstRunId().equals(view.start().firstRunId())
            || view.steps().stream()
                .anyMatch(
                    step -> step.path().equals(denial.gate()) && step.state() == StepState.DENIED)
            || view.open().approvals().stream()
                .anyMatch(open ->
                    open.gate().equals(denial.gate()) && open.revision() > denial.revision()));
  }

  static Text denied(DecisionRecord denial) {
    return Text.of(
        "restore.denied",
        denial.person().name(),
        denial.gate(),
        denial.at(),
        Bounded.line(denial.reason(), 200));
  }

  private static List<Text> changes(JournalledRun run, JournalPair journals, Set<String> known)
      throws IOException {
    List<Text> facts = new ArrayList<>();
    for (JournalledRun.Change change : run.changes(journals)) {
      JournalRow intent = change.intent();
      if (!known.contains(intent.step())) {
        Map<String, Object> details = journals.details(intent);
        String what =
            details.get("action")
                + " "
                + Bounded.line(
                    Masks.over(Json.write(details.getOrDefault("input", Map.of()))), 200);
        facts.add(
            change.certain()
                ? Text.of("restore.changed", intent.step(), intent.at(), what)
                : Text.of("restore.may-have", intent.step(), intent.at(), what));
      }
    }
    return facts;
  }

  /** All of it, for its owner. */
  Text text() {
    Text listed =
        facts.isEmpty()
            ? Text.of("restore.no-change")
            : Text.join("; ", ShortList.ofTexts(facts, MOST_FACTS));
    return gone
        ? Text.of("restore.gone", run.id(), listed)
        : Text.of("restore.set-back", run.id(), listed);
  }
}
