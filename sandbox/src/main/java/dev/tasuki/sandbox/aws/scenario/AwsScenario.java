package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import dev.tasuki.values.yaml.YamlReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A scenario file for the AWS fake, validated against the service models. */
public final class AwsScenario {
  final Map<String, JsonNode> resources;
  final List<SetupCall> setup;
  final List<AnswerRule> answers;
  final List<FaultRule> faults;

  AwsScenario(
      Map<String, JsonNode> resources,
      List<SetupCall> setup,
      List<AnswerRule> answers,
      List<FaultRule> faults) {
    this.resources = resources;
    this.setup = setup;
    this.answers = answers;
    this.faults = faults;
  }

  record SetupCall(
      Place place,
      WireOperation operation,
      JsonNode with,
      Optional<String> as,
      Optional<String> account,
      Optional<String> region) {}

  /**
   * Reads a file.
   *
   * @throws RunbookException with every mistake and its line
   */
  public static AwsScenario read(Path file, WireModels models, Locale language) {
    Problems problems = new Problems();
    SourceText source =
        SourceText.read(file, problems).orElseThrow(() -> refusal(problems, List.of(), language));
    return read(source, models, language);
  }

  /** The same for a text. */
  public static AwsScenario read(SourceText source, WireModels models, Locale language) {
    Problems problems = new Problems();
    return YamlReader.read(source, problems)
        .flatMap(new ScenarioReader(models, problems, language)::read)
        .filter(scenario -> !problems.hasErrors())
        .orElseThrow(() -> refusal(problems, List.of(source), language));
  }

  /** The parameters of one call, from YAML or JSON. */
  public static JsonNode parameters(WireOperation operation, String text) {
    Problems problems = new Problems();
    SourceText source = new SourceText(operation.fullName(), text);
    return YamlReader.read(source, problems)
        .map(node ->
            new ScenarioValues(problems, Locale.ENGLISH, Optional.of(operation))
                .read("with", node, Optional.of(operation.input())))
        .filter(value -> !problems.hasErrors())
        .orElseThrow(() -> refusal(problems, List.of(source), Locale.ENGLISH));
  }

  private static RunbookException refusal(
      Problems problems, List<SourceText> sources, Locale language) {
    return new RunbookException(
        RunbookError.FILE_NOT_SOUND,
        Text.literal(
            Text.of("demo.aws.unsound").in(language)
                + "\n"
                + ProblemRenderer.text(problems.sorted(), new SourceTexts(sources), language)));
  }
}
