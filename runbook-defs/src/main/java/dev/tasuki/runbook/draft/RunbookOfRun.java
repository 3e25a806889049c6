package dev.tasuki.runbook.draft;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a one-off run as a runbook of the team, with a test.
 *
 * @param id of the new runbook
 * @param pinned the definition that the run has started with
 * @param reason that its proposer gave
 */
public record RunbookOfRun(
    String id, String run, PinnedRunbook pinned, String reason, Locale language) {
  private static final String GATE = "commands";

  /** The runbook waives only those checks that its steps do not pass. */
  public String runbook(Catalogue catalogue) {
    List<RunbookError> found =
        RunbookChecker.check(new SourceText(id + ".yaml", written(List.of())), catalogue)
            .problems()
            .stream()
            .map(Problem::code)
            .toList();
    return written(found);
  }

  private String written(List<RunbookError> waived) {
    List<DraftStep> steps = RewrittenSteps.of(gated().steps(), OnFailure.HOLD);
    if (!waived.contains(RunbookError.FILE_UNPINNED)) {
      RewrittenSteps.bindFiles(steps);
    }
    DraftStep gate =
        new DraftStep().set("id", gate()).set("gate", text(Text.of("draft.of-run.gate", id)));
    if (waived.contains(RunbookError.VERIFY_MISSING)) {
      gate.set("verify", map("none", text(Text.of("draft.of-run.unverified"))))
          .decide(text(Text.of("draft.of-run.verify")));
    }
    DraftYaml yaml = new DraftYaml();
    yaml.comment("", text(Text.of("draft.of-run.head", run)));
    yaml.decision("", text(Text.of("draft.of-run.review")));
    yaml.entry("", "runbook", id);
    yaml.entry("", "summary", new DraftStep.Condition(DraftText.shown(reason, 500)));
    yaml.entry("", "target", pinned.definition().target().word());
    yaml.entry("", "steps", List.of(gate.set("steps", steps)));
    return yaml.text();
  }

  public String test() {
    DraftYaml yaml = new DraftYaml();
    List<Object> cases = new ArrayList<>();
    Optional<Map<String, Object>> answers = PassingAnswers.of(steps(false));
    if (answers.isPresent()) {
      cases.add(approved(answers.get()));
    } else {
      yaml.decision("", text(Text.of("draft.of-run.answers")));
    }
    Map<String, Object> denial = map("at", gate(), "by", "hanako", "approve", false);
    denial.put("reason", text(Text.of("draft.of-run.denial")));
    cases.add(
        map(
            "name", text(Text.of("draft.of-run.case.denied")),
            "responders", List.of(denial),
            "expect", map("outcome", "denied", "ran", List.of())));
    yaml.entry("", "test", id);
    yaml.entry("", "cases", cases);
    return yaml.text();
  }

  private Map<String, Object> approved(Map<String, Object> answers) {
    // Tests follow the default policy, which asks two approvers for a dangerous change.
    boolean dangerous = actions(true).stream().anyMatch(one -> risk(one).atLeast(Risk.DANGEROUS));
    List<String> approvers = dangerous ? List.of("hanako", "jiro") : List.of("hanako");
    return map(
        "name", text(Text.of("draft.of-run.case.approved")),
        "answers", answers,
        "responders",
            approvers.stream().map(by -> map("at", gate(), "by", by, "approve", true)).toList(),
        "expect",
            map(
                "outcome",
                "done",
                "ran",
                actions(false).stream()
                    .filter(one -> risk(one).changes())
                    .map(Step::name)
                    .toList()));
  }

  private Step.Group gated() {
    return (Step.Group) pinned.definition().body().getFirst().steps().getFirst();
  }

  private String gate() {
    boolean taken =
        Outline.of(pinned.definition()).placedSteps().stream()
            .anyMatch(placed -> placed.step().name().equals(GATE));
    return taken ? gated().name() : GATE;
  }

  private List<Step> steps(boolean withUndos) {
    return Outline.of(pinned.definition()).placedSteps().stream()
        .filter(placed -> withUndos || !placed.unwinding())
        .map(PlacedStep::step)
        .toList();
  }

  private List<Step.Action> actions(boolean withUndos) {
    return steps(withUndos).stream()
        .filter(Step.Action.class::isInstance)
        .map(Step.Action.class::cast)
        .toList();
  }

  private Risk risk(Step.Action action) {
    return pinned.facts(action.action(), action.with()).risk();
  }

  private String text(Text text) {
    return text.in(language);
  }
}
