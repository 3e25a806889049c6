package dev.tasuki.protocol.journal;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.RepeatedCode;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries that a run makes. Each has the same id when a workflow task is repeated.
 *
 * @param execution Temporal's run id, which is another one after a reset
 */
public record RunEntries(
    RunReference run, String execution, String target, Verifier keys, Instant now) {
  /** The detail that names a definition, which is attached to the journal. */
  public static final String DEFINITION = "definition";

  /** The detail that names a sealed answer in the payload store. */
  public static final String SEALED = "sealed";

  /** The detail of a start and an end that tells two runs of one id apart. */
  public static final String FIRST_RUN_ID = "firstRunId";

  public static final String START = "start";
  public static final String END = "end";

  /** In the text of a start, what stands between its mode and the name of its AI agent. */
  public static final String BY_AGENT = " by the agent ";

  /** A child's start names no person, since nobody signed it. A reset makes no second start. */
  public JournalEntry start(Signed<StartRecord> signed, boolean child) {
    StartRecord start = signed.body();
    Map<String, Object> details =
        SignedEntries.details(child ? Signed.unsigned(start) : signed, keys);
    details.put(DEFINITION, start.definitionDigest());
    details.put(FIRST_RUN_ID, run.firstRunId());
    return entry(
            START,
            "",
            "",
            child ? "" : start.accountable().name(),
            SignedEntries.withReason(
                start.mode().word() + start.agent().map(BY_AGENT::concat).orElse(""),
                start.reason()),
            details)
        .once(run.firstRunId());
  }

  public JournalEntry approvalRequest(OpenApproval asked) {
    return entry(
        "question",
        asked.gate(),
        asked.revision() + asked.digest(),
        "",
        asked.askInOneLine(),
        Map.of("question", RepeatedCode.once(asked)));
  }

  public JournalEntry form(OpenForm form) {
    return entry(
        "form",
        form.path(),
        Integer.toString(form.revision()),
        "",
        form.promptText().english(),
        Map.of("form", form));
  }

  public JournalEntry hold(HeldStep held) {
    return entry(
        "hold",
        held.path(),
        Integer.toString(held.revision()),
        "",
        held.why(),
        Map.of("hold", held));
  }

  public JournalEntry evidence(StoredEvidence sealed) {
    return entry(
        "evidence",
        sealed.path(),
        sealed.digest(),
        "",
        sealed.title(),
        Map.of(SEALED, sealed.digest()));
  }

  /**
   * Puts a file that a run was given, or has returned, into the run's evidence bundle. A parameter
   * is recorded as a request, because it comes before the start, which may fail.
   */
  public static JournalEntry file(
      RunFile file, String run, String runbook, String target, Instant now) {
    Text what = file.secret() ? file.reference().inWords() : Text.literal(file.name());
    String title = Text.of("attachment.evidence", what, file.origin()).english();
    String kind = file.step().isEmpty() ? SignedEntries.REQUEST : "evidence";
    // An evidence bundle has the content of whatever is sealed.
    Map<String, String> named = file.secret() ? Map.of() : Map.of(SEALED, file.digest());
    return JournalEntry.of(kind, now, "", title, named)
        .about(run, runbook, target, file.step())
        .once(file.id() + file.digest());
  }

  /**
   * The entry for a decision, command or form answer that the run accepts. A decision's entry
   * quotes its request from {@code open}.
   */
  public JournalEntry counted(Signed<?> signed, String clickId, List<OpenApproval> open) {
    JournalEntry sent = SignedEntries.sent(signed, keys).orElseThrow();
    String kind = signed.body() instanceof AnswerRecord ? "answer" : "command";
    String text = sent.text();
    if (signed.body() instanceof DecisionRecord decision) {
      kind = decision.breakGlass() ? "break-glass" : "decision";
      text +=
          open.stream()
              .filter(asked -> asked.gate().equals(decision.gate()))
              .findFirst()
              .map(asked -> ": " + asked.askInOneLine())
              .orElse("");
    }
    return entry(
        kind, sent.step(), sent.person() + "\n" + clickId, sent.person(), text, sent.details());
  }

  /** A decision that waited for a worker and does not count. */
  public JournalEntry uncounted(DecisionRecord decision, String why) {
    return entry(
        "late-click", decision.gate(), decision.clickId(), decision.person().name(), why, Map.of());
  }

  /** An attempt of which the run does not know what it did. */
  public JournalEntry lost(String action, ActionCall call, String why) {
    return entry(
        "lost",
        call.step(),
        call.group() + "/" + call.attempt(),
        "",
        action + ": " + why,
        Map.of("token", call.token(), "attempt", call.attempt()));
  }

  public JournalEntry end(RunView view) {
    List<String> steps =
        view.steps().stream().map(step -> step.path() + ": " + step.state().word()).toList();
    return entry(
        END,
        "",
        view.state().word(),
        "",
        view.progress().now(),
        Map.of(
            FIRST_RUN_ID,
            run.firstRunId(),
            "outcome",
            view.state(),
            "changes",
            view.changes().stream().map(RunChange::withoutEffects).toList(),
            "steps",
            steps,
            "outputs",
            view.results().outputs(),
            "notes",
            view.progress().notes()));
  }

  /**
   * Whether an end is known to be that of the run with this first run id. Earlier releases did not
   * write it: there the entry's id says so, unless the run went on in another execution.
   */
  public static boolean isEndOf(JournalEntry end, String firstRunId) {
    String outcome = String.valueOf(end.details().get("outcome"));
    return firstRunId.equals(end.details().get(FIRST_RUN_ID))
        || end.id().equals(id(END, end.run(), firstRunId, "", outcome));
  }

  private static String id(String kind, String run, String execution, String step, String key) {
    return JournalEntry.shortDigest(String.join("\n", kind, run, execution, step, key));
  }

  private JournalEntry entry(
      String kind, String step, String key, String person, String text, Map<String, ?> details) {
    return new JournalEntry(
        id(kind, run.workflowId(), execution, step, key),
        kind,
        now,
        person,
        run.workflowId(),
        run.runbook(),
        target,
        step,
        text,
        new TreeMap<>(details));
  }
}
