package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.worker.incident.PresentSeverities;
import io.temporal.activity.Activity;

/**
 * The activity that tells a run who may approve its gate, based on the current owner, environment
 * and severity.
 */
final class AskForPolicy implements EngineActivity<GateRequest, GatePolicy> {
  private final GatePolicies policies;
  private final TargetLookup targets;
  private final PresentSeverities severities;

  AskForPolicy(TasukiConfiguration configuration, PresentSeverities severities) {
    this.severities = severities;
    policies = new GatePolicies(configuration);
    targets = new TargetLookup(configuration);
  }

  @Override
  public String name() {
    return ActivityNames.GATE_POLICY;
  }

  @Override
  public Class<GateRequest> input() {
    return GateRequest.class;
  }

  @Override
  public GatePolicy run(GateRequest asked) {
    // A run has its target as it was at its start; the change is judged by today's.
    GateRequest request = targets.find(asked.target().name()).map(asked::on).orElse(asked);
    return policies.of(
        request
            .severity()
            .map(_ -> Activity.getExecutionContext().getInfo().getWorkflowId())
            .flatMap(severities::ofRun)
            .map(request::at)
            .orElse(request));
  }
}
