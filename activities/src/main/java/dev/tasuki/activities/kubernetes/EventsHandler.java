package dev.tasuki.activities.kubernetes;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.Events.Input;
import dev.tasuki.catalogue.kubernetes.Events.Output;
import dev.tasuki.catalogue.kubernetes.Events.Report;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventList;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads events. */
public record EventsHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final int READ = 10_000;
  private static final int WORD = 128;

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    Listable<EventList> events =
        input.namespace().isEmpty()
            ? client.v1().events().inAnyNamespace()
            : client.v1().events().inNamespace(input.namespace());
    Instant earliest = clock.instant().minus(input.since());
    List<Report> reports =
        merged(
                Listing.all(events, fields(input), "", READ).stream()
                    .map(EventsHandler::report)
                    .filter(report -> !report.lastSeen().isBefore(earliest)))
            .stream()
            .sorted(Comparator.comparing(Report::lastSeen).reversed())
            .toList();
    return new Output(AnswerLimits.some(reports), reports.size());
  }

  private static String fields(Input input) {
    return Stream.of(
            input.kind().isEmpty() ? "" : "involvedObject.kind=" + input.kind(),
            input.name().isEmpty() ? "" : "involvedObject.name=" + input.name(),
            input.warnings() ? "type=Warning" : "")
        .filter(field -> !field.isEmpty())
        .collect(Collectors.joining(","));
  }

  private static Report report(Event event) {
    ObjectReference about = event.getInvolvedObject();
    String namespace = FlatFields.text(about.getNamespace(), FlatFields.NAME);
    return new Report(
        "%s %s%s"
            .formatted(
                FlatFields.text(about.getKind(), WORD),
                namespace.isEmpty() ? "" : namespace + "/",
                FlatFields.text(about.getName(), FlatFields.NAME)),
        FlatFields.text(event.getType(), 32),
        FlatFields.text(event.getReason(), WORD),
        FlatFields.message(event.getMessage()),
        Math.max(1, seen(event)),
        lastSeen(event),
        Report.webhookIn(Objects.requireNonNullElse(event.getMessage(), "")));
  }

  private static long seen(Event event) {
    return event.getSeries() == null
        ? FlatFields.number(event.getCount())
        : FlatFields.number(event.getSeries().getCount());
  }

  /** Reporters fill in one of four times. */
  private static Instant lastSeen(Event event) {
    Instant series =
        event.getSeries() == null || event.getSeries().getLastObservedTime() == null
            ? Instant.EPOCH
            : FlatFields.moment(event.getSeries().getLastObservedTime().getTime());
    return Stream.of(
            series,
            FlatFields.moment(event.getLastTimestamp()),
            event.getEventTime() == null
                ? Instant.EPOCH
                : FlatFields.moment(event.getEventTime().getTime()))
        .max(Comparator.naturalOrder())
        .filter(Instant.EPOCH::isBefore)
        .orElseGet(() -> FlatFields.moment(event.getMetadata().getCreationTimestamp()));
  }

  /** Merges identical reports about one object that come from different reporters or times. */
  private static List<Report> merged(Stream<Report> reports) {
    SortedMap<String, Report> merged = new TreeMap<>();
    reports.forEach(report ->
        merged.merge(
            Json.write(List.of(report.about(), report.type(), report.reason(), report.message())),
            report,
            EventsHandler::both));
    return new ArrayList<>(merged.values());
  }

  private static Report both(Report one, Report other) {
    Report later = one.lastSeen().isAfter(other.lastSeen()) ? one : other;
    return new Report(
        one.about(),
        one.type(),
        one.reason(),
        one.message(),
        one.count() + other.count(),
        later.lastSeen(),
        later.webhook());
  }
}
