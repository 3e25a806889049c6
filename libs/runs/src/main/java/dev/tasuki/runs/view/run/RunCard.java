package dev.tasuki.runs.view.run;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the terminal, Slack, the console, other chats and the Temporal Web UI show of a run, in one
 * language. They only lay it out. Nothing is escaped, no step is called by its path, and what there
 * is nothing to say of is empty.
 *
 * @param mode unless the run executes, or its state says it already
 * @param startedBy who has opened it, and who counts as its requester
 * @param agent that an AI agent has started it, and that its reason is not verified
 * @param reason why a user or an agent has started it
 * @param problems what is wrong
 * @param changes with those that are under way at the end
 * @param now what it does, or how it has ended with its state in front
 * @param result how it has ended, without its state
 * @param waits for whom or what
 * @param offers what may be started next, each with a title
 */
public record RunCard(
    String title,
    RunStatus status,
    String target,
    String mode,
    List<String> startedBy,
    String agent,
    String reason,
    List<Problem> problems,
    List<ChangeLine> changes,
    String now,
    String result,
    List<String> waits,
    List<String> notes,
    List<FixOffer> offers) {
  private static final String BETWEEN = " · ";

  /** One thing that is wrong. */
  public record Problem(String text, Source source) {}

  /** Where else a problem is told, so that a front end that shows that can leave it out. */
  public enum Source {
    ALERT,
    HELD_STEP,
    RESULT,
    NOWHERE_ELSE
  }

  /**
   * The card of a run.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  public static RunCard of(RunView run, Locale language, UnaryOperator<String> times) {
    StepTitles titles = StepTitles.of(run);
    Function<Text, String> said = text -> titles.in(text).in(language, times);
    boolean saysMode =
        run.start().mode() == Mode.EXECUTE
            || RunStatus.isDiagnosed(run.shownState(), run.start().mode().word());
    return new RunCard(
        run.title(),
        RunStatus.of(run, language),
        run.target().name(),
        saysMode ? "" : Text.of("view.mode." + run.start().mode().word()).in(language),
        startedBy(run, language),
        run.start().agent().map(agent -> Text.of("view.agent", agent).in(language)).orElse(""),
        hasOwnReason(run) ? run.start().reason() : "",
        parts(run.progress().wrongText()).stream()
            .map(part -> new Problem(said.apply(part), source(run, part.english())))
            .toList(),
        Stream.concat(run.changes().stream(), run.progress().underWay().stream())
            .map(change -> ChangeLine.of(run, change, language, times))
            .toList(),
        NowText.of(run, language, times),
        run.state().ended() ? said.apply(run.result()) : "",
        run.state().ended() ? List.of() : waits(run, language, times),
        run.progress().noteTexts().stream().map(said).toList(),
        FixOffer.shown(run, language).stream()
            .map(offer -> offer.titled(id -> label(run, id, language)))
            .toList());
  }

  /** With its times left in UTC, for a front end that finds them itself. */
  public static RunCard of(RunView run, Locale language) {
    return of(run, language, UnaryOperator.identity());
  }

  /** What is wrong in one line, without what the front end shows elsewhere. */
  public String wrong(Source... shownElsewhere) {
    return problems.stream()
        .filter(problem -> !List.of(shownElsewhere).contains(problem.source()))
        .map(Problem::text)
        .collect(Collectors.joining(BETWEEN));
  }

  private static List<Text> parts(Text wrong) {
    if (wrong.isEmpty()) {
      return List.of();
    }
    boolean several = String.join(BETWEEN, Text.inEnglish(wrong.parts())).equals(wrong.english());
    return several ? wrong.parts() : List.of(wrong);
  }

  private static Source source(RunView run, String problem) {
    if (run.start()
        .alert()
        .filter(it -> List.of(it.inWords(), it.name(), it.summary()).contains(problem))
        .isPresent()) {
      return Source.ALERT;
    }
    if (run.open().held().stream()
        .anyMatch(held -> problem.equals(held.path() + ": " + held.why()))) {
      return Source.HELD_STEP;
    }
    String result = run.result().english();
    return run.state().ended()
            && (run.leftOpen().isPresent() ? result.contains(problem) : result.startsWith(problem))
        ? Source.RESULT
        : Source.NOWHERE_ELSE;
  }

  /**
   * False for generated reasons: an alert's run has the alert's name or a Slack command, a
   * scheduled run has its cron expression, and a child run names its parent.
   */
  private static boolean hasOwnReason(RunView run) {
    if (run.start().agent().isPresent()) {
      return true;
    }
    return run.start().alert().isEmpty() && !run.reasonNamesRun() && !run.reasonIsSchedule();
  }

  private static List<String> startedBy(RunView run, Locale language) {
    if (run.start().requester().confirmsAlone()) {
      String user = run.start().requester().name().substring(Person.LOCAL.length());
      return List.of(Text.of("view.by.alone", user).in(language));
    }
    Optional<String> opener = run.start().origin().map(origin -> origin.openedBy().name());
    List<String> parts = new ArrayList<>();
    opener.ifPresent(name -> parts.add(Text.of("view.by.opener", name).in(language)));
    if (!opener.equals(Optional.of(run.start().requester().name()))) {
      parts.add(Text.of("view.by.requester", requester(run, language)).in(language));
    }
    return List.copyOf(parts);
  }

  /** A user by name. An alert or a schedule is named as what it is. */
  private static String requester(RunView run, Locale language) {
    String[] parts = run.start().requester().name().split(":", 2);
    return parts.length == 2 && List.of("alert", "schedule").contains(parts[0])
        ? Text.of("view.by." + parts[0], parts[1]).in(language)
        : run.start().requester().name();
  }

  private static List<String> waits(RunView run, Locale language, UnaryOperator<String> times) {
    List<String> waits = new ArrayList<>();
    if (run.state() == RunState.PAUSED) {
      waits.add(Text.of("view.waiting.paused").in(language));
    }
    for (OpenApproval request : run.open().approvals()) {
      waits.add(
          Text.of("view.waiting.gate", ChangeWords.approvers(request.missing(), language))
              .in(language));
    }
    for (OpenForm form : run.open().forms()) {
      waits.add(Text.of("view.waiting.form", String.join(", ", form.who())).in(language));
    }
    for (HeldStep held : run.open().held()) {
      String key = Stopped.frozen(held) ? "view.waiting.frozen" : "view.waiting.held";
      waits.add(Text.of(key, StepHeading.named(run, held.path(), language)).in(language));
    }
    run.open().locks().stream()
        .filter(lock -> !lock.held())
        .forEach(it -> waits.add(queued(it, language)));
    run.open()
        .timed()
        .filter(_ -> run.progress().nowText().argumentOf("timed.now", 0).isEmpty())
        .ifPresent(it -> waits.add(Text.of("view.waiting.timed", it.until()).in(language, times)));
    return List.copyOf(waits);
  }

  private static String queued(RunLock lock, Locale language) {
    return lock.holder()
        .filter(_ -> lock.place() > 0)
        .map(by ->
            Text.of(
                    "view.waiting.lock",
                    RunLock.shown(lock.key()),
                    Integer.toString(lock.place()),
                    by)
                .in(language))
        .orElseGet(
            () -> Text.of("view.waiting.lock.asked", RunLock.shown(lock.key())).in(language));
  }

  /** A worker knows the title of no runbook but that of the run. */
  private static String label(RunView run, String runbook, Locale language) {
    return runbook.equals(run.runbook())
        ? Text.of("view.fix.own", run.title()).in(language)
        : Text.of("view.fix.other", runbook).in(language);
  }
}
