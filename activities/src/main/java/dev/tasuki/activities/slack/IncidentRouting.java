package dev.tasuki.activities.slack;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which channels the messages of a run go to, once its incident is taken into account. */
public record IncidentRouting(Optional<IncidentAccess> incidents) {
  /** Where there are no incidents; a restricted run is still shown nowhere. */
  public static final IncidentRouting NONE = new IncidentRouting(Optional.empty());

  private static final Logger LOG = LoggerFactory.getLogger(IncidentRouting.class);

  /**
   * The channel of the run's incident before the usual ones. A restricted run has only the private
   * channel of an incident of the same group, and otherwise none.
   *
   * @throws RunbookException that passes, while such an incident has no channel yet
   */
  List<String> channels(RunReference run, Optional<Occasion> occasion, List<String> usual) {
    Optional<String> only = occasion.flatMap(Occasion::restrictedTo);
    Optional<String> incident = incident(occasion);
    if (only.isPresent()) {
      return incident
          .map(id -> incidents.orElseThrow().view(run, id))
          .filter(view -> view.opening().restrictedTo().equals(only.get()))
          .map(IncidentRouting::privateChannel)
          .stream()
          .toList();
    }
    return Stream.concat(incident.flatMap(this::channel).stream(), usual.stream())
        .distinct()
        .toList();
  }

  /** The incident commander, if an open approval request is addressed to that role. */
  Optional<String> askedCommander(Announcement announcement) {
    boolean asked =
        announcement.view().open().approvals().stream()
            .flatMap(request -> request.approvals().stream())
            .anyMatch(groups -> groups.contains(IncidentView.COMMANDER));
    try {
      return incident(announcement.occasion())
          .filter(_ -> asked)
          .flatMap(id -> incidents.orElseThrow().view(announcement.run(), id).commander())
          .map(IncidentView.Said::by);
    } catch (RunbookException e) {
      LOG.warn("the commander is not known, and so not mentioned: {}", e.error().id());
      return Optional.empty();
    }
  }

  /** If the occasion has no severity, its incident id is only a label. */
  private Optional<String> incident(Optional<Occasion> occasion) {
    return occasion
        .filter(it -> it.severity().isPresent() && incidents.isPresent())
        .map(Occasion::incident);
  }

  private static String privateChannel(IncidentView view) {
    if (view.channel().isEmpty()) {
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("notice.no-channel"));
    }
    return view.channel();
  }

  /** An approval request must not wait for an incident that does not answer. */
  private Optional<String> channel(String incident) {
    try {
      return Optional.of(incidents.orElseThrow().channel(incident)).filter(id -> !id.isEmpty());
    } catch (RunbookException e) {
      LOG.warn(
          "the channel of {} is not known; the usual one serves: {}", incident, e.getMessage());
      return Optional.empty();
    }
  }
}
