package dev.tasuki.activities.trust;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The signed retry commands with which responders have overridden a step's inputs.
 *
 * @param orders the verified commands for this run and step, oldest first
 */
record ChangedBy(List<CommandRecord> orders) {
  private static final String UNDO = "/undo";

  ChangedBy {
    orders = List.copyOf(orders);
  }

  /**
   * Verifies the commands that a call carries.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code SIGNATURE_REFUSED}, {@code
   *     RUN_UNPROVEN}
   */
  static ChangedBy of(ActionCall call, Verifier verifier) {
    List<CommandRecord> orders = new ArrayList<>();
    for (Signed<CommandRecord> signed : call.changes()) {
      CommandRecord order = verifier.verify(signed);
      boolean ofStep =
          order.step().equals(call.step()) || (order.step() + UNDO).equals(call.step());
      if (order.wayOn() != WayOn.RETRY
          || !ofStep
          || !order.workflowId().equals(call.run().workflowId())
          || !order.firstRunId().equals(call.run().firstRunId())) {
        throw SignedStarts.unproven(
            Text.of("call.other-order", order.person().name(), call.step()));
      }
      orders.add(order);
    }
    return new ChangedBy(orders);
  }

  /** Whether any command has overridden the input. */
  boolean names(String input) {
    return orders.stream().anyMatch(order -> order.fields().containsKey(input));
  }

  /** Whether the latest override of the input has this value. */
  boolean isLatest(String input, Object value) {
    return orders.reversed().stream()
        .filter(order -> order.fields().containsKey(input))
        .findFirst()
        .filter(order -> same(order.fields().get(input), value))
        .isPresent();
  }

  /** Whether any override of the input had this value. */
  boolean everSaid(String input, Object value) {
    return orders.stream().anyMatch(order -> same(order.fields().get(input), value));
  }

  private static boolean same(@Nullable Object one, Object other) {
    return one != null && Json.write(one).equals(Json.write(other));
  }

  SortedSet<String> people() {
    SortedSet<String> people = new TreeSet<>();
    orders.forEach(order -> people.add(order.person().name()));
    return people;
  }
}
