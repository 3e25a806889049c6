package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.library.LeftOutRunbooks;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the fixes in a run's chat message that none of its readers can start. What depends on the
 * reader, or on the loaded runbook, is checked by the starter at the click.
 */
record ChannelOffers(TasukiConfiguration configuration) {
  private static final Logger LOG = LoggerFactory.getLogger(ChannelOffers.class);

  EngineActivity<Announcement, Announced> before(Function<Announcement, Announced> announcer) {
    return EngineActivity.of(
        ActivityNames.ANNOUNCE, Announcement.class, announcer.compose(this::checked));
  }

  private Announcement checked(Announcement announcement) {
    RunView view = announcement.view();
    return announcement.showing(
        view.withUnavailable(
            FixOffer.of(view).stream()
                .map(FixOffer::runbook)
                .distinct()
                .flatMap(id ->
                    view
                        .results()
                        .whyUnavailable(id)
                        .or(() -> refusal(id, view.target()).map(why -> UnavailableFix.of(id, why)))
                        .stream())
                .toList()));
  }

  private Optional<Text> refusal(String runbook, Target target) {
    if (isUnlisted(runbook)) {
      return Optional.of(Text.of("runbook.unlisted", runbook));
    }
    Allowances rules = Allowances.of(configuration);
    // The runbook may be one for the cluster's account.
    boolean onAccount =
        new TargetLookup(configuration)
            .find(target.account())
            .filter(account -> rules.whyNobodyMay(runbook, account).isEmpty())
            .isPresent();
    return onAccount || !target.isPlace() ? Optional.empty() : rules.whyNobodyMay(runbook, target);
  }

  private boolean isUnlisted(String runbook) {
    try {
      return LeftOutRunbooks.isUnlisted(runbook, configuration);
    } catch (RunbookException e) {
      // The message must still be sent. The starter gives the reason when the button is clicked.
      LOG.warn("cannot tell whether {} is loaded: {}", runbook, e.getMessage());
      return false;
    }
  }
}
