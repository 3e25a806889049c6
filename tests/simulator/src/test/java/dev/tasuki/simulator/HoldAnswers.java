package dev.tasuki.simulator;

import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a responder can answer to a held step after a look at the target. Responders do not lie. */
record HoldAnswers(Scene scene, StepId step, HeldStep held) {
  static final String OTHER_VALUE = "other";

  private static final List<Command> ALL =
      List.of(
          Command.RETRY,
          Command.RETRY_WITH_OTHER_INPUT,
          Command.RETRY_WITH_OTHER_INPUT,
          Command.SKIP,
          Command.CONFIRM,
          Command.UNDO,
          Command.CLOSE,
          Command.PASS_FREEZE,
          Command.PASS_FREEZE,
          Command.SKIP_ITEM,
          Command.SKIP_ITEM,
          Command.ACCEPT,
          Command.ACCEPT,
          Command.RETRY_FAILED,
          Command.RETRY_FAILED,
          Command.ABORT_AND_UNDO,
          Command.ABORT_AND_LEAVE);

  static WayOn way(Command command) {
    return switch (command) {
      case RETRY, RETRY_WITH_OTHER_INPUT -> WayOn.RETRY;
      case SKIP -> WayOn.SKIP;
      case CONFIRM -> WayOn.DONE;
      case UNDO -> WayOn.UNDO;
      case CLOSE -> WayOn.CLOSE;
      case PASS_FREEZE -> WayOn.PASS;
      case ACCEPT -> WayOn.ACCEPT;
      case SKIP_ITEM -> WayOn.SKIP_ITEM;
      case RETRY_FAILED -> WayOn.RETRY_FAILED;
      default -> WayOn.ABORT;
    };
  }

  List<Command> options() {
    return ALL.stream().filter(this::isPossible).toList();
  }

  private boolean isPossible(Command command) {
    boolean deniesAnEffect = held.unknown() && effects().findAny().isPresent();
    // A responder can try these without an offer, and the run has to refuse what is not safe.
    boolean tried =
        command == Command.CLOSE
            || (held.path().contains("/")
                && List.of(Command.SKIP_ITEM, Command.RETRY_FAILED).contains(command));
    return (tried || held.ways().contains(way(command)))
        && switch (command) {
          case RETRY_WITH_OTHER_INPUT -> held.changeable().contains("host") && !deniesAnEffect;
          case SKIP -> !deniesAnEffect;
          case CONFIRM -> effects().noneMatch(Effect::running);
          default -> true;
        };
  }

  /** At first people retry. If the step is held again and again, they get past it or give up. */
  Command usual(int times) {
    boolean happened = held.unknown() && effects().findAny().isPresent();
    List<Command> order =
        times <= 2 && !happened
            ? List.of(Command.ACCEPT, Command.RETRY, Command.SKIP, Command.CONFIRM)
            : List.of(Command.SKIP, Command.CONFIRM, Command.UNDO);
    return order.stream()
        .filter(it -> times < 12 && isPossible(it))
        .findFirst()
        .orElse(Command.ABORT_AND_LEAVE);
  }

  /**
   * The effects that the hold is about. An earlier retry has dealt with some, unless the hold says
   * that the run may have forgotten them.
   */
  private Stream<Effect> effects() {
    boolean setBack = held.unknown() && held.whyText().english().contains("was set back");
    return scene
        .targets
        .of(step)
        .filter(effect ->
            !scene.statements.isDealtWith(effect)
                || (setBack && scene.statements.precedesASetBack(effect)));
  }

  /** Does the manual work that the command claims, and returns the fields that go with it. */
  SortedMap<String, Object> prepare(Command command, int degree) {
    boolean script = held.action().startsWith("script.");
    SortedMap<String, Object> fields = new TreeMap<>();
    if (List.of(Command.RETRY, Command.CONFIRM).contains(command)
        && held.whyText().argumentOf("undo.change-may-run", 0).isPresent()) {
      step.undoes().ifPresent(scene.hosts::stopByHand);
    }
    if (command == Command.RETRY_WITH_OTHER_INPUT) {
      if (degree <= 6 || !SimulatedActions.changes(held.action())) {
        fields.put("host", degree % 2 == 0 ? "b" : "d");
      } else {
        fields.put(script ? "env" : "value", script ? Map.of("VALUE", OTHER_VALUE) : OTHER_VALUE);
      }
    } else if (command == Command.RETRY && held.changeable().equals(List.of("receipt"))) {
      fields.put("receipt", "typed-" + scene.click());
    } else if (command == Command.CONFIRM) {
      String receipt = SimulatedActions.changes(held.action()) ? complete() : "";
      Map<String, Object> output =
          Map.of("receipt", receipt, "outputs", Map.of("receipt", receipt), "ready", true);
      held.needed().forEach(name -> fields.put(name, output.getOrDefault(name, "typed")));
    }
    return fields;
  }

  private String complete() {
    Effect effect =
        effects()
            .reduce((_, later) -> later)
            .orElseGet(() ->
                scene.statements.doByHand(
                    step,
                    held.action(),
                    String.valueOf(held.input().getOrDefault("host", held.input().get("text"))),
                    "by hand"));
    effect.whole = true;
    return effect.receipt;
  }
}
