package dev.tasuki.catalogue.incident;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import java.util.List;

/**
 * {@code incident.diagnose}: the starter starts them for the run's requester, on the run's target
 * or its account. They are not waited for; the incident's log gets what each finds, and why one
 * could not start.
 */
public final class StartDiagnoses {
  public static final ActionContract<Input, UpdateIncident.Output> CONTRACT =
      ActionContract.change("incident.diagnose", Input.class, UpdateIncident.Output.class)
          .summary("Starts up to five diagnoses for the incident that the run belongs to.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .inverse(UpdateIncident.CONTRACT.inverse())
          .permissions(UpdateIncident.CONTRACT.permissions())
          .manual("tasuki start RUNBOOK --mode diagnose --incident ${input.id}")
          .build();

  private StartDiagnoses() {}

  public record Input(
      @SameAs(UpdateIncident.Input.class) String id,
      @Describe(
              value =
                  "The best first: the id of a runbook, then NAME=VALUE for its parameters, with spaces between. A runbook is started once; one that lacks a parameter is named in the log.",
              example = "[ node-replace node=n1, cluster-dns-recover ]")
          @Preset("[]")
          @Bounds(max = "30")
          List<String> candidates,
      @Describe(
              value = "NAME=VALUE for any candidate that requires such a parameter.",
              example = "[ namespace=shop ]")
          @Preset("[]")
          @Bounds(max = "10")
          List<String> known) {
    public Input {
      candidates = List.copyOf(candidates);
      known = List.copyOf(known);
    }
  }
}
