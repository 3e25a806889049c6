package dev.tasuki.testrunner;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.answer.ScriptedAnswer;
import dev.tasuki.catalogue.aws.ReadMetric;
import dev.tasuki.catalogue.aws.state.AwsReads;
import dev.tasuki.catalogue.aws.state.ComposedRead;
import dev.tasuki.catalogue.aws.state.ComposedRequest;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runbook.testing.Reply;
import dev.tasuki.runbook.testing.RequestPaths;
import dev.tasuki.values.error.Explained;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Runs a {@link ComposedRead} on a case's answers, so that the case tests its judging too. */
record SimulatedAws(Script script, String step, Instant now) implements AwsReads {
  /** The case has no answer that a worker could get, so it fails. */
  static final class Unanswered extends RuntimeException implements Explained {
    private static final long serialVersionUID = 1L;

    private final transient Text text;

    Unanswered(Text text) {
      super(text.english());
      this.text = text;
    }

    @Override
    public Text text() {
      return text;
    }
  }

  <I extends Record, O> SortedMap<String, Object> output(
      ComposedRead<I, O> read, SortedMap<String, Object> input) {
    return Json.tree(read.read(Inputs.decode(read.contract(), input), this));
  }

  @Override
  public JsonNode pages(ComposedRequest.Call call, String region, Map<String, ?> params) {
    Map<String, Object> input =
        Map.of(
            "service",
            call.service(),
            "operation",
            call.operation(),
            "limit",
            call.limit(),
            "params",
            params);
    return Json.mapper().valueToTree(answer(call, input));
  }

  @Override
  public ReadMetric.Output metric(ComposedRequest.Metric metric, ReadMetric.Input input) {
    return Json.convert(answer(metric, Json.tree(input)), ReadMetric.Output.class);
  }

  @Override
  public Optional<RunbookError> refusal(RuntimeException thrown) {
    return thrown instanceof RunbookException refused
        ? Optional.of(refused.error())
        : Optional.empty();
  }

  private SortedMap<String, Object> answer(ComposedRequest request, Map<String, Object> input) {
    ContractFacts facts = request.facts();
    List<String> paths = RequestPaths.of(step, request);
    Reply reply =
        script
            .next(paths, facts.action())
            .orElseThrow(() ->
                new Unanswered(
                    Text.of(
                        "test.answer-missing",
                        paths.getFirst(),
                        facts.action(),
                        Json.write(input))));
    return switch (reply) {
      case Reply.Says says -> asOfAWorker(paths.getFirst(), facts, input, says);
      case Reply.Fails fails -> throw new RunbookException(fails.code(), fails.message());
      case Reply.Crashes _, Reply.Holds _ ->
          throw new Unanswered(Text.of("test.answer-for-request", paths.getFirst(), step));
    };
  }

  private SortedMap<String, Object> asOfAWorker(
      String path, ContractFacts facts, Map<String, Object> input, Reply.Says says) {
    Object whole =
        AnswerCompletion.complete(facts.schema().output(), facts.constants(), says.output(), now)
            .answer();
    ScriptedAnswer answer = ScriptedAnswer.of(path, facts, input, Json.tree(whole));
    if (!answer.refusals().isEmpty()) {
      throw new Unanswered(Text.join("; ", answer.refusals()));
    }
    return answer.output();
  }
}
