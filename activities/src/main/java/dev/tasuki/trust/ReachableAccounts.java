package dev.tasuki.trust;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.Verb;
import dev.tasuki.policy.Allowances;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Person;
import dev.tasuki.record.StartRecord;
import java.util.stream.Stream;

/**
 * The accounts that a run may call. The starter judged only the run's own target: a step or a child
 * may go to another account only where the requester could have started the runbook, too.
 */
public final class ReachableAccounts {
  private static final String ALERT = "alert:";

  private final TasukiConfiguration configuration;

  public ReachableAccounts(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  /**
   * Judges by this worker's configuration, whatever environment the call names.
   *
   * @param signed and {@code runbook}: of the run at the root
   * @throws RunbookException {@code TARGET_UNCONFIGURED}, {@code TARGET_NOT_ALLOWED}, {@code
   *     NOT_ALLOWED}
   */
  public void check(StartRecord signed, String runbook, String name, boolean changes) {
    if (name.isEmpty() || name.equals(signed.target().account())) {
      return;
    }
    TasukiConfiguration.Account account = configuration.accounts().get(name);
    if (account == null) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          "this worker's configuration has no account \"%s\"".formatted(name));
    }
    Person requester = signed.requester();
    if (requester.name().startsWith(ALERT)) {
      checkIntegration(requester.name().substring(ALERT.length()), name);
    }
    Allowances allowances = new Allowances(configuration.policy().may(), configuration.api());
    allowances.checkTarget(requester, name);
    if (!allowances.may(requester, Verb.EXECUTE, runbook, account.environment())) {
      Verb reading = signed.mode() == Mode.DRY_RUN ? Verb.DRY_RUN : Verb.DIAGNOSE;
      allowances.check(requester, changes ? Verb.EXECUTE : reading, runbook, account.environment());
    }
  }

  private void checkIntegration(String integration, String account) {
    TargetLookup places = new TargetLookup(configuration);
    if (Stream.ofNullable(configuration.alerts().get(integration))
        .flatMap(known -> known.targets().stream())
        .flatMap(target -> places.find(target).stream())
        .noneMatch(target -> target.account().equals(account))) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_ALLOWED,
          "integration \"%s\" may not name \"%s\"; add it to alerts.%s.targets in tasuki.yml, or mend the label"
              .formatted(integration, account, integration));
    }
  }
}
