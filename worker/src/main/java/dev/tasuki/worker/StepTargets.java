package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.Set;

/** The configured cluster or account that a step works on instead of the run's. */
public final class StepTargets implements EngineActivity<TargetRequest, Target> {
  private final TasukiConfiguration configuration;
  private final TargetLookup lookup;

  public StepTargets(TasukiConfiguration configuration) {
    this.configuration = configuration;
    this.lookup = new TargetLookup(configuration);
  }

  @Override
  public String name() {
    return ActivityNames.TARGET;
  }

  @Override
  public Class<TargetRequest> input() {
    return TargetRequest.class;
  }

  /**
   * Finds a target by name. If a cluster and an account share the name, returns the cluster.
   *
   * @throws RunbookException with {@code TARGET_UNCONFIGURED}
   */
  @Override
  public Target run(TargetRequest request) {
    return find(request.name())
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_UNCONFIGURED,
                Text.of(
                    "target.unknown",
                    request.name(),
                    listed(configuration.clusters().keySet()),
                    listed(configuration.accounts().keySet()))));
  }

  /** The place of a name; empty where none is configured. */
  Optional<Target> find(String name) {
    return lookup.find(name);
  }

  private static String listed(Set<String> names) {
    return names.isEmpty() ? "-" : String.join(", ", names);
  }
}
