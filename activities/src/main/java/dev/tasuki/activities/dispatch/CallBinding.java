package dev.tasuki.activities.dispatch;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.binding.Destinations;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.Mode;
import java.util.List;

/** Finds out where one call goes, and compares that with what the run has bound it to. */
record CallBinding(Destinations destinations, ActionContract<?, ?> contract, ActionCall call) {
  /** Only a run that executes binds anything. */
  List<BoundPart> present() {
    return call.mode() == Mode.EXECUTE
        ? destinations.of(contract, call.input(), call.target())
        : List.of();
  }

  /**
   * Throws unless the call goes where it is bound to. A read has a binding if it probes a change,
   * and may use other systems than that did.
   */
  void check(boolean reads) {
    call.binding()
        .map(it -> reads ? new Binding(it.parts(), false, it.accepted()) : it)
        .ifPresent(binding ->
            BindingChanged.check(
                binding,
                destinations.namedBy(contract, call.input(), call.target()),
                destinations::valueOf));
  }
}
