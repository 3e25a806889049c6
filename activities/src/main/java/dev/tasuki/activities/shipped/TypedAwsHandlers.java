package dev.tasuki.activities.shipped;

import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.action.ec2.GrowVolumeHandler;
import dev.tasuki.activities.aws.action.ec2.IsolateInstanceHandler;
import dev.tasuki.activities.aws.action.ec2.ReleaseInstanceHandler;
import dev.tasuki.activities.aws.action.ec2.SnapshotSetHandler;
import dev.tasuki.activities.aws.action.eks.UpdateAddonHandler;
import dev.tasuki.activities.aws.action.eks.UpdateClusterHandler;
import dev.tasuki.activities.aws.action.eks.UpdateNodegroupHandler;
import dev.tasuki.activities.aws.action.iam.ActivateAccessKeyHandler;
import dev.tasuki.activities.aws.action.iam.ContainPrincipalHandler;
import dev.tasuki.activities.aws.action.iam.DeactivateAccessKeyHandler;
import dev.tasuki.activities.aws.action.iam.ReleasePrincipalHandler;
import dev.tasuki.activities.aws.action.path.TracePathHandler;
import dev.tasuki.activities.aws.action.query.QueryAthenaHandler;
import dev.tasuki.activities.aws.action.query.QueryLogsHandler;
import dev.tasuki.activities.aws.action.rds.CutOverDatabaseHandler;
import dev.tasuki.activities.aws.action.rds.RestoreDatabaseHandler;
import dev.tasuki.activities.aws.action.route53.ShiftTrafficHandler;
import dev.tasuki.activities.aws.action.s3.RestoreVersionsHandler;
import dev.tasuki.activities.aws.action.s3.RevertRestoreHandler;
import dev.tasuki.activities.aws.action.scheduler.SetScheduleStateHandler;
import dev.tasuki.activities.aws.action.ssm.RunAutomationHandler;
import dev.tasuki.activities.aws.action.ssm.RunCommandHandler;
import dev.tasuki.activities.aws.action.support.SupportCaseHandler;
import dev.tasuki.activities.aws.action.trail.VerifyTrailHandler;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.diagnosis.DiagnoseAwsHandler;
import dev.tasuki.activities.aws.diagnosis.DiagnoseDatabaseHandler;
import dev.tasuki.activities.aws.diagnosis.DiagnoseLoadBalancerHandler;
import dev.tasuki.activities.aws.generic.ComposedReadHandler;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.catalogue.aws.state.ComposedRead;
import java.time.InstantSource;
import java.util.List;

/** The handlers of the typed actions that work on an AWS account. */
public final class TypedAwsHandlers {
  private TypedAwsHandlers() {}

  public static List<ActionHandler<?, ?>> on(AwsCalls aws, InstantSource clock) {
    AwsSteps steps = new AwsSteps(aws, clock);
    return List.of(
        new ActivateAccessKeyHandler(steps),
        new ComposedReadHandler<>(ComposedRead.AUDIT_RECORDING, aws, clock),
        new ComposedReadHandler<>(ComposedRead.DATABASE, aws, clock),
        new ComposedReadHandler<>(ComposedRead.RULE_DRIFT, aws, clock),
        new ComposedReadHandler<>(ComposedRead.RECENT_INSTANCES, aws, clock),
        new ComposedReadHandler<>(ComposedRead.LAUNCH_FAILURE, aws, clock),
        new ComposedReadHandler<>(ComposedRead.RESTORE_ACCESS, aws, clock),
        new ComposedReadHandler<>(ComposedRead.RULE_FIX, aws, clock),
        new ContainPrincipalHandler(steps),
        new CutOverDatabaseHandler(steps),
        new DeactivateAccessKeyHandler(steps),
        new DiagnoseAwsHandler(aws, clock),
        new DiagnoseDatabaseHandler(aws, clock),
        new DiagnoseLoadBalancerHandler(aws, clock),
        new GrowVolumeHandler(steps),
        new IsolateInstanceHandler(steps),
        new QueryAthenaHandler(steps),
        new QueryLogsHandler(steps),
        new ReleaseInstanceHandler(steps),
        new ReleasePrincipalHandler(steps),
        new RestoreDatabaseHandler(steps),
        new RestoreVersionsHandler(steps),
        new RevertRestoreHandler(steps),
        new RunAutomationHandler(steps),
        new RunCommandHandler(steps),
        new SetScheduleStateHandler(steps),
        new ShiftTrafficHandler(steps),
        new SnapshotSetHandler(steps),
        new SupportCaseHandler(steps),
        new TracePathHandler(steps),
        new UpdateAddonHandler(steps),
        new UpdateClusterHandler(steps),
        new UpdateNodegroupHandler(steps),
        new VerifyTrailHandler(steps));
  }
}
