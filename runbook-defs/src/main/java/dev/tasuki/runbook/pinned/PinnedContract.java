package dev.tasuki.runbook.pinned;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.List;

/**
 * What a run pins of a plug-in's action or a team's workflow, beside its {@link ActionFacts}. The
 * jar's digest is not pinned, because a run may go on with a compatible version.
 */
@LeavesOutEmpty
public record PinnedContract(
    TargetKind place, List<ContractSchema.Input> inputs, List<ContractSchema.Input> outputs) {
  public PinnedContract {
    inputs = List.copyOf(inputs);
    outputs = List.copyOf(outputs);
  }

  static PinnedContract of(DeclaredAction action) {
    return new PinnedContract(action.place(), action.inputs(), action.outputs());
  }
}
