package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the approval facts of a retry when a lost attempt has already made some or all of the
 * change.
 */
public final class Resumed {
  private Resumed() {}

  /**
   * The facts where the change is made already: those of before the change can no longer be read,
   * so that only the object's identity is compared.
   *
   * @param fact that identifies it
   */
  public static SortedMap<String, Object> facts(ActionCall call, String fact, Object identity) {
    SortedMap<String, Object> facts = new TreeMap<>(approved(call));
    facts.put(fact, identity);
    return facts;
  }

  /**
   * What a list of things comes to where some of those that were approved are not there any more,
   * or need nothing any more: what was approved. One that was not is a difference.
   *
   * @param fact whose value is a list of texts
   */
  public static List<Object> atMost(ActionCall call, String fact, List<String> found) {
    return call.approvedFacts()
        .map(approved -> Tree.list(approved, fact))
        .filter(approved -> approved.containsAll(found))
        .orElseGet(() -> List.copyOf(found));
  }

  /** What a lost attempt of this step noted before its change, of the object with that UID. */
  public static Optional<SortedMap<String, Object>> noted(ActionCall call, String uid) {
    return call.hint().map(Json::tree).filter(hint -> uid.equals(hint.get("uid")));
  }

  /** The facts where the change is made already and nothing is left to compare. */
  public static SortedMap<String, Object> approved(ActionCall call) {
    return call.approvedFacts().orElseGet(TreeMap::new);
  }
}
