package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runbook.library.LeftOutRunbooks;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a note to a run's chat message for each fix that {@code shipped} leaves out. The button
 * stays, since it works as soon as the setting is corrected.
 */
record UnlistedFixNotes(TasukiConfiguration configuration) {
  private static final Logger LOG = LoggerFactory.getLogger(UnlistedFixNotes.class);

  EngineActivity<Announcement, Announced> before(Function<Announcement, Announced> announcer) {
    return EngineActivity.of(
        ActivityNames.ANNOUNCE, Announcement.class, announcer.compose(this::noted));
  }

  private Announcement noted(Announcement announcement) {
    RunView view = announcement.view();
    List<Text> notes =
        FixOffer.of(view).stream()
            .filter(this::isUnlisted)
            .map(FixOffer::unlistedNote)
            .distinct()
            .toList();
    return notes.isEmpty()
        ? announcement
        : announcement.showing(
            view.withNotes(
                Stream.concat(notes.stream(), view.progress().noteTexts().stream()).toList()));
  }

  private boolean isUnlisted(FixOffer offer) {
    try {
      return LeftOutRunbooks.isUnlisted(offer.runbook(), configuration);
    } catch (RunbookException e) {
      // The message must still be sent. The starter gives the reason when the button is clicked.
      LOG.warn("cannot tell whether {} is loaded: {}", offer.runbook(), e.getMessage());
      return false;
    }
  }
}
