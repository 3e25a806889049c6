package dev.tasuki.activities.aws.action.eks;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster.Input;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Moves a control plane by one minor version. */
public final class UpdateClusterHandler extends AwsHandler<Input, Output> {
  public UpdateClusterHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    Map<String, String> place = Map.of("name", input.cluster());
    AwsAnswer cluster =
        step.one(AwsCall.of("eks", "DescribeCluster", place), "cluster", input.cluster());
    String present = cluster.text("version");
    if (Math.abs(minor(present) - minor(input.version())) > 1) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("eks.version-gap", present, input.version()));
    }
    return new EksUpdate(
            step,
            input.cluster(),
            place,
            cluster,
            present,
            present.equals(input.version()),
            input.version())
        .by(
            AwsCall.of("eks", "UpdateClusterVersion", place)
                .with("version", input.version())
                .with("force", input.force()),
            input.force() ? List.of(Text.of("eks.cluster.forced")) : List.of(),
            input.within());
  }

  private static int minor(String version) {
    return Integer.parseInt(version.substring(version.indexOf('.') + 1));
  }
}
