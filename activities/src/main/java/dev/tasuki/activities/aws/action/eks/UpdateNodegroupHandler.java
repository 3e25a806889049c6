package dev.tasuki.activities.aws.action.eks;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster.Output;
import dev.tasuki.catalogue.aws.procedure.UpdateNodegroup.Input;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Has EKS replace the nodes of a managed group by those of another version. */
public final class UpdateNodegroupHandler extends AwsHandler<Input, Output> {
  public UpdateNodegroupHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    Map<String, Object> params =
        new TreeMap<>(Map.of("clusterName", input.cluster(), "nodegroupName", input.nodegroup()));
    AwsAnswer group =
        step.one(AwsCall.of("eks", "DescribeNodegroup", params), "nodegroup", input.nodegroup());
    String present = group.text(input.releaseVersion().isPresent() ? "releaseVersion" : "version");
    String wanted = input.releaseVersion().orElse(input.version());
    boolean reached = present.equals(wanted) && group.text("version").equals(input.version());
    params.putAll(Map.of("version", input.version(), "force", input.force()));
    input.releaseVersion().ifPresent(release -> params.put("releaseVersion", release));
    long nodes = group.number("scalingConfig.desiredSize");
    Text warning = Text.of(input.force() ? "eks.nodes.forced" : "eks.nodes.drained", nodes);
    return new EksUpdate(
            step,
            input.nodegroup(),
            Map.of("name", input.cluster(), "nodegroupName", input.nodegroup()),
            group,
            present,
            reached,
            wanted)
        .by(AwsCall.of("eks", "UpdateNodegroupVersion", params), List.of(warning), input.within());
  }
}
