package dev.tasuki.incidenthand;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.activity.PreparingHand;
import dev.tasuki.attempt.IncidentAccess;
import dev.tasuki.catalogue.incident.StartDiagnoses.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.message.Text;
import java.util.List;
import java.util.Map;

/** Leaves the candidates for a starter, since only that signs starts. */
public record StartDiagnosesHand(IncidentAccess incidents) implements PreparingHand<Input, Output> {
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
