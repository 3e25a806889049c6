package dev.tasuki.sandbox.slack;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.status.StatusService;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Records the orders about freezes, breakers, locks and schedules, and has one of each to list. */
final class RecordingStatus implements StatusService {
  private static final Text ASKS =
      Text.of(
          "standing.next.uncovered",
          "sa-1",
          Text.of("standing.outside.edited"),
          Text.of("standing.next.renew", "sa-1"));
  private static final Instant AT = Instant.parse("2027-01-08T09:00:00Z");

  final List<Record> orders = new CopyOnWriteArrayList<>();

  @Override
  public SwitchesAnswer switches(Person person) {
    return new SwitchesAnswer(
        false,
        List.of(),
        List.of(
            new FreezeView(
                "sale",
                "until " + AT,
                true,
                Optional.of(AT),
                List.of("prod-a"),
                List.of(),
                "Year-end <!channel>",
                Optional.of("bob"))));
  }

  @Override
  public List<Breaker> breakers(Person person) {
    return List.of(
        new Breaker(
            "prod-a",
            "node-replace",
            Breaker.Kind.LOOP,
            AT,
            Optional.empty(),
            3,
            List.of(),
            "NodeDown",
            "",
            1,
            AT,
            Duration.ofHours(1)));
  }

  @Override
  public List<ScheduleSummary> schedules(Person person) {
    return List.of(
        new ScheduleSummary(
            "nightly:prod-a",
            "node-replace",
            "prod-a",
            "diagnose",
            "0 3 * * *",
            "Asia/Tokyo",
            ScheduleSummary.State.ACTIVE,
            Text.EMPTY,
            Optional.of(AT),
            0,
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            0,
            Optional.of(new ScheduleSummary.Outlook(true, ASKS))));
  }

  @Override
  public Optional<ReadinessReport> readiness(Person person) {
    return Optional.of(
        new ReadinessReport(
            AT,
            4,
            4,
            2,
            1,
            List.of(
                new ReadinessReport.Obstacle(
                    "node-replace", "prod-a", "nodes may not be patched", Optional.empty()))));
  }

  @Override
  public Stream<AlertEntry> alerts(Person person) {
    return IntStream.range(0, 30)
        .mapToObj(number ->
            new AlertEntry(
                new AlertEntry.Case(
                    "main", "DiskFull" + number, "critical", "unmatched", "", "", ""),
                2,
                AT,
                AT,
                Text.EMPTY));
  }

  @Override
  public Answer freeze(Person person, FreezeRequest request) {
    return noted(person, request);
  }

  @Override
  public Answer close(Person person, CloseRequest request) {
    return noted(person, request);
  }

  @Override
  public Answer take(Person person, TakeRequest request) {
    return noted(person, request);
  }

  @Override
  public Answer pause(Person person, ScheduleRequest request) {
    return noted(person, request);
  }

  private Answer noted(Person person, Record order) {
    if (!person.groups().contains("@sre-oncall")) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, person.name() + " may not execute");
    }
    orders.add(order);
    return new Answer(true, Text.literal("Noted " + orders.size()));
  }
}
