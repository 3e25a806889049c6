package dev.tasuki.activities.aws.action.s3;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Input;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Output;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Copies the good version of each damaged object on top. */
public final class RestoreVersionsHandler extends AwsHandler<Input, Output>
    implements CleaningHandler<Input> {
  private static final int EXAMPLES = 5;

  public RestoreVersionsHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  public ActionContract<Input, Output> contract() {
    return RestoreVersions.CONTRACT;
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    RecoveryPlan plan = RecoveryPlan.of(input, step);
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of("s3.restores", plan.objects().size(), input.bucket(), input.time()));
    plan.objects().stream()
        .limit(EXAMPLES)
        .forEach(one -> effects.add(Text.of("s3.example", one.key())));
    if (plan.newer() > 0) {
      effects.add(Text.of("s3.newer", plan.newer()));
    }
    return plan.prepared(
        step,
        effects,
        object -> {
          if (object.covered(input.incident(), step).isEmpty()) {
            new VersionCopy(step, object, object.good())
                .make(Map.of(DamagedObject.MARK, object.mark(input.incident())));
          }
        },
        _ -> {});
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    VersionCopy.abortUpload(step(attempt), input.bucket());
  }
}
