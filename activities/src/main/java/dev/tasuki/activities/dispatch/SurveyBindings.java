package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.protocol.standing.BindingSurvey;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.FleetFiles;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Finds what a standing approval binds, with the code that finds it for a gate. */
public record SurveyBindings(HandlerList handlers, Verifier verifier, InstantSource clock)
    implements EngineActivity<BindingSurvey.Call, BindingSurvey.Found> {
  private static final Duration VALID = Duration.ofMinutes(5);
  private static final int AT_ONCE = 50;

  @Override
  public String name() {
    return BindingSurvey.ACTIVITY;
  }

  @Override
  public Class<BindingSurvey.Call> input() {
    return BindingSurvey.Call.class;
  }

  @Override
  public BindingSurvey.Found run(BindingSurvey.Call call) {
    BindingSurvey survey = verifier.verify(call.request());
    if (Duration.between(survey.at(), clock.instant()).abs().compareTo(VALID) > 0) {
      throw new RunbookException(
          RunbookError.SIGNATURE_REFUSED, Text.of("standing.request-late", survey.at()));
    }
    return EngineAttempts.within(
        survey.runbook(),
        survey.target(),
        name(),
        survey.at(),
        attempt ->
            new BindingSurvey.Found(
                FleetFiles.packed(
                    survey.steps().stream()
                        .flatMap(step ->
                            handlers.find(step.action()).stream()
                                .flatMap(handler -> parts(handler, step, survey, attempt)))
                        .distinct()
                        .toList())));
  }

  private <I extends Record> Stream<BoundPart> parts(
      ActionHandler<I, ?> handler, BindingSurvey.Step step, BindingSurvey survey, Attempt attempt) {
    List<BoundPart> places =
        handlers.destinations().of(handler.contract(), step.input(), survey.target());
    if (!(handler instanceof DetachedHandler<I, ?> detached)) {
      return places.stream();
    }
    Stream<BoundPart> files =
        inputs(step, survey, attempt).stream()
            .gather(
                Gatherers.mapConcurrent(
                    AT_ONCE,
                    input ->
                        detached.calledFiles(
                            () -> Inputs.decode(handler.contract(), input), attempt)))
            .flatMap(List::stream);
    return Stream.concat(places.stream(), files);
  }

  private List<SortedMap<String, Object>> inputs(
      BindingSurvey.Step step, BindingSurvey survey, Attempt attempt) {
    if (!step.onEachHost()) {
      return List.of(step.input());
    }
    ListHosts.Input all = new ListHosts.Input(String.valueOf(step.input().get("runner")), Map.of());
    return handlers.of(ListHosts.CONTRACT).act(all, attempt).output().hosts().stream()
        .filter(host -> survey.hosts().allows(Optional.of(host)))
        .map(host -> {
          SortedMap<String, Object> input = new TreeMap<>(step.input());
          input.put("host", host);
          return input;
        })
        .toList();
  }
}
