package dev.tasuki.configuration.workflow;

import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Optional;

/**
 * One entry of {@code workflows}.
 *
 * @param wholeResult whether the returned value is the one output {@link #RESULT}, and not an
 *     object of outputs
 * @param webUi the base URL; absent for another server whose Web UI is not declared
 * @param targets the clusters and accounts whose steps may call it; empty for all
 */
public record DeclaredWorkflow(
    DeclaredAction action,
    WorkflowRoute route,
    TemporalAccess access,
    boolean wholeResult,
    Optional<String> webUi,
    List<String> targets) {
  public static final String RESULT = "result";

  public DeclaredWorkflow {
    targets = List.copyOf(targets);
  }

  /** An account stands for its clusters too. */
  public boolean serves(Target target) {
    return targets.isEmpty()
        || targets.contains(target.name())
        || targets.contains(target.account());
  }

  /** The same with the action as the catalogue has it, where its undo is linked. */
  public DeclaredWorkflow with(DeclaredAction linked) {
    return new DeclaredWorkflow(linked, route, access, wholeResult, webUi, targets);
  }

  public TemporalSettings temporal() {
    return new TemporalSettings(route.address(), route.namespace(), access);
  }
}
