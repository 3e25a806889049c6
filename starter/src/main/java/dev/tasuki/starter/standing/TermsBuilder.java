package dev.tasuki.starter.standing;

import com.google.common.collect.Maps;
import dev.tasuki.configuration.policy.StandingRule;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.standing.BoundedChange;
import dev.tasuki.runs.standing.Loss;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the terms of a standing approval from a request, and from the values that it starts from.
 */
record TermsBuilder(
    StandingJudge judge, GatedSteps steps, StandingRequest request, Defaults defaults) {
  private static final int MOST_USES = 100;

  /** What holds where the request is silent. */
  record Defaults(
      Optional<String> integration,
      Optional<ValueBound> alerts,
      Map<String, ValueBound> parameters,
      Map<String, ValueBound> inputs,
      List<String> losses,
      int mostObjects,
      int usesPerDay) {
    static final Defaults NONE = of(Optional.empty(), Map.of());

    static Defaults of(Optional<AlertOrigin> alert, Map<String, Object> values) {
      return new Defaults(
          alert.map(AlertOrigin::integration),
          alert.map(it -> ValueBound.exactly(Optional.of(it.name()))),
          Maps.transformValues(values, it -> ValueBound.exactly(Optional.of(it))),
          Map.of(),
          List.of(),
          5,
          3);
    }

    static Defaults of(StandingTerms earlier) {
      Optional<String> integration =
          Optional.of(earlier.startedBy())
              .filter(it -> it.startsWith(StandingTerms.BY_ALERT))
              .map(it -> it.substring(StandingTerms.BY_ALERT.length()));
      return new Defaults(
          integration,
          integration.map(_ -> earlier.alerts()),
          earlier.parameters(),
          earlier.inputs(),
          earlier.losses(),
          earlier.mostObjects(),
          earlier.usesPerDay());
    }
  }

  StandingTerms build(Instant now) {
    RunbookDefinition runbook = steps.runbook().definition();
    StandingRule rule = judge.rule(runbook.id(), steps.target().name());
    List<StandingTerms.GateKind> gates = steps.kindsUpTo(rule.risk());
    if (gates.isEmpty()) {
      throw wrong(Text.of("standing.no-gate", runbook.id(), rule.risk().word()));
    }
    WorkerSurvey.checkBindable(steps);
    Optional<String> integration = request.integration().or(defaults::integration);
    ValueBound alerts = alerts(integration.isPresent());
    SortedMap<String, ValueBound> parameters =
        parameters(integration.isPresent() ? List.of() : scheduledValues());
    Instant until =
        request.until().orElse(now.plus(rule.longest())).truncatedTo(ChronoUnit.SECONDS);
    if (!until.isAfter(now)) {
      throw wrong(Text.of("standing.until-past", until));
    }
    return new StandingTerms(
        runbook.id(),
        steps.runbook().digest(),
        steps.target().name(),
        integration
            .map(name -> StandingTerms.BY_ALERT + name)
            .orElse(StandingTerms.BY_SCHEDULE + runbook.id()),
        alerts,
        parameters,
        inputs(parameters),
        bindings(),
        rule.risk(),
        gates,
        losses(),
        within(
            request.mostObjects().orElse(defaults.mostObjects),
            BoundedChange.MOST_OBJECTS,
            "standing.objects-invalid"),
        within(
            request.usesPerDay().orElse(defaults.usesPerDay), MOST_USES, "standing.uses-invalid"),
        until,
        Optional.empty());
  }

  private ValueBound alerts(boolean byAlert) {
    Optional<ValueBound> named = request.alerts().map(ValueBound::parse).or(defaults::alerts);
    if (byAlert != named.isPresent()) {
      throw wrong(Text.of("standing.alert-incomplete"));
    }
    if (byAlert && steps.executing().allMatch(it -> it.schedule().isPresent())) {
      throw wrong(Text.of("standing.no-trigger", steps.runbook().definition().id()));
    }
    return named.orElse(ValueBound.exactly(Optional.empty()));
  }

  private List<SortedMap<String, Object>> scheduledValues() {
    List<SortedMap<String, Object>> values = steps.scheduledValues();
    if (values.isEmpty()) {
      throw wrong(
          Text.of(
              "standing.no-schedule", steps.runbook().definition().id(), steps.target().name()));
    }
    return values;
  }

  private SortedMap<String, ValueBound> parameters(List<SortedMap<String, Object>> scheduled) {
    List<Parameter> declared = steps.runbook().definition().parameters();
    checkKnown(
        request.parameters().keySet(),
        declared.stream().map(Parameter::name),
        "standing.unknown-parameter");
    SortedMap<String, ValueBound> bounds = new TreeMap<>();
    for (Parameter parameter : declared) {
      bounds.put(
          parameter.name(),
          Optional.ofNullable(request.parameters().get(parameter.name()))
              .map(typed -> checked(parameter, ValueBound.parse(typed)))
              .or(() -> Optional.ofNullable(defaults.parameters.get(parameter.name())))
              .orElseGet(() -> usual(parameter, scheduled)));
    }
    return bounds;
  }

  private static ValueBound usual(Parameter parameter, List<SortedMap<String, Object>> scheduled) {
    if (scheduled.isEmpty() && parameter.required()) {
      throw wrong(Text.of("standing.unbounded", parameter.name()));
    }
    List<SortedMap<String, Object>> starts =
        scheduled.isEmpty()
            ? List.of(ParameterValues.check(List.of(parameter), Map.of()).valid())
            : scheduled;
    return new ValueBound.OneOf(
        starts.stream()
            .flatMap(it -> Stream.ofNullable(it.get(parameter.name())))
            .map(ValueBound::written)
            .distinct()
            .toList());
  }

  /** Writes listed values as a start has them, so that {@code 60m} also allows {@code 1h}. */
  private static ValueBound checked(Parameter parameter, ValueBound bound) {
    return switch (bound) {
      case ValueBound.Anything _ -> bound;
      case ValueBound.Between range -> {
        if (!Stream.of(range.least(), range.most())
            .flatMap(end -> values(parameter, end.toString()))
            .allMatch(Number.class::isInstance)) {
          throw wrong(Text.of("standing.no-number", parameter.name()));
        }
        yield bound;
      }
      case ValueBound.OneOf listed ->
          new ValueBound.OneOf(
              listed.values().stream()
                  .flatMap(it -> values(parameter, it))
                  .map(ValueBound::written)
                  .toList());
    };
  }

  private static Stream<Object> values(Parameter parameter, String typed) {
    return ParameterValues.check(List.of(parameter), Map.of(parameter.name(), typed))
        .valid()
        .values()
        .stream()
        .flatMap(value -> value instanceof List<?> items ? items.stream() : Stream.of(value));
  }

  /**
   * A parameter's bound also holds for an input of its name that says what is changed, however that
   * is computed.
   */
  private SortedMap<String, ValueBound> inputs(SortedMap<String, ValueBound> parameters) {
    List<PlacedStep> gated = steps.gated();
    checkKnown(
        request.inputs().keySet(),
        gated.stream()
            .flatMap(it -> GatedSteps.action(it).with().keySet().stream())
            .filter(name -> !SharedCall.CODE.contains(name)),
        "standing.unknown-input");
    SortedMap<String, ValueBound> bounds = new TreeMap<>(parameters);
    bounds
        .keySet()
        .retainAll(
            gated.stream()
                .flatMap(it ->
                    steps.facts(it).targetFields().stream()
                        .filter(name -> GatedSteps.action(it).with().containsKey(name)))
                .toList());
    bounds.values().removeIf(ValueBound.exactly(Optional.empty())::equals);
    defaults.inputs.forEach((name, bound) -> {
      if (!bounds.containsKey(name) || !bound.equals(defaults.parameters.get(name))) {
        bounds.put(name, bound);
      }
    });
    request.inputs().forEach((name, typed) -> bounds.put(name, ValueBound.parse(typed)));
    return bounds;
  }

  private SortedMap<String, String> bindings() {
    SortedMap<String, String> digests = new TreeMap<>();
    for (String name : steps.bindings()) {
      digests.put(
          name,
          Json.digestOfText(
              judge
                  .settings()
                  .binding(name)
                  .orElseThrow(() -> wrong(Text.of("standing.unbindable", name)))));
    }
    return digests;
  }

  private List<String> losses() {
    if (request.losses().equals(StandingRequest.NO_LOSS)) {
      return List.of();
    }
    checkKnown(request.losses(), Stream.of(Loss.values()).map(Loss::word), "standing.unknown-loss");
    return request.losses().isEmpty() ? defaults.losses : request.losses();
  }

  static void checkKnown(Collection<String> given, Stream<String> names, String key) {
    List<String> known = names.distinct().sorted().toList();
    for (String name : given) {
      if (!known.contains(name)) {
        throw wrong(
            Text.of(key, Bounded.line(name, 60), known.isEmpty() ? "–" : String.join(", ", known)));
      }
    }
  }

  private static int within(int count, int most, String key) {
    if (count < 1 || count > most) {
      throw wrong(Text.of(key, count, most));
    }
    return count;
  }

  static RunbookException wrong(Text why) {
    return new RunbookException(RunbookError.PARAMETER_INVALID, why);
  }
}
