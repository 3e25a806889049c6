package dev.tasuki.runs.pause;

import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.values.error.RunbookException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Signed orders applied to a board by its own rules, oldest first. It checks no signature.
 *
 * @param board after them
 * @param counted the orders that changed it
 */
public record OrderReplay(Switchboard board, List<Signed<?>> counted) {
  public OrderReplay {
    counted = List.copyOf(counted);
  }

  /** Applies orders; each click counts once. */
  public static OrderReplay of(Switchboard first, List<Signed<?>> orders) {
    Set<String> clicks =
        orders(first).map(OrderReplay::click).collect(Collectors.toCollection(TreeSet::new));
    List<Signed<?>> counted = new ArrayList<>();
    Switchboard board = first;
    for (Signed<?> order : orders.stream().sorted(Comparator.comparing(OrderReplay::at)).toList()) {
      Optional<Switchboard> next =
          clicks.contains(click(order)) ? Optional.empty() : with(board, order);
      if (next.isPresent()) {
        board = next.get();
        clicks.add(click(order));
        counted.add(order);
      }
    }
    return new OrderReplay(board, counted);
  }

  /**
   * Applies what another board knows: its pauses and freezes that are still in force, and what
   * ended those of this board.
   */
  public static OrderReplay catchUp(Switchboard board, Switchboard known, Instant now) {
    List<Signed<?>> orders = new ArrayList<>(known.lifts());
    known.freezes().stream().filter(one -> Switchboard.on(one.body(), now)).forEach(orders::add);
    for (PauseEntry line : known.lines()) {
      line.pause().filter(_ -> line.open()).ifPresent(orders::add);
      // A resume ends the pause that it was given for, and no other.
      boolean same =
          board
                  .line(line.scope(), line.name())
                  .map(PauseEntry::pause)
                  .equals(Optional.of(line.pause()))
              && (line.pause().isPresent() || board.begun().equals(known.begun()));
      if (same) {
        orders.addAll(line.resumes());
      }
    }
    return of(board, orders);
  }

  /** Whether this order pauses something or declares a freeze. */
  public static boolean stops(Signed<?> order) {
    return (order.body() instanceof SwitchRecord turned && turned.paused())
        || (order.body() instanceof FreezeRecord freeze && freeze.declared());
  }

  /** Whether a board has this order, or a later one about the same thing. */
  public static boolean settled(Switchboard board, Signed<?> order) {
    return orders(board)
        .anyMatch(one -> subject(one).equals(subject(order)) && !at(one).isBefore(at(order)));
  }

  /** The id of the click that gave this order. */
  public static String clickId(Signed<?> order) {
    return order.body() instanceof SwitchRecord turned
        ? turned.clickId()
        : ((FreezeRecord) order.body()).clickId();
  }

  private static Optional<Switchboard> with(Switchboard board, Signed<?> order) {
    try {
      if (order.body() instanceof SwitchRecord turned) {
        board.check(turned);
        return Optional.of(board.with(new Signed<>(turned, order.keyId(), order.signature())));
      }
      FreezeRecord freeze = (FreezeRecord) order.body();
      board.check(freeze, freeze.at());
      Signed<FreezeRecord> signed = new Signed<>(freeze, order.keyId(), order.signature());
      return Optional.of(board.withFreeze(signed, freeze.at())).filter(_ -> !lifted(board, freeze));
    } catch (RunbookException refused) {
      // The workflow refuses it by the same rule.
      return Optional.empty();
    }
  }

  private static boolean lifted(Switchboard board, FreezeRecord order) {
    return board.lifts().stream()
        .map(Signed::body)
        .anyMatch(lift -> lift.name().equals(order.name()) && lift.at().isAfter(order.at()));
  }

  private static Stream<Signed<?>> orders(Switchboard board) {
    List<Signed<?>> all = new ArrayList<>(board.freezes());
    all.addAll(board.lifts());
    for (PauseEntry line : board.lines()) {
      line.pause().ifPresent(all::add);
      all.addAll(line.resumes());
    }
    return all.stream();
  }

  private static String subject(Signed<?> order) {
    return order.body() instanceof SwitchRecord turned
        ? turned.scope().word() + "/" + turned.name()
        : "freeze/" + ((FreezeRecord) order.body()).name();
  }

  private static Instant at(Signed<?> order) {
    return order.body() instanceof SwitchRecord turned
        ? turned.at()
        : ((FreezeRecord) order.body()).at();
  }

  private static String click(Signed<?> order) {
    Person person =
        order.body() instanceof SwitchRecord turned
            ? turned.person()
            : ((FreezeRecord) order.body()).person();
    return person.name() + "/" + clickId(order);
  }
}
