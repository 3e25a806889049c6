package dev.tasuki.hands;

import dev.tasuki.activity.Hand;
import dev.tasuki.aws.action.AwsSteps;
import dev.tasuki.aws.action.ec2.GrowVolumeHand;
import dev.tasuki.aws.action.ec2.IsolateInstanceHand;
import dev.tasuki.aws.action.ec2.ReleaseInstanceHand;
import dev.tasuki.aws.action.ec2.SnapshotSetHand;
import dev.tasuki.aws.action.eks.UpdateAddonHand;
import dev.tasuki.aws.action.eks.UpdateClusterHand;
import dev.tasuki.aws.action.eks.UpdateNodegroupHand;
import dev.tasuki.aws.action.iam.ActivateAccessKeyHand;
import dev.tasuki.aws.action.iam.ContainPrincipalHand;
import dev.tasuki.aws.action.iam.DeactivateAccessKeyHand;
import dev.tasuki.aws.action.iam.ReleasePrincipalHand;
import dev.tasuki.aws.action.query.QueryAthenaHand;
import dev.tasuki.aws.action.query.QueryLogsHand;
import dev.tasuki.aws.action.rds.CutOverDatabaseHand;
import dev.tasuki.aws.action.rds.RestoreDatabaseHand;
import dev.tasuki.aws.action.route53.ShiftTrafficHand;
import dev.tasuki.aws.action.s3.RestoreVersionsHand;
import dev.tasuki.aws.action.s3.RevertRestoreHand;
import dev.tasuki.aws.action.ssm.RunAutomationHand;
import dev.tasuki.aws.action.ssm.RunCommandHand;
import dev.tasuki.aws.action.support.SupportCaseHand;
import dev.tasuki.aws.call.AwsCalls;
import java.time.InstantSource;
import java.util.List;

/** The hands of the typed actions that work on an AWS account. */
public final class TypedAwsHands {
  private TypedAwsHands() {}

  public static List<Hand<?, ?>> on(AwsCalls aws, InstantSource clock) {
    AwsSteps steps = new AwsSteps(aws, clock);
    return List.of(
        new ActivateAccessKeyHand(steps),
        new ContainPrincipalHand(steps),
        new CutOverDatabaseHand(steps),
        new DeactivateAccessKeyHand(steps),
        new GrowVolumeHand(steps),
        new IsolateInstanceHand(steps),
        new QueryAthenaHand(steps),
        new QueryLogsHand(steps),
        new ReleaseInstanceHand(steps),
        new ReleasePrincipalHand(steps),
        new RestoreDatabaseHand(steps),
        new RestoreVersionsHand(steps),
        new RevertRestoreHand(steps),
        new RunAutomationHand(steps),
        new RunCommandHand(steps),
        new ShiftTrafficHand(steps),
        new SnapshotSetHand(steps),
        new SupportCaseHand(steps),
        new UpdateAddonHand(steps),
        new UpdateClusterHand(steps),
        new UpdateNodegroupHand(steps));
  }
}
