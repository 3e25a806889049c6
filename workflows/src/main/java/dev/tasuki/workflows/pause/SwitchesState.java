package dev.tasuki.workflows.pause;

import dev.tasuki.attempt.RunReference;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * What the switches carry on when their history becomes long.
 *
 * @param lost whether this is a new record in the place of one that was lost
 * @param board absent at the beginning, and where an earlier release replaced a lost record
 * @param waiting runs that want to be told, in the order in which they asked
 * @param liftedAt revision of the board at which something was resumed last
 * @param told what was said to the last clicks
 */
public record SwitchesState(
    boolean lost,
    Optional<Switchboard> board,
    List<RunReference> waiting,
    int liftedAt,
    List<Told> told) {
  /** What is said while the workflow does not run. */
  public static final Text AWAY = Text.of("switches.away");

  public SwitchesState {
    waiting = List.copyOf(waiting);
    told = List.copyOf(told);
  }

  /** The first record of a namespace. */
  public static SwitchesState first() {
    return new SwitchesState(false, Optional.empty(), List.of(), 0, List.of());
  }

  /** A record in the place of one that was lost. */
  public static SwitchesState rebuilt(Switchboard board) {
    return new SwitchesState(true, Optional.of(board), List.of(), board.revision(), List.of());
  }

  /** What was said to one click of one person. */
  public record Told(String clickId, String person, String message, @Beside Text messageText) {
    public Told {
      messageText = Text.beside(message, messageText);
    }

    boolean to(String click, Person who) {
      return clickId.equals(click) && person.equals(who.name());
    }
  }
}
