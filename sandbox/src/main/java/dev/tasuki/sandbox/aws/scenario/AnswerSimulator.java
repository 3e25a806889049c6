package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.LaterState;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.ResourceUse;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.ResourceVerb;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.aws.wire.WireShape;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Simulates the entries of {@code answers}. */
final class AnswerSimulator {
  private final List<AnswerRule> rules = new ArrayList<>();
  private final RuleCounts counts = new RuleCounts();
  private final SimulatedResources resources;

  AnswerSimulator(SimulatedResources resources) {
    this.resources = resources;
  }

  void addFirst(List<AnswerRule> more) {
    rules.addAll(0, more);
  }

  /** Empty if no entry applies. */
  Optional<Response> answer(WireCall call) {
    for (AnswerRule rule : rules) {
      Optional<Response> answer = rule.filter().matches(call) ? play(rule, call) : Optional.empty();
      if (answer.isPresent()) {
        if (!call.changing()) {
          resources.countReads();
        }
        return answer;
      }
    }
    return Optional.empty();
  }

  private Optional<Response> play(AnswerRule rule, WireCall call) {
    resources.beginRequest();
    ScenarioTemplates templates = new ScenarioTemplates(call, resources);
    if (rule.use().isEmpty()) {
      return reply(rule, call, templates);
    }
    ResourceUse use = rule.use().get();
    String name = templates.text(use.name());
    Optional<JsonNode> found =
        use.verb() == ResourceVerb.CREATE
            ? Optional.of(MemberTrees.object())
            : resources.read(name);
    if (found.isEmpty()) {
      return use.missing()
          .map(code -> call.error(call.statusOf(code), code, name + " does not exist"));
    }
    templates.define("resource", found.get());
    if (!MemberTrees.contains(found.get(), templates.fill(use.condition()))) {
      return Optional.empty();
    }
    JsonNode changed = MemberTrees.merge(found.get(), templates.fill(use.set()));
    templates.define("resource", changed);
    // The answer comes first: one that cannot be written is a refusal, and must leave no effect.
    Optional<Response> answer = reply(rule, call, templates);
    if (answer.filter(Response::ok).isPresent()) {
      if (use.verb() != ResourceVerb.RESOURCE) {
        resources.remove(name);
      }
      if (use.verb() != ResourceVerb.DELETE) {
        resources.put(
            name,
            changed,
            use.then().stream()
                .map(later ->
                    new LaterState(
                        later.after(),
                        later.afterReads(),
                        templates.fill(later.set()),
                        later.delete()))
                .toList());
      }
    }
    return answer;
  }

  private Optional<Response> reply(AnswerRule rule, WireCall call, ScenarioTemplates templates) {
    if (call.dryRun() && MemberTrees.child(rule.filter().when(), "DryRun").isMissingNode()) {
      return Optional.of(
          call.error(
              412, "DryRunOperation", "Request would have succeeded, but DryRun flag is set."));
    }
    return counts.take(rule.filter())
        ? rule.error()
            .answer(call)
            .or(() -> Optional.of(call.answer(members(rule, call, templates))))
        : Optional.empty();
  }

  private static JsonNode members(AnswerRule rule, WireCall call, ScenarioTemplates templates) {
    WireShape output = call.operation().output();
    JsonNode given = output.conform(templates.fill(rule.answer()));
    JsonNode whole =
        rule.fill() ? filled(PagedAnswers.last(call.operation(), output.madeUp()), given) : given;
    return rule.pageSize().map(size -> PagedAnswers.page(call, whole, size)).orElse(whole);
  }

  private static JsonNode filled(JsonNode madeUp, JsonNode given) {
    return MemberTrees.merge(
        madeUp,
        given,
        (one, items) -> MemberTrees.mapItems(items, item -> filled(one.path(0), item)));
  }
}
