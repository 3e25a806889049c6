package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * An action that is a function of its input and of AWS's answers.
 *
 * @param requests all that it may send
 */
public record ComposedRead<I extends Record, O>(
    ActionContract<I, O> contract,
    List<ComposedRequest> requests,
    BiFunction<I, AwsReads, O> reading) {
  public static final ComposedRead<ReadAuditRecording.Input, ReadAuditRecording.Output>
      AUDIT_RECORDING =
          new ComposedRead<>(
              ReadAuditRecording.CONTRACT, AuditRecording.REQUESTS, AuditRecording::read);
  public static final ComposedRead<ReadDatabase.Input, ReadDatabase.Output> DATABASE =
      new ComposedRead<>(ReadDatabase.CONTRACT, DatabaseRoles.REQUESTS, DatabaseRoles::read);
  public static final ComposedRead<ReadRuleDrift.Input, ReadRuleDrift.Output> RULE_DRIFT =
      new ComposedRead<>(ReadRuleDrift.CONTRACT, RuleDrift.REQUESTS, RuleDrift::read);
  public static final ComposedRead<PlanRuleFix.Input, PlanRuleFix.Output> RULE_FIX =
      new ComposedRead<>(PlanRuleFix.CONTRACT, List.of(), (input, _) -> RuleDrift.fix(input));

  public static final ComposedRead<ReadRecentInstances.Input, ReadRecentInstances.Output>
      RECENT_INSTANCES =
          new ComposedRead<>(
              ReadRecentInstances.CONTRACT, RecentInstances.REQUESTS, RecentInstances::read);
  public static final ComposedRead<ReadLaunchFailure.Input, ReadLaunchFailure.Output>
      LAUNCH_FAILURE =
          new ComposedRead<>(
              ReadLaunchFailure.CONTRACT, LaunchFailure.REQUESTS, LaunchFailure::read);

  public static final ComposedRead<ReadRestoreAccess.Input, ReadRestoreAccess.Output>
      RESTORE_ACCESS =
          new ComposedRead<>(
              ReadRestoreAccess.CONTRACT, RestoreAccess.REQUESTS, RestoreAccess::read);

  public ComposedRead {
    requests = List.copyOf(requests);
  }

  /** Empty for any other kind of action. */
  public static Optional<ComposedRead<?, ?>> of(String action) {
    return Stream.<ComposedRead<?, ?>>of(
            AUDIT_RECORDING,
            DATABASE,
            RULE_DRIFT,
            RULE_FIX,
            RECENT_INSTANCES,
            LAUNCH_FAILURE,
            RESTORE_ACCESS)
        .filter(one -> one.contract().name().equals(action))
        .findFirst();
  }

  public O read(I input, AwsReads aws) {
    return reading.apply(input, aws);
  }
}
