package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.alert.Silence.Input;
import dev.tasuki.catalogue.alert.Silence.Output;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes the one silence of a run and key, or makes it last longer. */
public record SilenceHandler(MonitoringApis apis) implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    AlertmanagerApi api = apis.alertmanager(input.system(), attempt);
    Optional<SystemAnswer> there =
        api.lastingSilences(attempt.call(), input.key()).stream().findFirst();
    Map<String, String> matchers =
        input.matchers().isEmpty() ? usualMatchers(api, there, attempt) : input.matchers();
    Map<String, Object> facts =
        Map.of("system", api.client().identity(), "matchers", MetricLabels.bounded(matchers));
    if (matchers.isEmpty()) {
      return Prepared.nothing(
          facts, List.of(Text.of("silence.nothing")), new Output(false, "", Instant.EPOCH), false);
    }
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant until = now.plus(input.expires());
    List<Text> effects =
        List.of(
            Text.of(
                "silence.effect",
                OutsideText.line(String.join(", ", MetricLabels.matchers(matchers)), 500),
                api.client().name()));
    if (there.isPresent()
        && matchersOf(there.get()).equals(matchers)
        && !there.get().instant("/endsAt").isBefore(until)) {
      boolean ours = StepMarks.hasToken(there.get().text("/comment"), attempt.call());
      return Prepared.nothing(facts, effects, output(there.get(), ours), ours);
    }
    Map<String, Object> silence = new TreeMap<>();
    there.ifPresent(old -> silence.put("id", old.id("/id")));
    // Alertmanager moves a start in the past to its own present.
    silence.put(
        "startsAt", there.map(old -> old.instant("/startsAt")).orElse(now.minus(StepMarks.CLOCKS)));
    silence.put("endsAt", until);
    silence.put("createdBy", "tasuki");
    silence.put("comment", AlertmanagerApi.comment(attempt.call(), input.key()));
    silence.put("matchers", matchers.entrySet().stream().map(SilenceHandler::matcher).toList());
    return Prepared.change(
        facts,
        effects,
        () ->
            new Output(
                true,
                api.request("POST", "/silences").json(silence).change(attempt).id("/silenceID"),
                until));
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    return apis.alertmanager(input.system(), lost).silences(lost.call(), input.key()).stream()
        .filter(silence -> StepMarks.hasToken(silence.text("/comment"), lost.call()))
        .max(Comparator.comparing(silence -> silence.instant("/endsAt")))
        .map(silence -> StepMarks.found(output(silence, true)))
        .orElse(new ProbeAnswer.DidNotHappen(Text.of("silence.absent")));
  }

  /** Empty if Alertmanager does not list the run's alert: the run does not know its labels. */
  private static Map<String, String> usualMatchers(
      AlertmanagerApi api, Optional<SystemAnswer> there, Attempt attempt) {
    Optional<AlertOrigin> origin = attempt.proven().alert();
    if (origin.isPresent()) {
      return api.alert(origin.get())
          .<Map<String, String>>map(alert -> alert.texts("/labels"))
          .or(() -> there.map(SilenceHandler::matchersOf))
          .orElse(Map.of());
    }
    if (!attempt.call().target().isPlace()) {
      throw AlertmanagerApi.needsMatchers();
    }
    return Map.of("cluster", attempt.call().target().name());
  }

  private static Map<String, Object> matcher(Map.Entry<String, String> label) {
    return Map.of("name", label.getKey(), "value", label.getValue(), "isRegex", false);
  }

  private static Map<String, String> matchersOf(SystemAnswer silence) {
    Map<String, String> labels = new TreeMap<>();
    silence.list("/matchers").forEach(each -> labels.put(each.text("/name"), each.text("/value")));
    return labels;
  }

  private static Output output(SystemAnswer silence, boolean changed) {
    return new Output(changed, silence.id("/id"), silence.instant("/endsAt"));
  }
}
