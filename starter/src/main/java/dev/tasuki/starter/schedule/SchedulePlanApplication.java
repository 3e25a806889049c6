package dev.tasuki.starter.schedule;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints what a starter with this configuration would do to Temporal's schedules: {@code
 * CONFIGURATION}.
 */
public final class SchedulePlanApplication {
  private static final int UNREACHABLE = 3;
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm xxx");

  private SchedulePlanApplication() {}

  /** Ends with 1 where a schedule is refused or a file is left out. */
  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    System.setProperty("logback.configurationFile", "dev/tasuki/protocol/doctor/logback.xml");
    TreeMap<String, String> environment = new TreeMap<>(System.getenv());
    // The command line has read the same file, and found it right.
    TasukiConfiguration configuration =
        ConfigurationReader.read(Path.of(arguments[0]), environment).configuration().orElseThrow();
    Locale language = TerminalLanguage.of(environment);
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(configuration, Duration.ofDays(1))) {
      System.exit(plan(configuration, runbooks, language, out::println) ? 0 : 1);
    } catch (RunbookException e) {
      out.println(words(e, language));
      System.exit(e.error() == RunbookError.TEMPORAL_UNREACHABLE ? UNREACHABLE : 1);
    }
  }

  private static boolean plan(
      TasukiConfiguration configuration, Runbooks runbooks, Locale language, Consumer<String> out) {
    Instant now = Instant.now();
    WantedSchedules written = new WantedSchedules(configuration, runbooks, Clock.systemUTC());
    SortedMap<String, WantedSchedule> wanted = written.all();
    WorkflowServiceStubs stubs = TemporalConnection.open(configuration, Secrets.ofThisProcess());
    List<TemporalSchedules.Adjustment> plan =
        new TemporalSchedules(stubs, configuration)
            .plan(
                wanted,
                runbooks.leftOut().isEmpty(),
                written::isLeftOut,
                () -> RecordedPauses.NONE,
                now)
            .adjustments();
    for (TemporalSchedules.Adjustment one : plan) {
      out.accept(
          Text.of(
                  "schedules.plan." + one.operation().name().toLowerCase(Locale.ROOT),
                  name(one.id()),
                  String.join(", ", one.keys()))
              .in(language));
      Optional.ofNullable(wanted.get(one.id()))
          .ifPresent(schedule ->
              out.accept(
                  "    "
                      + Text.of(
                              schedule.when().paused()
                                  ? "schedules.plan.paused"
                                  : "schedules.plan.times",
                              schedule.start(),
                              schedule.when().cron(),
                              schedule.when().zone(),
                              next(schedule.times(), now))
                          .in(language)));
    }
    List<String> wrong =
        Stream.concat(
                wanted.values().stream()
                    .flatMap(one ->
                        one.refusal().stream()
                            .map(why ->
                                Text.of(
                                        "schedules.plan.refused",
                                        name(one.id()),
                                        words(why, language))
                                    .in(language))),
                runbooks.leftOut().stream().map(file -> "! " + TerminalText.line(file.line())))
            .toList();
    wrong.forEach(out);
    out.accept(
        Text.of(
                "schedules.plan.end",
                plan.stream()
                    .filter(one -> one.operation() != TemporalSchedules.Operation.KEEP)
                    .count())
            .in(language));
    return wrong.isEmpty();
  }

  private static String name(String id) {
    return TerminalText.line(id.substring(WantedSchedule.PREFIX.length()));
  }

  private static String next(ScheduleTimes times, Instant now) {
    return Stream.iterate(times.next(now), at -> at.flatMap(times::next))
        .limit(3)
        .flatMap(Optional::stream)
        .map(at -> TIME.format(at.atZone(times.zone())))
        .collect(Collectors.joining(", "));
  }

  private static String words(RunbookException e, Locale language) {
    return e.error().id() + ": " + ErrorText.of(e, language);
  }
}
