package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.SeriesExcerpt;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.metrics.Trend;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A queue whose backlog grows steadily, and beyond its earlier peaks.
 *
 * @param broker the workload that exports its series
 * @param consumers how many it has had, if the broker says so
 */
public record GrowingQueue(
    Workload broker, Trend trend, Optional<Series> consumers, QueueClients clients) {
  private static final int FEWEST_MESSAGES = 100;
  private static final int FEWEST_WITHOUT_CONSUMER = 10;

  /** Consumers may fall behind a burst for this long. */
  private static final Duration BURST = Duration.ofMinutes(3);

  private static final Pattern MEANT_TO_WAIT =
      Pattern.compile(
          "(?i)(?<![a-z])(dlq|dlx|dlt|dead|deadletters?|delay(ed)?|retry|scheduled|parking)(?![a-z])");

  /** The one that has grown most comes first. */
  static List<GrowingQueue> of(SnapshotMetrics measured, Workload broker) {
    List<GrowingQueue> found = new ArrayList<>();

    List<Series> backlogs = measured.all(broker, Signal.BACKLOG);
    for (Series backlog : backlogs) {
      Optional<Series> consumers =
          measured.all(broker, Signal.CONSUMERS).stream()
              .filter(one -> countsConsumersOf(one, backlog))
              .findFirst();
      boolean totalOfTheOthers = backlog.part().isEmpty() && backlogs.size() > 1;
      Optional<Trend> trend = Trend.in(backlog, measured.situation().now());
      if (trend.isPresent() && !totalOfTheOthers && grows(trend.get(), isAbandoned(consumers))) {
        QueueClients clients = QueueClients.of(measured.situation(), broker, backlog);
        found.add(new GrowingQueue(broker, trend.get(), consumers, clients));
      }
    }
    found.sort(Comparator.comparingDouble(one -> one.trend.from() - one.trend.series().last()));
    return found;
  }

  /** Kafka counts the members of a group for all its topics. */
  private static boolean countsConsumersOf(Series consumers, Series backlog) {
    return consumers.labels().equals(backlog.labels())
        && !consumers.end().isBefore(backlog.end())
        && (consumers.part().equals(backlog.part())
            || (consumers.part().isEmpty() && !consumers.labels().isEmpty()));
  }

  private static boolean isAbandoned(Optional<Series> consumers) {
    return consumers.filter(count -> count.last() == 0).isPresent();
  }

  private static boolean grows(Trend trend, boolean abandoned) {
    Series backlog = trend.series();
    double growth = backlog.last() - trend.from();
    if (backlog.last()
        < Collections.max(backlog.between(trend.since(), backlog.end())) - growth / 20) {
      return false;
    }
    double earlierPeak = Collections.max(backlog.between(Instant.EPOCH, trend.since()));
    return backlog.last() >= 1.5 * earlierPeak
        && (abandoned
            ? growth >= FEWEST_WITHOUT_CONSUMER
            : growth >= FEWEST_MESSAGES && !trend.since().plus(BURST).isAfter(backlog.end()));
  }

  public Optional<Workload> consumer() {
    return clients.consumer(isAbandoned(consumers) || consumers.isEmpty());
  }

  /** Not if nobody is meant to read it, or if it is somebody else's queue on a shared broker. */
  boolean harms(Situation situation) {
    boolean neverRead =
        consumers.filter(count -> Collections.max(count.values()) == 0).isPresent()
            && consumer()
                .filter(one -> clients.ofGroup().contains(one) || clients.ofQueue().contains(one))
                .isEmpty();
    boolean concernsTheSubject =
        situation.depth(broker) == 0
            || Stream.concat(consumer().stream(), clients.ofQueue().stream())
                .anyMatch(one -> situation.depth(one) >= 0);
    return concernsTheSubject && !neverRead && !MEANT_TO_WAIT.matcher(trend.series().part()).find();
  }

  MeasuredHarm harm() {
    return new MeasuredHarm(trend.text(), SeriesExcerpt.of(trend));
  }

  private static Text nowAndAtMost(Series consumers) {
    String most = consumers.shown(Collections.max(consumers.values()));
    return Text.of("diagnosis.queue-consumers", consumers.shownLast(), most);
  }

  /** For a consumer in which objects and logs show no fault. */
  public Suspect suspect(SnapshotMetrics measured) {
    Text queue = trend.series().queue();
    Text count = consumers.map(GrowingQueue::nowAndAtMost).orElse(Text.EMPTY);
    Optional<Workload> found = consumer();
    if (found.isEmpty()) {
      return new Suspect(
              CauseKind.SLOW,
              broker.resource(),
              isAbandoned(consumers)
                  ? Text.of("diagnosis.queue-abandoned", queue)
                  : Text.of("diagnosis.queue-grows", queue))
          .in(broker)
          .reason("backlog")
          .vague()
          .because(trend)
          .because(count)
          .because(
              clients.candidates().isEmpty()
                  ? Text.EMPTY
                  : Text.of("diagnosis.queue-candidates", Phrases.some(clients.candidates())))
          .advise(Text.of("diagnosis.queue-find-consumer"));
    }
    Workload consumer = found.get();
    boolean stopped = isAbandoned(consumers) || consumer.available() == 0;
    Suspect suspect =
        new Suspect(
                consumer.desired() == 0 ? CauseKind.SCALED_TO_ZERO : CauseKind.SLOW,
                consumer.resource(),
                stopped
                    ? Text.of("diagnosis.queue-not-consumed", consumer, queue)
                    : Text.of("diagnosis.queue-behind", consumer, queue))
            .in(consumer)
            .reason("backlog")
            .because(trend)
            .because(count)
            .because(Phrases.available(consumer))
            .because(Text.of("diagnosis.queue-inferred", consumer));
    if (consumer.desired() == 0) {
      return suspect.fix(ProposedFix.scale(consumer, 1, /* recorded= */ false));
    }
    suspect.advise(
        stopped
            ? Text.of("diagnosis.queue-not-consumed-advice", consumer)
            : Text.of("diagnosis.queue-behind-advice", consumer));
    // A trend gives its beginning only to within a third of its length.
    Duration blur = Duration.between(trend.since(), trend.series().end()).dividedBy(3);
    measured
        .releaseBefore(consumer, trend.since().plus(blur), blur.multipliedBy(2).plusMinutes(1))
        .ifPresent(
            release -> suspect.blame(measured.situation(), consumer, release, TemplateFields.SPEC));
    return suspect;
  }
}
