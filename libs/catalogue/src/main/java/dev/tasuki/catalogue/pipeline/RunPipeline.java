package dev.tasuki.catalogue.pipeline;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.ContractBuilder;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variant;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code github.workflow}, {@code gitlab.pipeline} and {@code codepipeline.execution}, which take
 * and answer the same. A pipeline that failed is an answer, and no failure of the step.
 */
public final class RunPipeline {
  public static final String DISPATCH = "dispatch";
  public static final String RERUN = "rerun-failed";
  public static final String GET = "get";
  public static final String WAIT = "wait";

  public static final ActionContract<Input, Output> GITHUB =
      contract("github.workflow")
          .summary("Starts a workflow of GitHub Actions, waits for it, or reruns its failed jobs.")
          .integration("GitHub: Actions write, Contents read")
          .variants("op", ops(op(DISPATCH), op(RERUN)))
          .build();

  public static final ActionContract<Input, Output> GITLAB =
      contract("gitlab.pipeline")
          .summary("Starts a pipeline of GitLab, waits for it, or reruns its failed jobs.")
          .integration("GitLab: scope api")
          .variants("op", ops(op(DISPATCH), op(RERUN)))
          .build();

  public static final ActionContract<Input, Output> CODEPIPELINE =
      contract("codepipeline.execution")
          .summary("Starts a pipeline of CodePipeline, waits for it, or reruns its failed actions.")
          .iam("codepipeline:GetPipelineExecution")
          .variants(
              "op",
              ops(
                  op(DISPATCH)
                      .repeat(Repeat.TOKEN)
                      .timing(
                          Timing.ofChange(TargetKind.ACCOUNT).remembering(Duration.ofMinutes(10)))
                      .permissions(iam("GetPipeline"), iam("StartPipelineExecution")),
                  op(RERUN)
                      .timing(Timing.ofChange(TargetKind.ACCOUNT))
                      .permissions(
                          iam("GetPipelineExecution"),
                          iam("GetPipelineState"),
                          iam("RetryStageExecution"))))
          .build();

  private RunPipeline() {}

  private static ContractBuilder<Input, Output> contract(String name) {
    return ActionContract.change(name, Input.class, Output.class)
        .risk(Risk.DISRUPTIVE)
        .repeat(Repeat.PROBE)
        .approvalRestsOn("system", "project", "revision")
        .manual(
            "In the pipelines of ${input.project}: ${input.op} ${input.workflow} ${input.ref} ${input.id}");
  }

  private static List<Variant> ops(Variant dispatch, Variant rerun) {
    return List.of(
        dispatch,
        rerun,
        op(GET).onlyReads(),
        op(WAIT)
            .onlyReads()
            .timing(Timing.ofRead().lasting(Duration.ofHours(1), Duration.ofHours(1))));
  }

  private static Variant op(String op) {
    return Variant.when("op", op);
  }

  private static Permission iam(String operation) {
    return new Permission.Iam("codepipeline:" + operation);
  }

  public record Input(
      @Describe(value = "`dispatch`, `get`, `wait` or `rerun-failed`.", example = "dispatch")
          @Constant
          @Bounds(max = "16")
          String op,
      @Describe(value = "The project, as tasuki.yml names it.", example = "ops")
          @Targets
          @Bounds(pattern = "[a-z0-9][-a-z0-9]{0,62}")
          String project,
      @Describe(value = "For `dispatch` in GitHub: the workflow's file.", example = "deploy.yml")
          @Preset("")
          @Bounds(pattern = "[-\\p{L}\\p{M}\\p{N}_.]{0,100}")
          String workflow,
      @Describe(value = "For `dispatch` in GitHub and GitLab: the branch or tag.", example = "main")
          @Preset("")
          @Bounds(pattern = "[-\\p{L}\\p{M}\\p{N}_./+@#]{0,250}")
          String ref,
      @Describe(
              value = "For `dispatch`: inputs in GitHub, variables in the others.",
              example = "{ environment: production }")
          @Preset("{}")
          @Bounds(max = "24")
          Map<String, String> inputs,
      @Describe(
              value =
                  "For `dispatch` in GitHub and GitLab: the input that gets the step's key, by which a lost dispatch is found; empty to send none.",
              example = "tasuki_key")
          @Preset("tasuki_key")
          @Bounds(pattern = "[-A-Za-z0-9_]{0,100}")
          String keyInput,
      @Describe(value = "For all but `dispatch`: the id of the pipeline's run.", example = "run-id")
          @Preset("")
          @Bounds(pattern = "[-A-Za-z0-9]{0,64}")
          String id) {
    public Input {
      inputs = Collections.unmodifiableSortedMap(new TreeMap<>(inputs));
    }
  }

  @TypeName("pipeline.RunPipeline.Output")
  public record Output(
      @Describe(value = "Something was started.", example = "true") boolean changed,
      @Describe(
              value = "The id of the pipeline's run; empty if the system does not say.",
              example = "run-id")
          @Bounds(max = "64")
          String id,
      @Describe(value = "Its status, in the system's own word.", example = "success")
          @Bounds(max = "63")
          String status,
      @Describe(value = "It has ended.", example = "true") boolean finished,
      @Describe(value = "It has succeeded.", example = "true") boolean succeeded,
      @Describe(
              value = "Where it is shown; empty if the system does not say.",
              example = "https://github.com/acme/shop/actions/runs/42")
          @Bounds(max = "2000")
          String url) {}
}
