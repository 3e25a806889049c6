package dev.tasuki.workflows.incident;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentRun;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.util.List;

/** What a worker does for an incident besides telling users. Both may be repeated. */
@ActivityInterface
public interface IncidentActivities {
  String JOURNAL = "tasuki.incident-journal";
  String LOOK = "tasuki.incident-runs";

  /** Entries of a log; of a restricted one the journal gets only digests. */
  record Entries(String incident, boolean restricted, List<IncidentEntry> entries) {
    public Entries {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The runs that the incident considers open.
   *
   * @param watched those whose state is queried even while they run
   * @param restrictedTo the incident's group; a run restricted to another group counts as gone
   */
  record Wanted(List<String> runs, List<String> watched, String restrictedTo) {
    public Wanted {
      runs = List.copyOf(runs);
      watched = List.copyOf(watched);
    }
  }

  /**
   * The result of checking the runs. A run in neither list is still running.
   *
   * @param gone runs that Temporal does not have, or that ended without a final state
   */
  record Seen(List<IncidentRun> runs, List<String> gone) {
    public Seen {
      runs = List.copyOf(runs);
      gone = List.copyOf(gone);
    }
  }

  @ActivityMethod(name = JOURNAL)
  void journal(Entries entries);

  @ActivityMethod(name = LOOK)
  Seen look(Wanted wanted);
}
