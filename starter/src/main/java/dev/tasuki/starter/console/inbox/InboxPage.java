package dev.tasuki.starter.console.inbox;

import dev.tasuki.protocol.api.RunSummary;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The inbox.
 *
 * @param listing how recent the items and their counts are
 * @param others whether it shows what waits for others, instead of the reader's own
 * @param cut whether more runs wait than Temporal was asked for
 */
public record InboxPage(
    OpenProblems problems,
    LastKnown<?> listing,
    boolean others,
    List<Item> items,
    int forYou,
    int forOthers,
    boolean more,
    boolean cut) {
  /** Whether the waiting runs stand above the failures. */
  public boolean waitingComesFirst() {
    return others || forYou > 0;
  }

  /** An unknown or outdated count is never shown as 0. */
  public String count(int runs) {
    return runs == 0 && listing.current().isEmpty() ? "?" : Integer.toString(runs);
  }

  /**
   * A run that waits.
   *
   * @param kind {@code approval}, {@code form} or {@code held}; {@code answer} while it is not
   *     known which of the first two
   * @param risk of an approval request; otherwise empty
   */
  public record Item(
      RunSummary run,
      String kind,
      String headline,
      String runbook,
      String environment,
      String risk,
      List<String> who,
      Optional<String> incident,
      boolean byAgent,
      Instant since) {}
}
