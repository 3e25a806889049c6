package dev.tasuki.workflows.incident;

import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.runs.signed.Signed;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the incidents of a namespace, starts them, and lists them. The first opening starts it.
 */
@WorkflowInterface
public interface IncidentRegister {
  String TYPE = "tasuki-incidents";

  /** The workflow id: there is one. */
  String ID = "tasuki-incidents";

  String OPEN = "open";
  String CHANGED = "changed";
  String LIST = "list";

  /** The memo key of the incidents that alert runs may join. It can be read without a worker. */
  String JOINABLE = "joinable";

  /**
   * The state carried across continue-as-new.
   *
   * @param incidents oldest first
   * @param number the last number assigned in that year
   */
  record Listing(List<ListedIncident> incidents, int year, int number) {
    public static final Listing NONE = new Listing(List.of(), 0, 0);

    public Listing {
      incidents = List.copyOf(incidents);
    }
  }

  @WorkflowMethod(name = TYPE)
  void keep(Listing listing);

  /**
   * Opens an incident, or finds the one that this click has opened; answers its id.
   *
   * @param journalled the highest number that the journal has; earlier releases send none
   */
  @UpdateMethod(
      name = OPEN,
      description =
          "Opens an incident. Sent by the starter for a person, or by a worker for a run.")
  String open(Signed<IncidentOrigin> origin, IncidentIds.@Nullable Numbered journalled);

  @UpdateValidatorMethod(updateName = OPEN)
  void checkOpen(Signed<IncidentOrigin> origin, IncidentIds.@Nullable Numbered journalled);

  @SignalMethod(name = CHANGED, description = "How an incident stands. Sent by the incident.")
  void changed(ListedIncident incident);

  @QueryMethod(
      name = LIST,
      description = "The incidents that are open or were closed within 400 days.")
  Listing list();
}
