package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.pipeline.RunPipeline.Input;
import dev.tasuki.catalogue.pipeline.RunPipeline.Output;
import dev.tasuki.values.error.RunbookError;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Workflows of GitHub Actions. A run does not show its inputs, so the key is read in its name. */
record GithubPipelines(GithubRepository repository, Attempt attempt) implements Pipelines {
  private static final String DETAILS = "return_run_details";

  @Override
  public String revision(Input input) {
    Pipelines.require("workflow", input.workflow());
    Pipelines.require("ref", input.ref());
    return repository
        .request("GET", "/commits")
        .query("sha", input.ref())
        .query("per_page", 1)
        .read()
        .id("/0/sha");
  }

  @Override
  public Output dispatch(Input input) {
    SystemAnswer answer;
    try {
      answer = send(input, Map.of(DETAILS, true));
    } catch (SystemFailure e) {
      // Enterprise Server up to 3.19 refuses the parameter, and starts nothing.
      if (!e.is(RunbookError.TARGET_INVALID) || !e.how().message().contains(DETAILS)) {
        throw e;
      }
      answer = send(input, Map.of());
    }
    if (answer.has("")) {
      return new Output(
          true,
          answer.id("/workflow_run_id"),
          "queued",
          false,
          false,
          answer.line("/html_url", 2_000));
    }
    return Pipelines.shownSoon(attempt, () -> dispatched(input))
        .map(run -> run.output(true))
        .orElse(new Output(true, "", "queued", false, false, ""));
  }

  private SystemAnswer send(Input input, Map<String, Object> more) {
    Map<String, Object> body = new TreeMap<>(more);
    body.put("ref", input.ref());
    body.put("inputs", Pipelines.inputsWithKey(input, attempt));
    return repository
        .request("POST", "/actions/workflows/{}/dispatches", input.workflow())
        .json(body)
        .change(attempt);
  }

  @Override
  public Optional<Execution> dispatched(Input input) {
    return repository
        .request("GET", "/actions/workflows/{}/runs", input.workflow())
        .query("event", "workflow_dispatch")
        .query("per_page", 100)
        .read()
        .list("/workflow_runs")
        .stream()
        .filter(run -> StepMarks.hasToken(run.text("/display_title"), attempt.call()))
        .findFirst()
        .map(GithubPipelines::execution);
  }

  @Override
  public Execution get(String id) {
    return execution(repository.request("GET", "/actions/runs/{}", id).read());
  }

  @Override
  public void rerunFailed(String id) {
    repository
        .request("POST", "/actions/runs/{}/rerun-failed-jobs", id)
        .json(Map.of())
        .change(attempt);
  }

  private static Execution execution(SystemAnswer run) {
    boolean finished = run.id("/status").equals("completed");
    String status = run.id(finished ? "/conclusion" : "/status");
    return new Execution(
        run.id("/id"),
        status,
        finished,
        status.equals("success"),
        run.line("/html_url", 2_000),
        run.id("/head_sha"),
        run.id("/run_attempt"));
  }
}
