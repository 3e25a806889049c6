package dev.tasuki.starter.run;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.IncidentNames;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.incident.TemporalIncidents;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves a run's incident and its incident commander. */
@Singleton
public final class RunOccasions {
  private static final Logger LOG = LoggerFactory.getLogger(RunOccasions.class);
  private static final int LONGEST_LABEL = 100;

  private final TemporalIncidents incidents;
  private final IncidentNames names;
  private final IncidentSettings settings;

  /** A group of tasuki.yml that has this name stays an ordinary group. */
  private final BooleanSupplier commanderIsGroup;

  public RunOccasions(TemporalIncidents incidents, TasukiConfiguration configuration) {
    this.incidents = incidents;
    this.settings = configuration.incidents();
    this.names = new IncidentNames(configuration);
    this.commanderIsGroup =
        () -> configuration.people().groups().containsKey(IncidentView.COMMANDER);
  }

  /** What names no incident that the person may know of is only a label. */
  public Optional<Occasion> of(Person person, StartRequest request, Target target) {
    return of(person, request.incident().orElse(""), request.drill().orElse(false), target);
  }

  /** The same for the id of an incident, which is empty for none. */
  public Optional<Occasion> of(Person person, String named, boolean drill, Target target) {
    String label = Bounded.whole("incident", named, LONGEST_LABEL);
    Optional<IncidentView> found =
        IncidentIds.whole(label)
            .filter(id -> incidents.restriction(person, id).isPresent())
            .map(incidents::view);
    if (found.isEmpty()) {
      // As a label it would show the id, and the run, to everybody.
      if (RestrictedIds.areIn(label)) {
        throw IncidentIds.unknown(label);
      }
      if (drill && target.isPlace()) {
        settings.checkForDrills(target.name());
      }
      return Occasion.of(label, drill);
    }
    IncidentView incident = found.get();
    if (incident.signature().isPresent()) {
      throw new RunbookException(RunbookError.INCIDENT_REFUSED, Text.of("incident.signed"));
    }
    if (drill && !incident.opening().drill()) {
      throw new RunbookException(RunbookError.INCIDENT_REFUSED, Text.of("incident.not-a-drill"));
    }
    names.checkForDrill(incident.opening(), target);
    return Optional.of(
        new Occasion(
            incident.id(),
            incident.opening().drill(),
            Optional.of(incident.opening().restrictedTo()).filter(only -> !only.isEmpty()),
            Optional.of(incident.severity().word())));
  }

  /** A register that cannot be read keeps no alert from starting its run. */
  Optional<Occasion> ofAlert(Target target, String service) {
    try {
      return incidents
          .joinable(target.name(), service)
          .map(it ->
              new Occasion(it.id(), false, Optional.empty(), Optional.of(it.severity().word())));
    } catch (RunbookException e) {
      if (e.error().category().passing()) {
        throw e;
      }
      LOG.warn("the register of incidents cannot be read: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Adds the user to {@code @commander} if they command the run's incident. If no worker can
   * confirm that, the group is not added.
   */
  public Person deciding(Person person, Optional<String> incident) {
    if (commanderIsGroup.getAsBoolean()
        || incident.isEmpty()
        || !commands(person, incident.get())) {
      return person;
    }
    return new Person(
        person.name(),
        Stream.concat(person.groups().stream(), Stream.of(IncidentView.COMMANDER)).toList());
  }

  private boolean commands(Person person, String incident) {
    try {
      IncidentView view = incidents.view(incident);
      return view.closed().isEmpty() && view.commandedBy(person.name());
    } catch (RunbookException e) {
      LOG.warn("it is not known who commands the incident of a run ({})", e.error().id());
      return false;
    }
  }
}
