package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.pipeline.RunPipeline.Input;
import dev.tasuki.catalogue.pipeline.RunPipeline.Output;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Pipelines of a GitLab project. The step's key is one of their variables. */
record GitlabPipelines(SystemClient client, String project, Attempt attempt) implements Pipelines {
  @Override
  public String revision(Input input) {
    Pipelines.require("ref", input.ref());
    Pipelines.forbid("workflow", input.workflow());
    return request("GET", "/repository/commits/{}", input.ref()).read().id("/id");
  }

  @Override
  public Output dispatch(Input input) {
    // GitLab would put the project's secrets in the place of $NAME.
    List<Map<String, String>> variables =
        Pipelines.inputsWithKey(input, attempt).entrySet().stream()
            .map(each -> Map.of("key", each.getKey(), "value", each.getValue().replace("$", "$$")))
            .toList();
    return execution(
            request("POST", "/pipeline")
                .json(Map.of("ref", input.ref(), "variables", variables))
                .change(attempt))
        .output(true);
  }

  @Override
  public Optional<Execution> dispatched(Input input) {
    return request("GET", "/pipelines")
        .query("source", "api")
        .query("ref", input.ref())
        .query("updated_after", StepMarks.earliest(attempt.call()))
        .read()
        .list("")
        .stream()
        .map(GitlabPipelines::execution)
        .filter(this::hasToken)
        .findFirst();
  }

  private boolean hasToken(Execution run) {
    return request("GET", "/pipelines/{}/variables", run.id()).read().list("").stream()
        .anyMatch(variable -> attempt.call().made(variable.line("/value", 100)));
  }

  @Override
  public Execution get(String id) {
    return execution(request("GET", "/pipelines/{}", id).read());
  }

  @Override
  public void rerunFailed(String id) {
    request("POST", "/pipelines/{}/retry", id).json(Map.of()).change(attempt);
  }

  private SystemRequest request(String method, String path, Object... values) {
    return client.request(
        method,
        "/api/v4/projects/{}" + path,
        Stream.concat(Stream.of(project), Stream.of(values)).toArray());
  }

  private static Execution execution(SystemAnswer run) {
    String status = run.id("/status");
    return new Execution(
        run.id("/id"),
        status,
        status.matches("success|failed|canceled|skipped"),
        status.equals("success"),
        run.line("/web_url", 2_000),
        run.id("/sha"),
        status + " " + run.line("/finished_at", 40));
  }
}
