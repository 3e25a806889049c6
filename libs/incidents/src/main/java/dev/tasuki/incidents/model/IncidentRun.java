package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An incident's summary of one of its runs. Texts are truncated, and lists keep their latest
 * entries.
 *
 * @param state the word of a {@link RunState}; {@value #STARTING} before the run's first report;
 *     {@value #GONE} if it ended without a report, or never started
 * @param nowText what it is doing, or how it ended
 * @param waits its open requests to responders
 * @param answers users' answers, without form fields
 * @param unattended true for an automatic diagnosis; otherwise absent, so that signed reports keep
 *     their digest
 * @param verified as in {@link RunView}
 * @param finding also absent if an earlier release reported the run
 * @param stepTitles the titles of the steps that its texts and log entries refer to by path
 * @param caveat as in {@link RunView}
 */
public record IncidentRun(
    String id,
    String runbook,
    String title,
    String target,
    String mode,
    String requester,
    Instant started,
    Optional<Instant> ended,
    String state,
    @WithEnglish(value = "now", stored = true, textAfter = "verified") Text nowText,
    List<Asked> waits,
    List<RunChange> changes,
    List<GivenAnswer> answers,
    List<StoredEvidence> evidence,
    Optional<Boolean> unattended,
    Optional<Boolean> verified,
    Optional<IncidentFinding> finding,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Text> stepTitles,
    Optional<String> caveat) {
  public static final String STARTING = "starting";
  public static final String GONE = "gone";

  private static final int TEXT = 300;
  private static final int ENTRIES = 50;

  public IncidentRun {
    waits = List.copyOf(waits);
    changes = List.copyOf(changes);
    answers = List.copyOf(answers);
    evidence = List.copyOf(evidence);
    stepTitles = Collections.unmodifiableSortedMap(new TreeMap<>(stepTitles));
  }

  /** A run that says nothing about verification, and has no finding. */
  public IncidentRun(
      String id,
      String runbook,
      String title,
      String target,
      String mode,
      String requester,
      Instant started,
      Optional<Instant> ended,
      String state,
      Text nowText,
      List<Asked> waits,
      List<RunChange> changes,
      List<GivenAnswer> answers,
      List<StoredEvidence> evidence,
      Optional<Boolean> unattended) {
    this(
        id,
        runbook,
        title,
        target,
        mode,
        requester,
        started,
        ended,
        state,
        nowText,
        waits,
        changes,
        answers,
        evidence,
        unattended,
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }

  /** As {@link RunState#shown}. */
  public String shownState() {
    return RunState.shown(state, verified, caveat);
  }

  /**
   * An open approval request, form or hold.
   *
   * @param kind {@code gate}, {@code form} or {@code held}
   * @param digest of a gate; otherwise empty
   * @param who groups that may answer; empty for a held step
   */
  public record Asked(
      String kind,
      String path,
      int revision,
      String digest,
      @WithEnglish(value = "text", stored = true, textAfter = "since") Text prompt,
      List<String> who,
      Instant since) {
    public static final String GATE = "gate";
    public static final String FORM = "form";
    public static final String HELD = "held";

    public Asked {
      who = List.copyOf(who);
    }
  }

  /** How it ended, without its state in front. An earlier release has stored both as English. */
  public Text result() {
    String front = state + ": ";
    if (nowText.isUnkeyed() && nowText.english().startsWith(front)) {
      return Text.unkeyed(nowText.english().substring(front.length()));
    }
    return titles().in(nowText.argumentOf("now.ended", 1).orElse(nowText));
  }

  /** How it ended, with its state in front, as the incident's log says it. */
  public String loggedEnding() {
    if (!nowText.isUnkeyed() || nowText.english().startsWith(state)) {
      return nowText.english();
    }
    return nowText.isEmpty() ? state : state + ": " + nowText;
  }

  /** For whatever the run has said. */
  public StepTitles titles() {
    return StepTitles.of(stepTitles);
  }

  /** Whether it is a diagnosis or a dry run that came to its end, which has fixed nothing. */
  public boolean onlyLooked() {
    return state.equals(RunState.DONE.word()) && !mode.equals(Mode.EXECUTE.word());
  }

  public boolean handedOver() {
    return state.equals(RunState.HANDED_OVER.word());
  }

  public boolean open() {
    return ended.isEmpty();
  }

  /** An automatic diagnosis that only reads ends by itself, and leaves nothing behind. */
  public boolean blocksClosing() {
    return open() && !(unattended.orElse(false) && waits.isEmpty() && changes.isEmpty());
  }

  /** Whether it is over, and was refused, aborted, has failed or is gone. */
  public boolean endedBadly() {
    return !open()
        && Stream.of(RunState.values()).noneMatch(it -> it.good() && it.word().equals(state));
  }

  /** One that has said nothing yet. */
  public static IncidentRun starting(String id, String requester, Instant at) {
    String[] parts = id.split(":", -1);
    return new IncidentRun(
        id,
        parts[0],
        parts[0],
        parts.length > 1 ? parts[1] : "",
        "",
        requester,
        at,
        Optional.empty(),
        STARTING,
        Text.EMPTY,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  /** The same, after Temporal has said that it is not there any more. */
  public IncidentRun gone(Instant at) {
    return new IncidentRun(
        id,
        runbook,
        title,
        target,
        mode,
        requester,
        started,
        Optional.of(at),
        GONE,
        Text.EMPTY,
        List.of(),
        changes,
        answers,
        evidence,
        unattended,
        Optional.empty(),
        finding,
        stepTitles,
        Optional.empty());
  }

  /** Without its changes, answers, evidence and series. */
  public IncidentRun brief() {
    return new IncidentRun(
        id,
        runbook,
        title,
        target,
        mode,
        requester,
        started,
        ended,
        state,
        nowText,
        waits,
        List.of(),
        List.of(),
        List.of(),
        unattended,
        verified,
        finding.map(IncidentFinding::withoutSeries),
        stepTitles,
        caveat);
  }

  /** Summarizes a run. Routine progress does not change the summary, so few updates are sent. */
  public static IncidentRun of(RunView run) {
    Text now = run.state().ended() ? ending(run) : Text.EMPTY;
    return new IncidentRun(
        run.id(),
        run.runbook(),
        cut(run.title()),
        run.target().name(),
        run.start().mode().word(),
        run.start().accountable().name(),
        run.start().at(),
        run.state().ended()
            ? run.progress().ended().or(() -> Optional.of(run.start().at()))
            : Optional.empty(),
        run.state().word(),
        now,
        last(waits(run)),
        changes(run),
        last(run.answers()).stream().map(IncidentRun::cut).toList(),
        last(run.results().evidence()),
        Optional.of(true)
            .filter(_ ->
                StartRecord.diagnosesUnattended(
                    run.start().mode(), run.start().requester(), run.start().triage())),
        run.results().verified(),
        IncidentFinding.of(run),
        stepTitles(run, now),
        run.results().caveat());
  }

  /**
   * Includes the steps that a responder gave an order for, because the incident's log still
   * mentions holds that are over.
   */
  private static SortedMap<String, Text> stepTitles(RunView run, Text ending) {
    List<Text> texts = new ArrayList<>(List.of(ending));
    last(waits(run)).forEach(it -> texts.add(it.prompt()));
    List<String> labels = new ArrayList<>();
    for (RunChange change : changes(run)) {
      labels.add(change.what());
      change.cleanUp().ifPresent(last -> labels.add(last.what()));
      if (change.undo() != UndoState.NONE && change.undo() != UndoState.REGISTERED) {
        labels.add(change.path());
      }
    }
    last(run.answers()).stream().filter(it -> !it.atGate()).forEach(it -> labels.add(it.path()));
    return StepTitles.of(run).neededFor(texts, labels);
  }

  private static Text ending(RunView run) {
    boolean whole =
        run.leftOut().isEmpty()
            && run.changes().size() <= ENTRIES
            && run.results().evidence().size() <= ENTRIES;
    Text result = run.result().cut(TEXT);
    return Text.of(
        "now.ended",
        run.state().word(),
        whole ? result : Text.of("incident.run-shortened", result, ENTRIES));
  }

  private static List<Asked> waits(RunView run) {
    List<Asked> waits = new ArrayList<>();
    for (OpenApproval it : run.open().approvals()) {
      Text ask = Text.literal(it.askInOneLine()).cut(TEXT);
      waits.add(
          new Asked(
              Asked.GATE, it.gate(), it.revision(), it.digest(), ask, it.awaited(), it.asked()));
    }
    for (OpenForm it : run.open().forms()) {
      Text ask = it.promptText().cut(TEXT);
      waits.add(new Asked(Asked.FORM, it.path(), it.revision(), "", ask, it.who(), it.asked()));
    }
    for (HeldStep it : run.open().held()) {
      Text why = it.whyText().cut(TEXT);
      waits.add(new Asked(Asked.HELD, it.path(), it.revision(), "", why, List.of(), it.since()));
    }
    return waits;
  }

  /** Failed rollbacks are kept before all others, since closing depends on them. */
  private static List<RunChange> changes(RunView run) {
    List<RunChange> failedRollbacks =
        last(run.changes().stream().filter(it -> it.undo() == UndoState.DEBT).toList());
    List<RunChange> recent = last(run.changes());
    return Stream.concat(
            failedRollbacks.stream().filter(it -> !recent.contains(it)), recent.stream())
        .map(it ->
            new RunChange(
                it.path(),
                it.action(),
                cut(it.what()),
                it.certain(),
                it.undo(),
                it.approvedBy(),
                it.at(),
                it.cleanUp().map(last -> new CleanUp(cut(last.what()), last.done())),
                List.of(),
                it.tries().stream().skip(Math.max(0, it.tries().size() - 1)).toList()))
        .toList();
  }

  private static GivenAnswer cut(GivenAnswer it) {
    return new GivenAnswer(
        it.path(),
        it.revision(),
        it.what(),
        it.person(),
        it.at(),
        cut(it.reason()),
        new TreeMap<>(),
        it.settled());
  }

  private static String cut(String text) {
    return ShortText.of(text, TEXT);
  }

  private static <T> List<T> last(List<T> all) {
    return all.subList(Math.max(0, all.size() - ENTRIES), all.size());
  }
}
