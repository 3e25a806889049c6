package dev.tasuki.activities.kubernetes.diagnosis;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.Diagnoser;
import java.time.InstantSource;

/** Gathers a snapshot and applies the rules to it. */
public record DiagnoseHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Diagnose.Input, Diagnose.Output> {
  @Override
  public Diagnose.Output read(Diagnose.Input input, Attempt attempt) {
    return Diagnoser.of(new Gatherer(clients.reading(attempt.call()), clock).gather(input));
  }
}
