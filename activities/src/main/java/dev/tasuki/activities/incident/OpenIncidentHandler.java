package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.incident.OpenIncident.Input;
import dev.tasuki.catalogue.incident.OpenIncident.Output;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Opens an incident unless there is one for the run. A lost attempt's incident is then that one.
 *
 * @param csirt is called into an incident that is joined with signs of an attacker
 */
public record OpenIncidentHandler(IncidentAccess incidents, Optional<String> csirt)
    implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    IncidentSeverity byImpact = IncidentSeverity.ofImpact(input.impact(), input.security());
    IncidentSeverity severity =
        IncidentSeverity.of(input.atLeast())
            .filter(least -> least.above(byImpact))
            .orElse(byImpact);
    ActionCall call = attempt.call();
    Optional<Occasion> occasion = attempt.proven().occasion();
    boolean drill = occasion.filter(Occasion::drill).isPresent();
    if (occasion.flatMap(Occasion::restrictedTo).isPresent()
        && occasion.flatMap(Occasion::severity).isEmpty()) {
      throw new RunbookException(RunbookError.INCIDENT_REFUSED, Text.of("incident.restricted"));
    }
    Optional<String> there =
        occasion
            .filter(it -> it.severity().isPresent())
            .map(Occasion::incident)
            .or(() ->
                drill
                    ? Optional.empty()
                    : incidents.openFor(call.run(), call.target().name(), input.service()));
    if (there.isPresent()) {
      return Prepared.change(
          Map.of(),
          List.of(Text.of("incident.joins")),
          () -> join(there.get(), input, severity, attempt));
    }
    IncidentOpening opening =
        new IncidentOpening(
            input.title(),
            input.service(),
            call.target().isPlace() ? List.of(call.target().name()) : List.of(),
            severity,
            input.why(),
            input.security(),
            "",
            drill,
            input.detected().or(() -> Optional.of(call.lineage().since())));
    return Prepared.change(
        Map.of(),
        List.of(Text.of("incident.opens", severity.word())),
        () -> {
          attempt.fence();
          return new Output(true, incidents.open(call.run(), opening, call.token()));
        });
  }

  private Output join(String id, Input input, IncidentSeverity severity, Attempt attempt) {
    RunReference run = attempt.call().run();
    IncidentView view = incidents.view(run, id);
    // The keys are part of stored idempotency keys, and never change.
    Map<String, IncidentCommand> commands = new LinkedHashMap<>();
    if (view.runs().stream().noneMatch(known -> known.id().equals(run.workflowId()))) {
      commands.put("Join", new IncidentCommand.Join(run.workflowId()));
    }
    if (severity.above(view.severity())) {
      commands.put("SetSeverity", new IncidentCommand.SetSeverity(severity, input.why()));
    }
    if (input.security() && !view.opening().security()) {
      csirt.ifPresent(
          group -> commands.put("Call", new IncidentCommand.Call(group, input.title())));
    }
    for (var command : commands.entrySet()) {
      attempt.fence();
      var _ =
          incidents.order(run, id, command.getValue(), attempt.call().token() + command.getKey());
    }
    return new Output(view.openedBy().equals(IncidentRecord.ofRun(run.workflowId()).name()), id);
  }
}
