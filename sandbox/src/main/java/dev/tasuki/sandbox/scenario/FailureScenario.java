package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A scenario file; docs/develop/scenarios.md explains each key. */
public record FailureScenario(
    String runbook,
    @JsonProperty("proposed-by") Optional<String> proposedBy,
    SortedMap<String, String> story,
    boolean containers,
    Optional<String> target,
    Optional<ObjectNode> configuration,
    Optional<ObjectNode> aws,
    List<CustomKind> kinds,
    SortedMap<String, JsonNode> watch,
    List<Arrangement> arrange,
    List<Reaction> controllers,
    @JsonProperty("merged-by") Optional<String> mergedBy,
    List<String> log,
    List<Series> metrics,
    SortedMap<String, String> pages,
    Optional<ObjectNode> alert,
    List<String> finding,
    Optional<ObjectNode> params,
    SortedMap<String, JsonNode> forms,
    @JsonProperty("kill-at") Optional<String> killAt,
    Optional<String> outcome,
    List<String> repeats,
    List<String> recovered,
    Optional<Undoing> undo,
    List<Arrangement> afterwards) {

  public record CustomKind(
      String apiVersion, String kind, Optional<String> scope, boolean status) {}

  /** A setup step. The parts that are present run in declaration order. */
  public record Arrangement(
      Optional<Pushed> commit,
      Optional<ObjectNode> apply,
      Optional<String> patch,
      Optional<String> delete,
      Optional<String> operation,
      Optional<ObjectNode> with,
      Optional<String> await,
      SortedMap<String, String> set) {}

  /**
   * What a controller that the sandbox lacks would do to each object of a list.
   *
   * @param status its fields, or the name of a recorded status
   * @param restarts of the container of a recorded status
   */
  public record Reaction(
      String each,
      String when,
      Optional<JsonNode> status,
      Optional<Integer> restarts,
      Optional<ObjectNode> patch,
      List<Arrangement> then) {}

  /**
   * A commit that reaches the branch {@code main} of the fake GitHub by a squashed pull request.
   *
   * @param files the new content of each, by its path
   */
  public record Pushed(String author, String subject, SortedMap<String, String> files) {}

  /** The change during which responders order an undo, and the values that it has to bring back. */
  public record Undoing(String at, List<String> restores) {}

  /** A gauge with {@code value}, or a counter. */
  public record Series(
      String series,
      Optional<String> value,
      @JsonProperty("per-second") Optional<String> perSecond) {}

  /** Whether it needs the fake GitHub, and the fake Argo CD that syncs from there. */
  boolean usesGit() {
    return arrange.stream().anyMatch(step -> step.commit().isPresent());
  }

  /** Whether it needs a real control plane. */
  public boolean usesCluster() {
    return watch.values().stream().anyMatch(JsonNode::isTextual)
        || !kinds.isEmpty()
        || !controllers.isEmpty()
        || arrange.stream().anyMatch(step -> step.apply().isPresent() || step.patch().isPresent());
  }
}
