package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.values.message.Text;
import java.time.Duration;

/**
 * A run has the risk and repeat class of an {@code http.request} from the starter's {@code
 * tasuki.yml} as it was at the start. This worker's file may be more cautious.
 */
final class PinnedRequest {
  private PinnedRequest() {}

  /**
   * Refuses a change that the run takes for milder, or easier to repeat, than it is declared here.
   *
   * @param aside whether it takes back another step, which must not stay undone for a raised risk
   * @throws RunbookException {@code TARGET_UNCONFIGURED}
   */
  static void check(ActionFacts pinned, ContractFacts declared, boolean aside) {
    String request = declared.constants().get("method") + " " + declared.constants().get("path");
    Duration window = declared.timing().token().orElse(Duration.ZERO);
    if (pinned.token().orElse(Duration.ZERO).compareTo(window) > 0) {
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
