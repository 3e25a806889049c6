package dev.tasuki.starter.console.inbox;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.TemporaryMeasures;
import dev.tasuki.starter.schedule.Schedules;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Loads the {@link OpenProblems} for each user. A slow part is shown as it was last known, and does
 * not delay the page.
 */
@Singleton
@ConsoleOn
final class OpenProblemReads {
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final OpenFailures failures;
  private final Incidents incidents;
  private final Switching switching;
  private final Runs runs;
  private final TemporaryMeasures measures;
  private final RunViewers viewers;
  private final Schedules schedules;
  private final Cache<List<Object>, ReaderParts> readers =
      CacheBuilder.newBuilder().maximumSize(200).expireAfterAccess(Duration.ofDays(1)).build();

  private record ReaderParts(
      SharedRead<OpenFailures.Found> failures,
      SharedRead<List<IncidentView>> incidents,
      SharedRead<List<Pause>> pauses,
      SharedRead<List<TemporaryMeasure>> measures,
      SharedRead<List<ScheduleSummary>> schedules) {}

  OpenProblemReads(
      OpenFailures failures,
      Incidents incidents,
      Switching switching,
      Runs runs,
      TemporaryMeasures measures,
      RunViewers viewers,
      Schedules schedules,
      TasukiConfiguration configuration) {
    // A reader may have lost the right to see what was read.
    configuration.live().onChange(_ -> readers.invalidateAll());
    this.failures = failures;
    this.incidents = incidents;
    this.switching = switching;
    this.runs = runs;
    this.measures = measures;
    this.viewers = viewers;
    this.schedules = schedules;
  }

  OpenProblems of(Person person, PageWords words) {
    ReaderParts parts =
        readers
            .asMap()
            .computeIfAbsent(
                List.of(person, words.language()), _ -> parts(person, words.language()));
    var broken = parts.failures().lastKnown(PATIENCE);
    var led = parts.incidents().lastKnown(PATIENCE);
    var paused = parts.pauses().lastKnown(PATIENCE);
    var temporary = parts.measures().lastKnown(PATIENCE);
    var scheduled = parts.schedules().lastKnown(PATIENCE);
    return new OpenProblems(
        broken.join(), led.join(), paused.join(), temporary.join(), scheduled.join());
  }

  private ReaderParts parts(Person person, Locale language) {
    return new ReaderParts(
        shared(Duration.ofSeconds(5), meanwhile -> failures.of(person, language, meanwhile)),
        shared(
            Duration.ofSeconds(10),
            _ -> incidents.list(person, false).stream().filter(it -> it.phase().active()).toList()),
        shared(Duration.ofSeconds(10), _ -> viewers.switches(person, switching.shown()).paused()),
        shared(
            Duration.ofSeconds(30),
            _ ->
                viewers.measures(
                    person, measures.of(runs.withTemporaryMeasure(person), 1).measures())),
        shared(Duration.ofSeconds(15), _ -> schedules.needingAttention(person)));
  }

  private static <T> SharedRead<T> shared(Duration fresh, Function<Consumer<T>, T> read) {
    return new SharedRead<>(
        read, fresh, fresh.plusSeconds(30), System::nanoTime, Thread::startVirtualThread);
  }
}
