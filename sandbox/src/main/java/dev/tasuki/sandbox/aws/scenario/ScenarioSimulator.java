package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.tasuki.sandbox.aws.scenario.FaultRule.AwsFault;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Takes a call through faults, client tokens and answers of the scenarios that were added. */
public final class ScenarioSimulator {
  private final List<FaultRule> faults = new ArrayList<>();
  private final RuleCounts counts = new RuleCounts();
  private final ClientTokens tokens = new ClientTokens();
  private final EarlierReads reads = new EarlierReads();
  private final SimulatedResources resources;
  private final AnswerSimulator answers;

  public ScenarioSimulator(InstantSource clock) {
    this.resources = new SimulatedResources(clock);
    this.answers = new AnswerSimulator(resources);
  }

  /**
   * What came of a call.
   *
   * @param answer empty if the connection is to be cut
   * @param changed whether it had an effect
   */
  public record PlayedCall(Optional<Response> answer, boolean changed) {
    private static PlayedCall unchanged(Response answer) {
      return new PlayedCall(Optional.of(answer), false);
    }

    private PlayedCall ifOk(UnaryOperator<Response> change) {
      return new PlayedCall(answer.map(given -> given.ok() ? change.apply(given) : given), changed);
    }
  }

  /**
   * Adds a scenario before the others, and makes the calls of its {@code setup}.
   *
   * @param account of calls that name none, and so the region
   * @param behind answers what no scenario does
   */
  public void add(
      AwsScenario scenario, String account, String region, Function<WireCall, Response> behind) {
    scenario.resources.forEach((name, value) -> {
      resources.remove(name);
      resources.put(name, new ScenarioTemplates(account, region, resources).fill(value), List.of());
    });
    answers.addFirst(scenario.answers);
    faults.addAll(0, scenario.faults);
    for (AwsScenario.SetupCall step : scenario.setup) {
      String inAccount = step.account().orElse(account);
      String inRegion = step.region().orElse(region);
      ScenarioTemplates templates = new ScenarioTemplates(inAccount, inRegion, resources);
      try {
        JsonNode answer =
            call(
                WireCall.of(step.operation(), templates.fill(step.with()), inAccount, inRegion),
                behind);
        step.as().ifPresent(name -> resources.put(templates.text(name), answer, List.of()));
      } catch (IllegalArgumentException e) {
        throw new RunbookException(
            RunbookError.FILE_NOT_SOUND,
            Text.join(": ", step.place().file() + ":" + step.place().line(), CauseText.message(e)),
            e);
      }
    }
  }

  /**
   * The members of the answer to a call that meets no fault.
   *
   * @throws IllegalArgumentException if it is refused
   */
  public JsonNode call(WireCall call, Function<WireCall, Response> behind) {
    return call.members(answer(call, behind));
  }

  public Optional<JsonNode> resource(String name) {
    return resources.peek(name).map(JsonNode::deepCopy);
  }

  /** How long the call is to wait before it is simulated. */
  public Duration delay(WireCall call) {
    Duration delay = Duration.ZERO;
    for (FaultRule rule : faults) {
      if (rule.fault() instanceof FaultRule.SlowRequest slow
          && rule.filter().matches(call)
          && counts.take(rule.filter())) {
        delay = delay.plus(slow.delay());
      }
    }
    return delay;
  }

  public PlayedCall play(WireCall call, Function<WireCall, Response> behind) {
    return play(call, 0, behind);
  }

  /** Each fault wraps those after it, so one that refuses does not use up their {@code times}. */
  private PlayedCall play(WireCall call, int from, Function<WireCall, Response> behind) {
    for (int i = from; i < faults.size(); i++) {
      FaultRule rule = faults.get(i);
      if (rule.filter().matches(call)
          && concerns(rule.fault(), call)
          && counts.take(rule.filter())) {
        int next = i + 1;
        return apply(rule.fault(), call, onward -> play(onward, next, behind));
      }
    }
    Optional<Response> earlier = tokens.earlierAnswer(call);
    if (earlier.isPresent()) {
      return PlayedCall.unchanged(earlier.get());
    }
    Response answer = answer(call, behind);
    if (!call.changing()) {
      reads.answered(call, answer);
    } else if (answer.ok()) {
      tokens.remember(call, answer);
      reads.changed(call, resources.now());
    }
    return new PlayedCall(Optional.of(answer), call.changing() && answer.ok());
  }

  private Response answer(WireCall call, Function<WireCall, Response> behind) {
    try {
      return answers.answer(call).orElseGet(() -> behind.apply(call));
    } catch (IllegalArgumentException e) {
      return call.notPlayed(String.valueOf(e.getMessage()));
    }
  }

  private boolean concerns(AwsFault fault, WireCall call) {
    return switch (fault) {
      case FaultRule.SlowRequest _ -> false;
      case FaultRule.Throttling _, FaultRule.AccessDenial _ -> true;
      case FaultRule.ErrorAt _, FaultRule.ConnectionCut _, FaultRule.AlteredAnswer _ ->
          !call.dryRun();
      case FaultRule.PartialFailure partial ->
          !call.dryRun() && !items(partial, call, true).isEmpty();
      case FaultRule.StaleRead stale ->
          !call.changing()
              && !call.dryRun()
              && reads
                  .unseenChange(call)
                  .filter(at ->
                      stale
                          .lasts()
                          .map(lasts -> resources.now().isBefore(at.plus(lasts)))
                          .orElse(true))
                  .isPresent();
    };
  }

  private PlayedCall apply(AwsFault fault, WireCall call, Function<WireCall, PlayedCall> onward) {
    return switch (fault) {
      case FaultRule.SlowRequest _ -> onward.apply(call);
      case FaultRule.Throttling(SimulatedError error) ->
          PlayedCall.unchanged(error.throttled(call));
      case FaultRule.AccessDenial(SimulatedError error) -> PlayedCall.unchanged(error.denied(call));
      case FaultRule.ErrorAt(Moment moment, SimulatedError error) ->
          moment == Moment.BEFORE_EFFECT
              ? PlayedCall.unchanged(error.answer(call).orElseGet(() -> error.internal(call)))
              : onward.apply(call).ifOk(answer -> error.internal(call));
      case FaultRule.ConnectionCut(Moment moment) ->
          new PlayedCall(
              Optional.empty(), moment == Moment.AFTER_EFFECT && onward.apply(call).changed());
      case FaultRule.StaleRead stale ->
          PlayedCall.unchanged(
              reads
                  .answer(call)
                  .or(() -> stale.error().answer(call))
                  .orElseGet(() -> call.answer(MemberTrees.object())));
      case FaultRule.AlteredAnswer(JsonNode set) -> {
        JsonNode over =
            call.operation().output().conform(new ScenarioTemplates(call, resources).fill(set));
        yield onward.apply(call).ifOk(answer -> call.answer(laidOver(call.members(answer), over)));
      }
      case FaultRule.PartialFailure partial -> partly(partial, call, onward);
    };
  }

  private static JsonNode laidOver(JsonNode answer, JsonNode over) {
    return MemberTrees.merge(
        answer,
        over,
        (items, given) ->
            given.size() == 1 && given.path(0).isObject()
                ? MemberTrees.mapItems(items, item -> laidOver(item, given.path(0)))
                : given);
  }

  private PlayedCall partly(
      FaultRule.PartialFailure fault, WireCall call, Function<WireCall, PlayedCall> onward) {
    List<JsonNode> reports = new ArrayList<>();
    ScenarioTemplates templates = new ScenarioTemplates(call, resources);
    for (JsonNode item : items(fault, call, true)) {
      templates.define("item", item);
      reports.add(call.operation().output().conform(templates.fill(fault.report())));
    }
    ArrayNode others = MemberTrees.array().addAll(items(fault, call, false));
    JsonNode fewer =
        MemberTrees.merge(
            call.parameters(),
            call.operation().input().conform(MemberTrees.only(fault.items(), others)));
    PlayedCall played =
        others.isEmpty()
            ? PlayedCall.unchanged(call.answer(MemberTrees.object()))
            : onward.apply(call.with(fewer));
    return played.ifOk(answer ->
        call.answer(reports.stream().reduce(call.members(answer), ScenarioSimulator::appended)));
  }

  private static JsonNode appended(JsonNode answer, JsonNode report) {
    return MemberTrees.merge(
        answer,
        report,
        (old, more) ->
            MemberTrees.array()
                .addAll(Stream.concat(old.valueStream(), more.valueStream()).toList()));
  }

  private static List<JsonNode> items(
      FaultRule.PartialFailure fault, WireCall call, boolean failing) {
    return MemberTrees.at(call.parameters(), fault.items())
        .valueStream()
        .filter(item -> MemberTrees.contains(item, fault.failing()) == failing)
        .toList();
  }
}
