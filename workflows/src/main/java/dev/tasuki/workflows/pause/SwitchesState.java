package dev.tasuki.workflows.pause;

import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;
import java.util.Optional;

/**
 * The state of pauses and freezes that is carried across continue-as-new.
 *
 * @param lost whether it replaces a lost state
 * @param board absent at first, and if an earlier release replaced a lost state
 * @param waiting the subscribed runs, in request order
 * @param liftedAt the board's revision at the last resume
 * @param told the replies to the latest orders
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
  public record Told(String clickId, String person, @WithEnglish("message") Text messageText) {
    boolean to(String click, Person who) {
      return clickId.equals(click) && person.equals(who.name());
    }
  }
}
