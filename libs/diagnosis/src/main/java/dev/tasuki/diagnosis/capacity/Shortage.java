package dev.tasuki.diagnosis.capacity;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Remedy;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * One reason why a cluster lacks nodes.
 *
 * @param object at fault, such as {@code NodePool/general}
 * @param advice what follows from the cause, or what to do; may be empty
 */
record Shortage(Kind kind, String object, Text summary, Text advice, Remedy fix) {
  Shortage(Kind kind, String object, Text summary, Text advice) {
    this(kind, object, summary, advice, Remedy.MANUAL);
  }

  FindingDetails.Cause asCause(Text totals) {
    return FindingDetails.Cause.of(object, summary, List.of(totals), advice)
        .within(fix.namespace())
        .changing(fix.before(), fix.after());
  }

  /** What a controller said, fit to be quoted. */
  static String quoted(String message) {
    return ShortText.of(Masks.over(message), 240);
  }
}
