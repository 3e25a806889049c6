package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Everything that a person is shown of a run, in the order of importance.
 *
 * @param firstRunId run id of the first execution: what users decide counts for this run only
 * @param wrong what is wrong: the alert, the failed step, the blocking budget; empty if nothing is
 * @param changes what the run changed, in order
 * @param now what it is doing, or how it ended, in one line
 * @param questions open gates
 * @param held steps that wait for a person's order
 * @param steps the step tree, flattened in order
 * @param notes of the engine, such as a dead Slack; at most 20
 * @param forms open ones, and work that a person is asked to do
 * @param locks that the run holds or waits for
 * @param evidence that was stored
 * @param proposals of other runbooks, which users may start
 * @param outputs name → JSON value; empty until the body has reached its end
 * @param bundle the reviewed bundle that was in force at its start; absent where there was none
 * @param answers what users said at gates and in forms and what they ordered, in the order of time
 * @param triage present for a diagnosis that the triage of an incident has started
 * @param agent the AI agent that started it, and wrote its reason
 * @param drill whether it is practice
 * @param verified of a run that is done, whether it was measured that the harm is gone; absent if
 *     its runbook does not say
 * @param finding what its own diagnosis has found
 * @param fix the title of the fix that it proposes, if its runbook names one
 * @param origin the diagnosis whose fix it carries out
 */
public record RunView(
    String id,
    String firstRunId,
    String runbook,
    String title,
    String definitionDigest,
    Target target,
    Person requester,
    Mode mode,
    String reason,
    SortedMap<String, Object> parameters,
    Optional<AlertOrigin> alert,
    Instant started,
    Optional<Instant> ended,
    RunState state,
    String wrong,
    List<Change> changes,
    String now,
    List<Question> questions,
    List<Held> held,
    List<StepView> steps,
    List<String> notes,
    List<Form> forms,
    List<Lock> locks,
    List<Evidence> evidence,
    List<Proposal> proposals,
    SortedMap<String, Object> outputs,
    Optional<String> bundle,
    List<Answered> answers,
    Optional<Triage> triage,
    Optional<String> agent,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean drill,
    Optional<Boolean> verified,
    Optional<RunFinding> finding,
    Optional<String> fix,
    Optional<FixOrigin> origin,
    @Beside Text wrongText,
    @Beside Text nowText,
    @Beside List<Text> noteTexts) {
  private static final int PARTS_OF_AN_ID = 3;
  private static final Pattern RUN_ID = Pattern.compile("[^: ]+:[^: ]+:[^: ]{10}");

  public RunView {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    changes = List.copyOf(changes);
    questions = List.copyOf(questions);
    held = List.copyOf(held);
    steps = List.copyOf(steps);
    notes = List.copyOf(notes);
    forms = List.copyOf(forms);
    locks = List.copyOf(locks);
    evidence = List.copyOf(evidence);
    proposals = List.copyOf(proposals);
    answers = List.copyOf(answers);
    outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    wrongText = EarlierViews.wrong(Text.beside(wrong, wrongText));
    nowText = EarlierViews.now(state, Text.beside(now, nowText));
    noteTexts = Text.beside(notes, noteTexts).stream().map(EarlierViews::note).toList();
  }

  /** A run that has no finding, and says nothing about verification. */
  public RunView(
      String id,
      String firstRunId,
      String runbook,
      String title,
      String definitionDigest,
      Target target,
      Person requester,
      Mode mode,
      String reason,
      SortedMap<String, Object> parameters,
      Optional<AlertOrigin> alert,
      Instant started,
      Optional<Instant> ended,
      RunState state,
      String wrong,
      List<Change> changes,
      String now,
      List<Question> questions,
      List<Held> held,
      List<StepView> steps,
      List<String> notes,
      List<Form> forms,
      List<Lock> locks,
      List<Evidence> evidence,
      List<Proposal> proposals,
      SortedMap<String, Object> outputs,
      Optional<String> bundle,
      List<Answered> answers,
      Optional<Triage> triage,
      Optional<String> agent,
      boolean drill,
      Text wrongText,
      Text nowText,
      List<Text> noteTexts) {
    this(
        id,
        firstRunId,
        runbook,
        title,
        definitionDigest,
        target,
        requester,
        mode,
        reason,
        parameters,
        alert,
        started,
        ended,
        state,
        wrong,
        changes,
        now,
        questions,
        held,
        steps,
        notes,
        forms,
        locks,
        evidence,
        proposals,
        outputs,
        bundle,
        answers,
        triage,
        agent,
        drill,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        wrongText,
        nowText,
        noteTexts);
  }

  /** Whether it is done without proof that the harm is gone, which is not shown as success. */
  public boolean unverified() {
    return shownState().equals(RunState.UNVERIFIED);
  }

  /** As {@link RunState#shown}. */
  public String shownState() {
    return RunState.shown(state.word(), verified);
  }

  /** How it ended, without its state in front; while it is open, what it is doing. */
  public Text result() {
    return state.ended() ? nowText.argumentOf("now.ended", 1).orElse(nowText) : nowText;
  }

  /** The same run with what is known of its running steps beyond what it remembers itself. */
  public RunView withProgress(Text nowInstead, List<StepView> stepsInstead) {
    return with(nowInstead, stepsInstead, locks, answers, noteTexts, finding);
  }

  /** The same run, with what its locks say of it now. */
  public RunView withLocks(List<Lock> locksInstead) {
    return with(nowText, steps, locksInstead, answers, noteTexts, finding);
  }

  /** The same run with other answers. */
  public RunView withAnswers(List<Answered> answersInstead) {
    return with(nowText, steps, locks, answersInstead, noteTexts, finding);
  }

  /** The same run with other notes. */
  public RunView withNotes(List<Text> notesInstead) {
    return with(nowText, steps, locks, answers, notesInstead, finding);
  }

  /** The same run with another finding. */
  public RunView withFinding(Optional<RunFinding> findingInstead) {
    return with(nowText, steps, locks, answers, noteTexts, findingInstead);
  }

  private RunView with(
      Text now,
      List<StepView> steps,
      List<Lock> locks,
      List<Answered> answers,
      List<Text> notes,
      Optional<RunFinding> finding) {
    return new RunView(
        id,
        firstRunId,
        runbook,
        title,
        definitionDigest,
        target,
        requester,
        mode,
        reason,
        parameters,
        alert,
        started,
        ended,
        state,
        wrong,
        changes,
        now.english(),
        questions,
        held,
        steps,
        Text.inEnglish(notes),
        forms,
        locks,
        evidence,
        proposals,
        outputs,
        bundle,
        answers,
        triage,
        agent,
        drill,
        verified,
        finding,
        fix,
        origin,
        wrongText,
        now,
        notes);
  }

  /** For a run that executes what this one has looked at. */
  public SortedMap<String, Object> parametersForExecution() {
    return triage.map(it -> it.forExecution(parameters)).orElse(parameters);
  }

  /**
   * What a run that follows from this one is offered as its reason. Empty where the reason only
   * names the run that started this one: of a child, and of a triage's diagnosis of older releases.
   * An agent's reason never passes as a member's.
   */
  public String reasonForExecution() {
    return alert.map(AlertOrigin::name).orElse(reasonNamesRun() || agent.isPresent() ? "" : reason);
  }

  /** Whether its reason only names the run that started this one. */
  public boolean reasonNamesRun() {
    return id.split(":", -1).length > PARTS_OF_AN_ID || RUN_ID.matcher(reason).matches();
  }

  /**
   * What one person said at a gate or in a form, or ordered.
   *
   * @param path of the gate, the form or the held step; empty for an order to the whole run
   * @param revision of the approval request that was shown
   * @param what {@code approve}, {@code deny}, {@code break-glass}, {@code answer}, or the word of
   *     a way on
   * @param reason empty where none was given
   * @param fields of a form, by name
   * @param settled whether it answered the approval request, alone or with the others; false where
   *     more approvals were needed
   */
  public record Answered(
      String path,
      int revision,
      String what,
      String person,
      Instant at,
      String reason,
      SortedMap<String, Object> fields,
      boolean settled) {
    public static final String APPROVE = "approve";
    public static final String DENY = "deny";
    public static final String BREAK_GLASS = "break-glass";
    public static final String ANSWER = "answer";

    public Answered {
      fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }

    /** Whether it was said at a gate. */
    public boolean atGate() {
      return List.of(APPROVE, DENY, BREAK_GLASS).contains(what);
    }
  }

  /**
   * A change that happened, or may have.
   *
   * @param certain false while its outcome is unknown
   */
  public record Change(
      String path,
      String action,
      String what,
      boolean certain,
      UndoState undo,
      List<String> approvedBy,
      Instant at,
      Optional<CleanUp> cleanUp) {
    public Change {
      approvedBy = List.copyOf(approvedBy);
    }
  }

  /**
   * An open gate.
   *
   * @param expires when silence leads to a hold
   * @param approvals needed: for each the groups of which one is enough
   * @param approved names of those who approved so far
   * @param reminders how often users have been reminded of it
   * @param escalated whether its time was up once and the groups behind the approvers were paged
   * @param confirm what who approves has to type, the name of the target; empty where a click is
   *     enough
   * @param asides steps that would take back, or come finally after, what is asked about; the
   *     approval covers them
   * @param excluded who may not decide it, whatever their groups
   * @param missing the approvals that are still needed, written like {@code approvals}
   */
  public record Question(
      String gate,
      int revision,
      String digest,
      String ask,
      String risk,
      List<PlannedStep> steps,
      List<List<String>> approvals,
      List<String> approved,
      List<String> differences,
      Instant asked,
      Instant expires,
      int reminders,
      boolean escalated,
      String confirm,
      List<Aside> asides,
      List<Excluded> excluded,
      List<List<String>> missing,
      @Beside List<Text> differenceTexts) {
    public Question {
      steps = List.copyOf(steps);
      approvals = approvals.stream().map(List::copyOf).toList();
      approved = List.copyOf(approved);
      differences = List.copyOf(differences);
      differenceTexts = Text.beside(differences, differenceTexts);
      asides = List.copyOf(asides);
      excluded = List.copyOf(excluded);
      // An open approval request always lacks one; a worker of an earlier release does not say
      // which.
      missing = missing.isEmpty() ? approvals : missing.stream().map(List::copyOf).toList();
    }

    /** How many of the needed approvals it has. */
    public int given() {
      return approvals.size() - missing.size();
    }

    /** The groups of which an approval is still needed. */
    public List<String> awaited() {
      return missing.stream().flatMap(List::stream).distinct().toList();
    }
  }

  /**
   * A person who may not decide an approval request, since what is asked may rest on what he did.
   *
   * @param why {@code requester}, {@code form} or {@code input}
   * @param form path of the form that he answered; otherwise empty
   */
  public record Excluded(String person, String why, String form) {
    public static final String REQUESTER = "requester";
    public static final String FORM = "form";
    public static final String INPUT = "input";
  }

  /**
   * A step that runs only when another is taken back, or at the end of a group.
   *
   * @param role {@code undo} or {@code finally}
   * @param input what is known of it; the rest says after what it is known
   */
  public record Aside(String path, String role, String action, SortedMap<String, Object> input) {
    public Aside {
      input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    }
  }

  /** One step that a gate covers, as approvers see it: what it does, to what, how it is undone. */
  public record PlannedStep(
      String path,
      String action,
      String risk,
      SortedMap<String, Object> input,
      SortedMap<String, Object> facts,
      List<String> effects,
      String undo,
      String fidelity,
      @Beside List<Text> effectTexts,
      @Beside Text undoText) {
    public PlannedStep {
      input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
      facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
      effects = List.copyOf(effects);
      effectTexts = Text.beside(effects, effectTexts);
      undoText = EarlierViews.undo(Text.beside(undo, undoText));
    }
  }

  /**
   * A step that waits for a person's order.
   *
   * @param revision how often it has been held, from 1
   * @param ways the words of the ways on that are offered, such as {@code retry}
   * @param action of an action step; otherwise empty
   * @param input of an action step: with which it ran or would run, by name
   * @param changeable names of inputs that {@code retry} may change; empty where it may change none
   * @param needed fields of its answer that {@code done} has to fill in, since later steps read
   *     them
   * @param proof whether {@code done} has to say where it can be seen
   */
  public record Held(
      String path,
      int revision,
      String why,
      String code,
      boolean unknown,
      List<String> ways,
      Instant since,
      String action,
      SortedMap<String, Object> input,
      List<String> changeable,
      List<String> needed,
      boolean proof,
      @Beside Text whyText) {
    public Held {
      whyText = Text.beside(why, whyText);
      ways = List.copyOf(ways);
      input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
      changeable = List.copyOf(changeable);
      needed = List.copyOf(needed);
    }
  }

  /**
   * An open form, or work for a person.
   *
   * @param revision how often it has been asked, from 1
   * @param who groups with {@code @}, anybody of which may answer
   * @param checklist every item of which is ticked in an answer
   * @param expires when the run goes on, is held or undoes without an answer; absent: never
   */
  public record Form(
      String path,
      int revision,
      String text,
      List<String> who,
      List<Field> fields,
      List<String> checklist,
      Instant asked,
      Optional<Instant> expires,
      @Beside Text promptText) {
    public Form {
      promptText = Text.beside(text, promptText);
      who = List.copyOf(who);
      fields = List.copyOf(fields);
      checklist = List.copyOf(checklist);
    }
  }

  /**
   * One field of a form.
   *
   * @param type its word in the language
   * @param required has neither a default nor may it be left out
   * @param preset its default, as JSON; empty where there is none
   * @param choices the only values allowed, as JSON; empty for any
   */
  public record Field(
      String name,
      String type,
      String description,
      boolean required,
      List<Object> preset,
      List<Object> choices,
      @Beside Text descriptionText) {
    public Field {
      descriptionText = Text.beside(description, descriptionText);
      preset = List.copyOf(preset);
      choices = List.copyOf(choices);
    }
  }

  /**
   * A lock that the run has or wants.
   *
   * @param held false while it waits
   * @param owner path of the step that names it; empty for the whole body
   * @param holder id of the run that has it: of another one where this run waits, or shares the
   *     lock of a run that waits for it
   * @param place in the queue, from 1, as last heard; 0 if it does not wait, or has not heard
   */
  public record Lock(
      String key, boolean held, String owner, Instant since, Optional<String> holder, int place) {}

  /** Input and answer of a step that were stored. */
  public record Evidence(String path, String title, String digest) {}

  /** A runbook that users may start next, with the exact command. */
  public record Proposal(String runbook, SortedMap<String, Object> parameters, String command) {
    public Proposal {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
  }
}
