package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Compares a run's pinned contracts with this worker's, for the actions that a team declares. The
 * starter pinned them when the run began, and the run bases its gates and retries on them.
 */
final class PinnedContracts {
  private PinnedContracts() {}

  /**
   * Refuses an action of a plug-in, or a workflow, that is not compatible with the pinned one.
   *
   * @throws RunbookException {@code CONTRACT_UNMET}
   */
  static void checkDeclared(PinnedRunbook runbook, ActionContract<?, ?> contract, ContractUse use) {
    Optional<ActionFacts> pinned =
        Optional.ofNullable(runbook.actions().get(contract.name()))
            .filter(facts -> facts.declared().isPresent());
    Optional<DeclaredAction> now = DeclaredAction.ofTeam(contract);
    if (pinned.isEmpty() && now.isEmpty()) {
      return;
    }
    List<Text> changes =
        pinned.isPresent() && now.isPresent()
            ? ContractChanges.between(pinned.get(), now.get(), use)
            : List.of(Text.of("pinned.origin"));
    if (!changes.isEmpty()) {
      throw new RunbookException(
          RunbookError.CONTRACT_UNMET,
          Text.of(
              "pinned.differs", contract.name(), Text.join("; ", ShortList.ofTexts(changes, 5))));
    }
  }

  static boolean forgetsSooner(ActionFacts pinned, Timing now) {
    return pinned.token().orElse(Duration.ZERO).compareTo(now.token().orElse(Duration.ZERO)) > 0;
  }

  /**
   * Refuses an {@code http.request} pinned as less risky, or safer to retry, than declared here.
   *
   * @param aside whether it is an undo or {@code finally} step, which a raised risk must not block
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  static void checkRequest(ActionFacts pinned, ContractFacts declared, boolean aside) {
    String request = declared.constants().get("method") + " " + declared.constants().get("path");
    if (forgetsSooner(pinned, declared.timing())) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("request.keyless", request));
    }
    if (!aside && !pinned.risk().atLeast(declared.risk())) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("request.raised", request, pinned.risk().word(), declared.risk().word()));
    }
  }
}
