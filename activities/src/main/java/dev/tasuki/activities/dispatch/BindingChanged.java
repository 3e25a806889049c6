package dev.tasuki.activities.dispatch;

import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Refuses a call that would go to another place, or call another file, than it is bound to. */
public final class BindingChanged extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<Rebinding> differences;

  private BindingChanged(List<Rebinding> differences) {
    super(Rebinding.inWords(differences).english());
    this.differences = differences;
  }

  /** Throws if one of the needed parts differs from the call's binding. */
  public static void check(
      Binding binding, List<BoundPart> needed, Function<BoundPart, Optional<String>> present) {
    List<Rebinding> differences = binding.differences(needed, present);
    if (!differences.isEmpty()) {
      throw new BindingChanged(differences);
    }
  }

  Text text() {
    return Rebinding.inWords(differences);
  }

  /** For {@link FailureDetails#noted}. */
  SortedMap<String, Object> noted() {
    return Json.tree(new TreeMap<>(Map.of(Rebinding.KEY, differences)));
  }
}
