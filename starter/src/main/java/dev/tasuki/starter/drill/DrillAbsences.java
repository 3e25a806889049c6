package dev.tasuki.starter.drill;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.Absences;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowNotFoundException;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the drills who is away. A decision on a target that is not marked waits for none. */
@Singleton
final class DrillAbsences implements Absences {
  private static final Logger LOG = LoggerFactory.getLogger(DrillAbsences.class);

  private final IncidentSettings settings;
  private final WorkflowClient client;

  DrillAbsences(TasukiConfiguration configuration, WorkflowClient client) {
    this.settings = configuration.incidents();
    this.client = client;
  }

  @Override
  public void check(Person person, String incident, String target) {
    if ((settings.forDrills(target) || target.equals(Target.none().name()))
        && settings.drillTargets().stream().anyMatch(it -> absent(it, incident, person))) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("drill.member-absent", person.name()));
    }
  }

  /** A drill that does not answer keeps nobody out: the incident may be a real one. */
  private boolean absent(String target, String incident, Person person) {
    try {
      return client
          .newWorkflowStub(DrillWorkflow.class, DrillWorkflow.idOf(target))
          .absent(incident, person.name());
    } catch (WorkflowNotFoundException neverPlayed) {
      return false;
    } catch (WorkflowException e) {
      LOG.warn("it is not known who is absent in a drill ({})", e.getClass().getSimpleName());
      return false;
    }
  }
}
