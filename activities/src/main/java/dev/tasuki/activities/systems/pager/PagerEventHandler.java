package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.pager.PagerDutyEvents.Event;
import dev.tasuki.catalogue.systems.PagerEvent.Input;
import dev.tasuki.catalogue.systems.PagerEvent.Output;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one event to a PagerDuty service. */
public record PagerEventHandler(Systems systems) implements PreparingHandler<Input, Output> {
  private static final Logger LOG = LoggerFactory.getLogger(PagerEventHandler.class);
  private static final String FIRST_SENT = "firstSent";

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    String service = "services." + input.service();
    SystemClient client =
        systems.client(
            systems
                .configured()
                .having("", service, attempt.call().target(), SystemKind.PAGERDUTY));
    Map<String, String> facts = Map.of("system", client.identity());
    List<Text> effects = List.of(Text.of("pager.effect", input.op(), input.service()));
    String routingKey = client.secret(service);
    Event event = new Event(input.op(), input.key(), payload(input, attempt.call()));
    if (input.op().equals("trigger")) {
      Optional<String> over = resolvedMeanwhile(client, input, attempt);
      if (over.isPresent()) {
        return Prepared.nothing(facts, effects, new Output(true, over.get()), true);
      }
    }
    return Prepared.change(
        facts,
        effects,
        () -> {
          attempt.progress(
              Map.of(
                  FIRST_SENT,
                  attempt
                      .lastProgress()
                      .getOrDefault(
                          FIRST_SENT, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())));
          PagerDutyEvents.sendToService(client, routingKey, event, attempt);
          return new Output(true, "");
        });
  }

  private static Map<String, Object> payload(Input input, ActionCall call) {
    String summary = OutsideText.title(input.summary(), PagerDutyEvents.LONGEST_SUMMARY);
    // PagerDuty refuses an empty one, and a page must not fail for an alert without text.
    return Map.of(
        "summary",
        summary.isEmpty() ? call.run().workflowId() : summary,
        "severity",
        input.severity(),
        "source",
        call.target().isPlace() ? call.target().name() : "tasuki",
        "custom_details",
        Map.of("run", call.run().workflowId()));
  }

  /** The incident of a lost attempt, if it is over already: its key would now open another. */
  private static Optional<String> resolvedMeanwhile(
      SystemClient client, Input input, Attempt attempt) {
    if (!(attempt.lastProgress().get(FIRST_SENT) instanceof String sent)
        || !client.system().has(PagerDutyIncidents.API_KEY)) {
      return Optional.empty();
    }
    try {
      return new PagerDutyIncidents(client)
          .newest(input.key())
          .filter(incident -> incident.text("/status").equals("resolved"))
          .filter(incident -> !incident.instant("/created_at").isBefore(Instant.parse(sent)))
          .map(incident -> incident.id("/id"));
    } catch (SystemFailure | RunbookException e) {
      LOG.warn("paging again without checking the incident: {}", e.getMessage());
      return Optional.empty();
    }
  }
}
