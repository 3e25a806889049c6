package dev.tasuki.starter.run;

import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.LockSummary.Standing;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.breaker.BreakerWorkflow;
import dev.tasuki.workflows.incident.IncidentRegister;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes out of answers what is about runs that their reader may not view. */
@Singleton
public final class RunViewers {
  private static final String HIDDEN = "-";

  /** Up to so many runs are described one by one; more are looked up in visibility together. */
  private static final int FEW = 10;

  /** Runbook, target and hash, and the steps that lead to a child run. */
  private static final Pattern RUN_ID =
      Pattern.compile(
          "(?<![\\w-])[a-z][a-z0-9-]*+:[a-z0-9-]++:[0a-z2-7]{10}(?::[\\w.\\[\\]-]*[\\w\\]])*+");

  private static final Pattern CONTROL_ESCAPE = Pattern.compile("\\\\([bfnrt]|u\\p{XDigit}{4})");

  private final TemporalRuns temporal;
  private final ConfiguredTargets targets;
  private final Allowances allowances;
  private final Audit audit;

  public RunViewers(
      TemporalRuns temporal, ConfiguredTargets targets, Allowances allowances, Audit audit) {
    this.temporal = temporal;
    this.targets = targets;
    this.allowances = allowances;
    this.audit = audit;
  }

  /**
   * Asks no worker.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code RUN_UNKNOWN}
   */
  public void check(Person person, String run) {
    TemporalRuns.Known known = temporal.known(person, run);
    try {
      allowances.checkView(person, known.runbook(), known.target(), known.environment());
    } catch (RunbookException e) {
      audit.refused("view", person.name(), run, e);
      throw e;
    }
  }

  boolean mayView(Person person, String run) {
    // Its history has the openings of restricted incidents.
    if (run.equals(IncidentRegister.ID)) {
      return false;
    }
    try {
      return new ListedRun(temporal.describe(run)).visibleTo(person, allowances);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.RUN_UNKNOWN) {
        throw e;
      }
      if (RestrictedIds.areIn(run)) {
        return false;
      }
      // Temporal has forgotten it. The id of a child run does not say its runbook.
      String[] parts = run.split(":", -1);
      // Only a rule without runbooks and environments fits the empty names, or no rule at all.
      return allowances.mayView(person, "", "", "")
          || (parts.length == 3 && mayView(person, parts[0], parts[1]));
    }
  }

  /** A target that is no longer configured counts as production. */
  public boolean mayView(Person person, String runbook, String target) {
    return allowances.mayView(
        person, runbook, target, targets.named(target).orElseGet(Target::none).environment());
  }

  public List<Breaker> breakers(Person person, List<Breaker> all) {
    return all.stream().filter(one -> mayView(person, one.runbook(), one.target())).toList();
  }

  /** Freezes and pauses of whole targets concern everybody. */
  public SwitchesAnswer switches(Person person, SwitchesAnswer all) {
    return new SwitchesAnswer(
        all.lost(),
        all.paused().stream()
            .filter(pause -> pause.scope() != SwitchScope.RUN || mayView(person, pause.name()))
            .toList(),
        all.freezes());
  }

  /** An answer or a refusal, without the ids of runs that its reader may not view. */
  public Answer answer(Person person, Supplier<Answer> order) {
    try {
      Answer answer = order.get();
      return new Answer(answer.counted(), text(person, answer.messageText()));
    } catch (RunbookException e) {
      Text shown = text(person, e.text());
      throw shown.equals(e.text()) ? e : new RunbookException(e.error(), shown, e);
    }
  }

  /** A run's view, without the ids of lock holders that its reader may not view. */
  RunView view(Person person, RunView view) {
    RunView shown = view;
    for (RunLock lock : view.open().locks()) {
      Optional<String> holder = lock.holder().filter(id -> !text(person, id).equals(id));
      if (holder.isPresent() && !view.id().startsWith(holder.get())) {
        // The id also stands in what the run and its steps say that they wait for.
        shown = Json.read(Json.write(shown).replace(holder.get(), HIDDEN), RunView.class);
      }
    }
    return shown;
  }

  /** Whether a value of a history is about no run that is hidden from its reader. */
  public boolean mayRead(Person person, String workflow, String value) {
    if (!RestrictedIds.areIn(workflow) && RestrictedIds.areIn(value)) {
      return false;
    }
    // Locks, breakers and switches are everybody's, and name the runs of all.
    return Stream.of(SwitchesWorkflow.TYPE, LockWorkflow.TYPE, BreakerWorkflow.TYPE)
            .noneMatch(workflow::startsWith)
        || text(person, value).equals(value);
  }

  /**
   * Takes the ids of hidden runs out of the texts of one response, also if JSON or Markdown has
   * escaped them.
   *
   * @param visible runs that the person is known to be allowed to view
   */
  public UnaryOperator<String> masking(Person person, Collection<String> visible) {
    Map<String, Boolean> known = new HashMap<>();
    visible.forEach(run -> known.put(run, true));
    return text -> withoutIds(text, run -> known.computeIfAbsent(run, _ -> mayView(person, run)));
  }

  static String withoutIds(String text, Predicate<String> visible) {
    String unescaped = CONTROL_ESCAPE.matcher(text).replaceAll(" ").replace("\\", "");
    String shown = text;
    for (String id :
        RUN_ID.matcher(unescaped).results().map(MatchResult::group).distinct().toList()) {
      if (!visible.test(id)) {
        String escaped =
            id.chars()
                .mapToObj(c -> Pattern.quote(Character.toString(c)))
                .collect(Collectors.joining("\\\\*"));
        shown = shown.replaceAll(escaped + "(?!\\w|\\\\*:\\w)", HIDDEN);
      }
    }
    return shown;
  }

  private Text text(Person person, Text text) {
    Predicate<String> visible = viewing(person, text.english());
    return text.rewritten(data -> text(visible, data));
  }

  private String text(Person person, String text) {
    return text(run -> mayView(person, run), text);
  }

  private static String text(Predicate<String> visible, String text) {
    return RUN_ID
        .matcher(text)
        .replaceAll(id -> visible.test(id.group()) ? Matcher.quoteReplacement(id.group()) : HIDDEN);
  }

  /** Whether the person may view a run, without a call for each open one that the text names. */
  private Predicate<String> viewing(Person person, String text) {
    List<String> named = RUN_ID.matcher(text).results().map(MatchResult::group).distinct().toList();
    Map<String, Boolean> known = new HashMap<>();
    if (named.size() > FEW) {
      temporal
          .visibility()
          .open(named)
          .forEach((id, run) -> known.put(id, run.visibleTo(person, allowances)));
    }
    return run -> known.computeIfAbsent(run, _ -> mayView(person, run));
  }

  /** Other runs keep their places at a lock, without their names. */
  public List<LockSummary> locks(Person person, List<LockSummary> all) {
    Predicate<String> visible = viewing(person, Json.write(all));
    UnaryOperator<Standing> shown =
        one ->
            visible.test(one.run())
                ? Json.read(text(visible, Json.write(one)), Standing.class)
                : new Standing(HIDDEN, HIDDEN, one.since(), Text.EMPTY);
    return all.stream()
        .map(lock ->
            new LockSummary(
                lock.key(),
                lock.holder().map(shown),
                lock.with().stream().map(shown).toList(),
                lock.queue().stream().map(shown).toList(),
                lock.settled()))
        .filter(lock -> namesARun(lock) || mayView(person, "", lock.key().split("/", -1)[0]))
        .toList();
  }

  /** What a measure's run waits for may name a run that its reader may not view. */
  public List<TemporaryMeasure> measures(Person person, List<TemporaryMeasure> all) {
    String json = Json.write(all);
    return List.of(Json.read(text(viewing(person, json), json), TemporaryMeasure[].class));
  }

  private static boolean namesARun(LockSummary lock) {
    return Stream.of(lock.holder().stream().toList(), lock.with(), lock.queue())
        .flatMap(List::stream)
        .anyMatch(one -> !one.run().equals(HIDDEN));
  }
}
