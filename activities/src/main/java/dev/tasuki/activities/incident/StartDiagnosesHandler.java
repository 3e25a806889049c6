package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.incident.StartDiagnoses.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Leaves the candidates for a starter, since only that signs starts. */
public record StartDiagnosesHandler(IncidentAccess incidents)
    implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return Prepared.change(
        Map.of(),
        List.of(Text.of("diagnoses.effect", input.id())),
        () -> {
          attempt.fence();
          incidents.diagnose(
              attempt.call().run(),
              input.id(),
              input.candidates(),
              input.known(),
              attempt.call().token());
          return new Output(true);
        });
  }
}
