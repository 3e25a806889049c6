package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.List;
import java.util.Optional;

/** The items of a loop, or the turn of one item. */
@JsonFields
public final class LoopMemory {
  private Optional<List<Object>> items = Optional.empty();
  private Optional<Selection> selection = Optional.empty();
  private int badItems;
  private boolean parked;
  private int tolerated;
  private Optional<Dropped> dropped = Optional.empty();

  /** Why the remaining steps of an item are left out. */
  public enum Dropped {
    /** One of its steps has failed, and the loop tolerates that. */
    @JsonProperty("tolerated")
    TOLERATED,
    @JsonProperty("skipped")
    SKIPPED
  }

  /**
   * What a rerun has left out of a loop's list.
   *
   * @param listed how many items the whole list has
   * @param unfinished how many items are left out although they are not known to be done
   * @param leftOut names the items, with one clause for each reason
   */
  public record Selection(int listed, int unfinished, List<Text> leftOut) {
    public Selection {
      leftOut = List.copyOf(leftOut);
    }
  }

  public Optional<Selection> selection() {
    return selection;
  }

  public void select(Optional<Selection> made) {
    selection = made;
  }

  /** The items in their stored form; absent until the list has been evaluated. */
  public Optional<List<Object>> items() {
    return items;
  }

  public void setItems(List<Object> evaluated) {
    items = Optional.of(List.copyOf(evaluated));
  }

  /** How many of the items before the cursor have failed. */
  public int badItems() {
    return badItems;
  }

  public void countBadItem() {
    badItems++;
  }

  public void restart() {
    badItems = 0;
  }

  /** Whether this item has given up its turn while it was held, and has to wait for another. */
  public boolean parked() {
    return parked;
  }

  public void park(boolean withoutTurn) {
    parked = withoutTurn;
  }

  /** How many failed items the loop has tolerated. */
  public int tolerated() {
    return tolerated;
  }

  public void tolerateOne() {
    tolerated++;
  }

  public Optional<Dropped> dropped() {
    return dropped;
  }

  public void drop(Dropped why) {
    dropped = Optional.of(why);
  }
}
