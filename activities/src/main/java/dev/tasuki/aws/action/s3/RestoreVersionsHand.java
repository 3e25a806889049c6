package dev.tasuki.aws.action.s3;

import dev.tasuki.activity.Prepared;
import dev.tasuki.aws.action.AwsHand;
import dev.tasuki.aws.action.AwsStep;
import dev.tasuki.aws.action.AwsSteps;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Input;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Copies the good version of each damaged object on top. */
public final class RestoreVersionsHand extends AwsHand<Input, Output> {
  private static final int EXAMPLES = 5;

  public RestoreVersionsHand(AwsSteps steps) {
    super(steps);
  }

  @Override
  public ActionContract<Input, Output> contract() {
    return RestoreVersions.CONTRACT;
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    RecoveryPlan plan = RecoveryPlan.of(input, step);
    List<String> effects = new ArrayList<>();
    effects.add(
        "%d objects in bucket %s get their versions of %s back; no version is deleted"
            .formatted(plan.objects().size(), input.bucket(), input.time()));
    plan.objects().stream()
        .limit(EXAMPLES)
        .forEach(one -> effects.add("one of the objects is %s".formatted(one.key())));
    if (plan.newer() > 0) {
      effects.add("%d objects have no version of that time, and stay".formatted(plan.newer()));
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
}
