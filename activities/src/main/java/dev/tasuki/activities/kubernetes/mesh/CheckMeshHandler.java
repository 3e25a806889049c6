package dev.tasuki.activities.kubernetes.mesh;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.container.ToolJob;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.RunJob;
import dev.tasuki.catalogue.mesh.CheckMesh.Finding;
import dev.tasuki.catalogue.mesh.CheckMesh.Input;
import dev.tasuki.catalogue.mesh.CheckMesh.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs a service mesh's own diagnostic tool in a Job. */
public record CheckMeshHandler(ToolJob tool) implements PreparingHandler<Input, Output> {
  private static final List<String> LEVELS = List.of("error", "warning", "info");
  private static final int WORD = 128;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return tool.prepare(
        new ToolJob.Place(input.image(), input.namespace(), input.serviceAccount(), input.within()),
        args(input),
        Text.of("mesh.checks", input.mesh(), input.meshed()),
        attempt,
        ended -> output(input, ended));
  }

  /** A tool that finds errors ends with another code than 0. */
  private static Output output(Input input, RunJob.Output ended) {
    String text = ended.log().text();
    Optional<List<Finding>> found = findings(input.mesh(), ToolJob.json(text));
    List<Finding> findings = found.orElseGet(List::of);
    boolean errors = findings.stream().anyMatch(one -> one.level().equals("error"));
    return new Output(
        // A tool that gave up half-way has written what it found until then.
        found.isPresent() && !errors && ended.exitCode() == 0,
        found.isPresent(),
        AnswerLimits.some(findings),
        found.isPresent() ? "" : text,
        ended.job());
  }

  private static List<String> args(Input input) {
    return switch (input.mesh()) {
      case "istio" -> List.of("analyze", "--namespace", input.meshed(), "--output", "json");
      case "linkerd" ->
          List.of("check", "--proxy", "--namespace", input.meshed(), "--output", "json");
      case String other ->
          throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("mesh.unknown", other));
    };
  }

  /**
   * Errors first; empty for what is no answer of that tool.
   *
   * @param answers linkerd writes one for itself and one for each of its extensions
   */
  static Optional<List<Finding>> findings(String mesh, List<JsonNode> answers) {
    boolean istio = mesh.equals("istio");
    boolean read =
        answers.stream()
            .allMatch(answer -> istio ? answer.isArray() : answer.path("categories").isArray());
    if (answers.isEmpty() || !read) {
      return Optional.empty();
    }
    Stream<Finding> all =
        istio
            ? answers.stream().flatMap(JsonNode::valueStream).map(CheckMeshHandler::ofIstio)
            : answers.stream()
                .flatMap(answer -> answer.path("categories").valueStream())
                .flatMap(CheckMeshHandler::ofLinkerd);
    return Optional.of(
        all.sorted(Comparator.comparingInt(one -> LEVELS.indexOf(one.level()))).toList());
  }

  private static Finding ofIstio(JsonNode message) {
    return finding(
        message.path("level").asText(),
        message.path("code").asText(),
        message.path("origin").asText(),
        message.path("message").asText());
  }

  private static Stream<Finding> ofLinkerd(JsonNode category) {
    return category
        .path("checks")
        .valueStream()
        .filter(check -> !check.path("result").asText().equals("success"))
        .map(check ->
            finding(
                check.path("result").asText(),
                category.path("categoryName").asText(),
                "",
                check.path("description").asText() + ": " + check.path("error").asText()));
  }

  /** A level that no tool is known to write counts as an error. */
  private static Finding finding(String level, String code, String where, String text) {
    String lower = level.toLowerCase(Locale.ROOT);
    return new Finding(
        LEVELS.contains(lower) ? lower : "error",
        FlatFields.text(code, WORD),
        FlatFields.text(where, FlatFields.TEXT),
        FlatFields.text(text, FlatFields.TEXT));
  }
}
