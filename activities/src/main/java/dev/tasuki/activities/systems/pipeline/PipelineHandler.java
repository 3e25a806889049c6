package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.AwsSystem;
import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.activities.systems.pipeline.Pipelines.Execution;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.pipeline.RunPipeline;
import dev.tasuki.catalogue.pipeline.RunPipeline.Input;
import dev.tasuki.catalogue.pipeline.RunPipeline.Output;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts a pipeline, reads it, waits for it, or reruns what failed in it. */
public final class PipelineHandler implements PreparingHandler<Input, Output> {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);
  private static final String ROUND = "round";

  private final ActionContract<Input, Output> contract;
  private final SystemKind kind;
  private final Systems systems;
  private final Opening opening;

  private interface Opening {
    Pipelines open(SystemClient client, String project, Attempt attempt);
  }

  private record Project(SystemClient client, String name, Pipelines pipelines) {
    Map<String, String> facts(String revision) {
      return Map.of("system", client.identity(), "project", name, "revision", revision);
    }
  }

  private PipelineHandler(
      ActionContract<Input, Output> contract, SystemKind kind, Systems systems, Opening opening) {
    this.contract = contract;
    this.kind = kind;
    this.systems = systems;
    this.opening = opening;
  }

  public static PipelineHandler github(Systems systems) {
    return new PipelineHandler(
        RunPipeline.GITHUB,
        SystemKind.GITHUB,
        systems,
        (client, project, attempt) ->
            new GithubPipelines(new GithubRepository(client, project), attempt));
  }

  public static PipelineHandler gitlab(Systems systems) {
    return new PipelineHandler(
        RunPipeline.GITLAB, SystemKind.GITLAB, systems, GitlabPipelines::new);
  }

  public static PipelineHandler codePipeline(Systems systems, AwsCalls aws) {
    return new PipelineHandler(
        RunPipeline.CODEPIPELINE,
        SystemKind.CODEPIPELINE,
        systems,
        (client, project, attempt) ->
            new AwsPipelines(
                new AwsSystem(client.system(), aws, "codepipeline"), project, attempt));
  }

  @Override
  public ActionContract<Input, Output> contract() {
    return contract;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Project project = project(input, attempt);
    if (input.op().equals(RunPipeline.DISPATCH)) {
      String revision = project.pipelines().revision(input);
      return Prepared.change(
          project.facts(revision),
          List.of(Text.of("pipeline.start", project.name(), revision)),
          () -> project.pipelines().dispatch(input));
    }
    Pipelines.require("id", input.id());
    return input.op().equals(RunPipeline.RERUN)
        ? rerun(project, input.id(), attempt)
        : Prepared.inSteps(
            Map.of(),
            () -> List.of(Text.of("effect.reads-only")),
            () -> new Outcome<>(read(project.pipelines(), input, attempt), false));
  }

  private static Output read(Pipelines pipelines, Input input, Attempt attempt) {
    Execution run = pipelines.get(input.id());
    while (input.op().equals(RunPipeline.WAIT) && !run.finished()) {
      attempt.progress(Map.of(), Text.of("pipeline.state", run.id(), run.status()));
      attempt.pause(BETWEEN_LOOKS);
      run = pipelines.get(input.id());
    }
    return run.output(false);
  }

  private static Prepared<Output> rerun(Project project, String id, Attempt attempt) {
    Execution run = project.pipelines().get(id);
    Map<String, String> facts = project.facts(run.revision());
    if (run.succeeded()) {
      return Prepared.nothing(
          facts, List.of(Text.of("pipeline.state", id, run.status())), run.output(false), false);
    }
    if (!run.finished()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("pipeline.running", id));
    }
    return Prepared.change(
        facts,
        List.of(Text.of("pipeline.rerun", id, project.name())),
        () -> {
          attempt.progress(Map.of(ROUND, run.round()));
          project.pipelines().rerunFailed(id);
          // A wait that follows must not take the old failure for the new end.
          return Pipelines.shownSoon(attempt, () -> afterRerun(project, id, attempt))
              .orElseThrow(
                  () -> new RunbookException(RunbookError.OUTCOME_UNKNOWN, notShown(project)))
              .output(true);
        });
  }

  private static Optional<Execution> afterRerun(Project project, String id, Attempt attempt) {
    return attempt.lastProgress().get(ROUND) instanceof String before
        ? Optional.of(project.pipelines().get(id)).filter(run -> !run.round().equals(before))
        : Optional.empty();
  }

  /** These systems queue what they accept, so that a run which is not there proves nothing. */
  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    Project project = project(input, lost);
    Optional<Execution> found =
        input.op().equals(RunPipeline.DISPATCH)
            ? project.pipelines().dispatched(input)
            : afterRerun(project, input.id(), lost);
    return found
        .map(run -> StepMarks.found(run.output(true)))
        .orElse(new ProbeAnswer.CannotTell(notShown(project)));
  }

  private static Text notShown(Project project) {
    return Text.of("pipeline.unseen", project.client().name(), project.name());
  }

  private Project project(Input input, Attempt attempt) {
    String key = "projects." + input.project();
    SystemClient client =
        systems.client(systems.configured().having("", key, attempt.call().target(), kind));
    String name = client.system().required(key);
    return new Project(client, name, opening.open(client, name, attempt));
  }
}
