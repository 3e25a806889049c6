package dev.tasuki.activities.trust;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerRules;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides whether a step may use a runner, by this worker's tasuki.yml as it is now. It relies on
 * {@link Trust} to have verified the call's runbook, root run and approvers.
 */
public final class RunnerAccess {
  private final TasukiConfiguration configuration;

  public RunnerAccess(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  /**
   * Returns a runner that the call's runbook may use on the call's target.
   *
   * @throws RunbookException {@code NOT_LISTED}, {@code NOT_ALLOWED}
   */
  public Runner runner(String name, Attempt attempt) {
    RunnerRules rules = RunnerRules.of(configuration.runners(), name);
    rules.checkRunbook(attempt.call().run().runbook());
    // The policy judged only who may start the outermost runbook.
    attempt.proven().root().ifPresent(root -> rules.checkRunbook(root.runbook()));
    Target target = attempt.call().target();
    rules.checkTarget(target);
    checkAsConfigured(target);
    if (attempt.proven().occasion().filter(Occasion::drill).isPresent()) {
      checkForDrills(rules.runner(), target);
    }
    return rules.runner();
  }

  /**
   * Returns where and as whom a script may run. Call it before anything is sent, also for a
   * preview.
   *
   * @throws RunbookException {@code NOT_LISTED}, {@code NOT_ALLOWED}
   */
  public RunnerGrant grant(ScriptInput input, Attempt attempt) {
    RunnerRules rules = new RunnerRules(runner(input.runner(), attempt));
    RunnerIdentity identity = rules.identity(input.identity(), input.reads());
    input.host().ifPresent(_ -> rules.checkApplies("host"));
    input.namespace().ifPresent(_ -> rules.checkApplies("namespace"));
    input.workload().ifPresent(_ -> rules.checkApplies("workload"));
    input.pod().ifPresent(_ -> rules.checkApplies("pod"));
    input.container().ifPresent(_ -> rules.checkApplies("container"));
    input
        .secrets()
        .forEach((variable, reference) -> rules.checkSecret(identity, variable, reference));
    input.folder().ifPresent(_ -> rules.checkCarriesFolder());
    // Many previews return no file, and those work on every runner.
    boolean returnsFiles = input.returnsFiles() && !(input instanceof PreviewScript.Input);
    if (!input.files().isEmpty() || !input.givenFiles().isEmpty() || returnsFiles) {

      rules.checkCarriesFiles();
    }
    Optional<RunnerWorkload> workload = rules.workload(input.namespace(), input.workload());
    return new RunnerGrant(
        rules.runner(),
        identity,
        rules.host(input.host()),
        workload,
        workload.flatMap(one -> rules.container(one, input.container())));
  }

  /**
   * Call it before a script or its probe starts. A gate that {@code contain-first} has opened has
   * no approvers, so it does not count.
   *
   * @param content gives the digest of the files that a folder has in this run
   * @throws RunbookException {@code NOT_LISTED} if neither an approver nor the operator allows it,
   *     or for a preview {@code PREVIEW_NEEDS_APPROVAL}
   */
  public void checkApproved(
      RunnerGrant grant,
      ScriptInput input,
      Attempt attempt,
      Function<ScriptFolder, String> content) {
    Optional<ScriptFolder> unpinned = input.folder().filter(folder -> !folder.pinned());
    // Whoever has granted a standing approval has not seen this commit.
    boolean unseen =
        unpinned.isPresent() && attempt.call().approval().flatMap(it -> it.standing()).isPresent();
    if (!attempt.proven().approvers().isEmpty() && !unseen) {
      return;
    }
    RunnerRules rules = new RunnerRules(grant.runner());
    try {
      if (input.reads()) {
        rules.checkUngatedRead(grant.identity());
      }
      if (unpinned.isEmpty()) {
        rules.checkUngated(input.code().digest());
      } else {
        rules.checkNotChosen(unpinned.get());
        rules.checkListed(unpinned.get(), input.code().in(content.apply(unpinned.get())).digest());
      }
    } catch (RunbookException e) {
      throw input instanceof PreviewScript.Input
          ? new RunbookException(RunbookError.PREVIEW_NEEDS_APPROVAL, e.text(), e)
          : e;
    }
  }

  /**
   * A runner lists targets by name, but the call's account and region choose instances and secrets.
   */
  private void checkAsConfigured(Target target) {
    boolean same =
        Stream.concat(new TargetLookup(configuration).all().stream(), Stream.of(Target.none()))
            .anyMatch(own ->
                own.name().equals(target.name())
                    && own.kind().equals(target.kind())
                    && own.account().equals(target.account())
                    && own.region().equals(target.region()));
    if (!same) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("runner.target.differs", target.name()));
    }
  }

  /** Listed hosts and the worker's secrets are the same for all of a runner's targets. */
  private void checkForDrills(Runner runner, Target target) {
    if (runner.targets().isEmpty()
        || !runner.targets().stream().allMatch(configuration.incidents()::forDrills)) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("runner.drill", runner.name()));
    }
    if (runner.usesInstances()) {
      configuration.incidents().checkForDrills(target.account());
    }
  }
}
