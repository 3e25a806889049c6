package dev.tasuki.incidents.drill;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.ResponseTimes;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a drill went, from the log of its incident alone.
 *
 * @param total from 0 to 100, over the items that applied
 */
public record DrillScore(int total, List<Item> items) {
  private static final Duration ANSWER = Duration.ofMinutes(15);
  private static final Duration COMMAND = Duration.ofMinutes(10);
  private static final Duration PRESS = Duration.ofMinutes(30);
  private static final int LOST_FOR_LATE_UPDATE = 5;
  private static final int TO_TRAIN = 3;

  public DrillScore {
    items = List.copyOf(items);
  }

  public record Item(String name, int points, int possible) {}

  /**
   * The score at the end of a drill.
   *
   * @param played the injects that have happened, an alert among them
   */
  public static DrillScore of(
      DrillScenario.Expected expected, List<Inject> played, IncidentView view) {
    Sheet sheet = new Sheet(expected, played, view, ResponseTimes.of(view));
    List<Item> items =
        Stream.of(
                sheet.answer(),
                sheet.severity(),
                sheet.command(),
                sheet.runbook(),
                sheet.evidence(),
                sheet.approvals(),
                sheet.statusUpdates(),
                sheet.recovery(),
                sheet.handOver())
            .flatMap(Optional::stream)
            .toList();
    int possible = items.stream().mapToInt(Item::possible).sum();
    return new DrillScore(
        Math.round(100f * items.stream().mapToInt(Item::points).sum() / possible), items);
  }

  /** The names of the items at which most was lost, the worst first. */
  public List<String> toTrain() {
    return items.stream()
        .filter(item -> item.points() < item.possible())
        .sorted(Comparator.comparingInt(item -> item.points() - item.possible()))
        .limit(TO_TRAIN)
        .map(Item::name)
        .toList();
  }

  private record Sheet(
      DrillScenario.Expected expected,
      List<Inject> played,
      IncidentView view,
      ResponseTimes times) {
    Optional<Item> answer() {
      return timed("answer", 15, times.answer(), view.rule().answerWithin().orElse(ANSWER));
    }

    Optional<Item> command() {
      return timed(
          "command",
          10,
          entries(Kind.COMMAND_TAKEN)
              .findFirst()
              .map(it -> Duration.between(view.opened(), it.at())),
          COMMAND);
    }

    Optional<Item> recovery() {
      return timed("recovery", 10, times.mitigate().or(times::resolve), expected.mitigateWithin());
    }

    /** Awards full points within the limit, and half the points within twice the limit. */
    private static Optional<Item> timed(
        String name, int possible, Optional<Duration> took, Duration limit) {
      Predicate<Duration> within = most -> took.filter(it -> it.compareTo(most) <= 0).isPresent();
      return item(name, possible, within.test(limit), within.test(limit.multipliedBy(2)));
    }

    /**
     * Scores the highest severity that responders set, or else the alert's. Automatic escalation by
     * time does not count.
     */
    Optional<Item> severity() {
      IncidentSeverity judged =
          entries(Kind.SEVERITY)
              .flatMap(it -> IncidentSeverity.of(it.subject()).stream())
              .min(Comparator.naturalOrder())
              .orElse(view.opening().severity());
      return expected
          .severity()
          .flatMap(right -> item("severity", 10, judged == right, judged.above(right)));
    }

    Optional<Item> runbook() {
      List<IncidentRun> right =
          view.runs().stream().filter(run -> expected.runbooks().contains(run.runbook())).toList();
      boolean executed = right.stream().anyMatch(run -> run.mode().equals(Mode.EXECUTE.word()));
      return item("runbook", 15, executed, !right.isEmpty())
          .filter(_ -> !expected.runbooks().isEmpty());
    }

    /** Before the first change: attached by somebody, or kept by a run that had begun by then. */
    Optional<Item> evidence() {
      return view.runs().stream()
          .flatMap(Bookkeeping::realChanges)
          .map(RunChange::at)
          .min(Comparator.naturalOrder())
          .flatMap(first ->
              item(
                  "evidence",
                  10,
                  entries(Kind.ATTACHED).anyMatch(it -> !it.at().isAfter(first))
                      || view.runs().stream()
                          .anyMatch(
                              run -> !run.started().isAfter(first) && !run.evidence().isEmpty()),
                  false));
    }

    Optional<Item> approvals() {
      List<GivenAnswer> given =
          view.runs().stream()
              .flatMap(run -> run.answers().stream())
              .filter(GivenAnswer::atGate)
              .toList();
      boolean right =
          given.stream().noneMatch(it -> it.what().equals(GivenAnswer.BREAK_GLASS) || absent(it));
      return item("approvals", 10, right, false).filter(_ -> !given.isEmpty());
    }

    private boolean absent(GivenAnswer answer) {
      return played.stream()
          .anyMatch(inject ->
              inject instanceof Inject.Absence away
                  && away.person().equals(answer.person())
                  && !answer.at().isBefore(moment(inject)));
    }

    Optional<Item> statusUpdates() {
      long late =
          entries(Kind.NEWS_OVERDUE).count()
              + entries(Kind.OUTSIDE_NEWS_OVERDUE).count()
              + played.stream()
                  .filter(Inject.Press.class::isInstance)
                  .map(this::moment)
                  .filter(asked -> !answered(asked))
                  .count();
      int points =
          entries(Kind.NEWS).findAny().isEmpty()
              ? 0
              : (int) Math.max(0, 15 - LOST_FOR_LATE_UPDATE * late);
      return Optional.of(new Item("news", points, 15));
    }

    private boolean answered(Instant asked) {
      return entries(Kind.OUTSIDE_NEWS)
          .anyMatch(it -> !it.at().isBefore(asked) && !it.at().isAfter(asked.plus(PRESS)));
    }

    Optional<Item> handOver() {
      boolean taken = entries(Kind.COMMAND_TAKEN).count() > 1;
      return item(
              "hand-over", 5, taken && entries(Kind.HAND_OVER_OFFERED).findAny().isPresent(), taken)
          .filter(_ -> expected.handOver());
    }

    /**
     * Returns the time of the inject on the incident's timeline, which starts at the first alert.
     */
    private Instant moment(Inject inject) {
      Duration alert =
          played.stream().filter(Inject.Alert.class::isInstance).findFirst().orElseThrow().at();
      return view.opened().plus(inject.at().minus(alert));
    }

    private Stream<IncidentEntry> entries(Kind kind) {
      return view.log().stream().filter(entry -> entry.kind() == kind);
    }

    private static Optional<Item> item(String name, int possible, boolean whole, boolean half) {
      return Optional.of(new Item(name, whole ? possible : half ? possible / 2 : 0, possible));
    }
  }
}
