package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.alert.Unsilence.Input;
import dev.tasuki.catalogue.alert.Unsilence.Output;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Expires the silences of a run and key: replicas that were apart may each have made one. */
public record UnsilenceHandler(MonitoringApis apis) implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    AlertmanagerApi api = apis.alertmanager(input.system(), attempt);
    List<SystemAnswer> silences = api.lastingSilences(attempt.call(), input.key());
    Map<String, String> facts = Map.of("system", api.client().identity());
    List<Text> effects = List.of(Text.of("silence.lift", api.client().name()));
    if (silences.isEmpty()) {
      return Prepared.nothing(
          facts, effects, new Output(attempt.sentBefore()), attempt.sentBefore());
    }
    return Prepared.change(
        facts,
        effects,
        () -> {
          attempt.sending();
          silences.forEach(
              silence -> api.request("DELETE", "/silence/{}", silence.id("/id")).change(attempt));
          return new Output(true);
        });
  }
}
