package dev.tasuki.activities.workflow;

import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.configuration.workflow.WorkflowRoute;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Whether a declared workflow's namespace exists and can be read, and a worker polls its queue. */
public record WorkflowCheckup(DeclaredWorkflow workflow, TeamNamespaces namespaces, Locale language)
    implements Checkup {
  @Override
  public String part() {
    return "workflows." + workflow.action().name();
  }

  @Override
  public List<Diagnosis> look() {
    try {
      return examine();
    } catch (RunbookException e) {
      return List.of(degraded(e.text(), Text.of("workflow.doctor.unusable.fix", part())));
    }
  }

  private List<Diagnosis> examine() {
    WorkflowRoute route = workflow.route();
    Optional<TeamNamespace.Description> described = namespaces.check(workflow);
    TeamNamespace namespace = namespaces.of(workflow);
    var _ = namespace.latest("tasuki-doctor");
    List<Diagnosis> found = new ArrayList<>();
    namespace
        .warningAbout(route.taskQueue(), Instant.now())
        .ifPresent(
            warning -> found.add(degraded(warning, Text.of("workflow.doctor.no-poller.fix"))));
    if (described.isEmpty()) {
      found.add(
          degraded(
              Text.of("workflow.retention-unknown", route.namespace()),
              Text.of("workflow.doctor.retention.fix")));
    } else if (found.isEmpty()) {
      found.add(
          Diagnosis.good(
              part(),
              Text.of(
                      "workflow.doctor.good",
                      route.taskQueue(),
                      route.namespace(),
                      DurationText.write(described.get().retention()))
                  .in(language)));
    }
    return found;
  }

  private Diagnosis degraded(Text problem, Text fix) {
    return Diagnosis.degraded(part(), problem.in(language), fix.in(language));
  }
}
