package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What responders have done in a run. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class ResponderMemory {
  private static final int MOST_ORDERS = 20;

  private final List<GivenAnswer> orders = new ArrayList<>();
  private int ordersLeftOut;
  private final SortedSet<String> changers = new TreeSet<>();
  private final List<Rebinding> accepted = new ArrayList<>();

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  private boolean attended;

  /** The latest commands, for display only. */
  public List<GivenAnswer> commands() {
    return List.copyOf(orders);
  }

  public int commandsLeftOut() {
    return ordersLeftOut;
  }

  /** The users who have overridden an input, and so are excluded from later approvals. */
  public List<String> changers() {
    return List.copyOf(changers);
  }

  /** The other places and files that approvers have accepted for cleanups. */
  public List<Rebinding> accepted() {
    return List.copyOf(accepted);
  }

  /** Whether a step has needed a responder, or a responder has chosen what the run does. */
  public boolean haveAttended() {
    return attended;
  }

  public void list(GivenAnswer command) {
    if (orders.size() == MOST_ORDERS) {
      orders.removeFirst();
      ordersLeftOut++;
    }
    orders.add(command);
  }

  public void addChanger(String person) {
    changers.add(person);
  }

  public void accept(Rebinding difference) {
    accepted.add(difference.onAnyHost());
  }

  public void attend() {
    attended = true;
  }
}
