package dev.tasuki.diagnosis.aws;

import dev.tasuki.catalogue.aws.DiagnoseAws;
import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.diagnosis.aws.AwsFacts.HealthEvent;
import dev.tasuki.diagnosis.aws.AwsFacts.TrailChange;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.metrics.Trend;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names an event as a cause only if errors point at its resource. Other events are listed by time,
 * and not blamed.
 */
public final class AwsRules {
  private static final int LISTED = 3;
  private static final Duration LATE = Duration.ofMinutes(10);
  private static final Duration SOON = Duration.ofHours(4);

  /** Changes that cannot fail a request. */
  private static final Pattern HARMLESS =
      Pattern.compile(".*Tag.*|(Create|Copy|Delete)\\w*Snapshots?|AssumeRole.*|CreateGrant");

  /** The lowest rank is the strongest evidence. */
  private record Entry(AwsResource resource, Instant at, int rank, Text text, Text advice) {}

  private AwsRules() {}

  public static DiagnoseAws.Output judge(List<AwsResource> resources, AwsFacts facts, Instant now) {
    List<Entry> entries =
        Stream.of(
                facts.events().stream().map(AwsRules::entry),
                facts.series().stream().flatMap(one -> entry(one, now).stream()),
                facts.changes().stream().filter(AwsRules::mayHarm).map(AwsRules::entry))
            .flatMap(some -> some)
            .sorted(Comparator.comparing(Entry::at).reversed())
            .toList();
    List<Entry> causes = new ArrayList<>();
    for (Entry entry : entries.stream().sorted(Comparator.comparingInt(Entry::rank)).toList()) {
      if (!entry.resource().error().isEmpty()
          && causes.size() < LISTED
          && causes.stream().noneMatch(cause -> cause.resource().equals(entry.resource()))) {
        causes.add(entry);
      }
    }
    List<Text> parts = new ArrayList<>();
    for (Entry cause : causes) {
      AwsResource resource = cause.resource();
      String error = ShortText.of(resource.error(), 120);
      parts.add(Text.of("aws-side.cause", cause.text(), resource.usedBy(), error));
    }
    if (causes.isEmpty()) {
      List<String> names = resources.stream().map(AwsResource::id).toList();
      parts.add(Text.of("aws-side.no-cause", ShortList.inWords(names, LISTED)));
    }
    parts.addAll(facts.trailGaps().stream().limit(2).toList());
    parts.addAll(facts.healthGaps().stream().limit(2).toList());
    parts.addAll(facts.metricGaps().stream().limit(2).toList());
    List<Text> others =
        entries.stream().filter(one -> !causes.contains(one)).map(Entry::text).distinct().toList();
    if (!others.isEmpty()) {
      parts.add(Text.of("aws-side.others", Text.join("; ", ShortList.ofTexts(others, LISTED))));
    }
    if (facts.trailGaps().isEmpty() && entries.stream().allMatch(one -> one.rank() != 1)) {
      parts.add(Text.of("aws-side.no-change"));
    }
    if (facts.healthGaps().isEmpty() && facts.events().isEmpty()) {
      parts.add(Text.of("aws-side.no-event"));
    }
    return new DiagnoseAws.Output(
        causes.stream().map(cause -> cause.resource().id()).toList(),
        facts.trailGaps().isEmpty() && facts.healthGaps().isEmpty(),
        Text.join(" ", parts).rendered(),
        details(causes, entries, facts));
  }

  private static FindingDetails details(List<Entry> causes, List<Entry> entries, AwsFacts facts) {
    List<AwsResource> blamed = causes.stream().map(Entry::resource).toList();
    return FindingDetails.of(
        Text.EMPTY,
        causes.stream().map(cause -> cause(cause, entries)).toList(),
        facts.changes().stream()
            .filter(AwsRules::mayHarm)
            .sorted(Comparator.comparing(TrailChange::at).reversed())
            .map(it ->
                new FindingDetails.Change(
                    it.at(), ShortText.of(it.resource().id(), 255), it.by(), it.operation()))
            .distinct()
            .toList(),
        entries.stream()
            .filter(one -> !blamed.contains(one.resource()))
            .map(AwsRules::sentence)
            .toList(),
        Stream.of(
                facts.trailGaps(),
                facts.healthGaps(),
                facts.metricGaps(),
                List.of(Text.of("aws-side.no-network")))
            .flatMap(gaps -> gaps.stream().limit(2))
            .toList());
  }

  /** Its evidence is the error, and what else has happened to the resource. */
  private static FindingDetails.Cause cause(Entry cause, List<Entry> entries) {
    AwsResource resource = cause.resource();
    List<Text> evidence = new ArrayList<>();
    evidence.add(
        Text.of(
            "aws-side.error",
            resource.usedBy(),
            resource.id(),
            ShortText.of(resource.error(), 120)));
    entries.stream()
        .filter(one -> one.resource().equals(resource) && !one.equals(cause))
        .map(AwsRules::sentence)
        .forEach(evidence::add);
    return FindingDetails.Cause.of(resource.id(), sentence(cause), evidence, cause.advice());
  }

  private static Text sentence(Entry entry) {
    return Text.of("aws-side.sentence", entry.text());
  }

  private static boolean mayHarm(TrailChange change) {
    return !HARMLESS.matcher(change.operation()).matches();
  }

  private static Entry entry(TrailChange change) {
    String by = change.by().isEmpty() ? "?" : change.by();
    Text text =
        Text.of(
            "aws-side.change", by, change.operation(), change.resource().id(), time(change.at()));
    return new Entry(change.resource(), change.at(), 1, text, Text.of("aws-side.change.advice"));
  }

  private static Entry entry(HealthEvent event) {
    String since = time(event.since());
    Text text =
        event.named()
            ? Text.of("aws-side.event", event.code(), event.resource().id(), since)
            : Text.of("aws-side.issue", event.code(), since);
    int rank = event.named() ? 0 : 3;
    return new Entry(event.resource(), event.since(), rank, text, Text.of("aws-side.event.advice"));
  }

  /** A rise, or storage that will be used up within hours. CloudWatch is some minutes behind. */
  private static Optional<Entry> entry(AwsFacts.Measured measured, Instant now) {
    Series series = measured.series();
    if (series.end().plus(LATE).isBefore(now)) {
      return Optional.empty();
    }
    if (series.signal() == Signal.VOLUME_FREE) {
      return Trend.in(series, series.end())
          .filter(trend -> trend.perSecond() < 0 && trend.timeTo(0).compareTo(SOON) < 0)
          .map(trend -> entry(measured.resource(), trend));
    }
    return Rise.in(series, series.end())
        .filter(rise -> !rise.over())
        .map(rise -> entry(measured.resource(), rise));
  }

  private static Entry entry(AwsResource resource, Trend trend) {
    Series series = trend.series();
    String left = Situation.rounded(trend.timeTo(0));
    Text text = Text.of("aws-side.falls", series.part(), series.object(), series.shownLast(), left);
    return new Entry(resource, trend.since(), 2, text, Text.of("aws-side.falls.advice"));
  }

  private static Entry entry(AwsResource resource, Rise rise) {
    Series series = rise.series();
    String usual = series.shown(rise.usual());
    String level = series.shown(rise.level());
    Text text =
        Text.of("aws-side.rose", series.part(), series.object(), usual, level, time(rise.since()));
    return new Entry(resource, rise.since(), 2, text, Text.of("aws-side.rose.advice"));
  }

  private static String time(Instant at) {
    return at.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
