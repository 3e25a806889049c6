package dev.tasuki.workflows.run;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.SharedAnswer;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets the calls of many loop items share activities, and leaves the code of long scripts out of
 * them. The interpreter still orders each call, and gets an event for each. This uses no Temporal.
 */
public final class CallSharing {
  private static final int MOST_CALLS = 50;

  /** A smaller group gains little, and would still have to wait for its slowest call. */
  private static final int USUALLY_FEWEST = 5;

  private static final int LONG_CODE = 512;

  /** Only calls with small inputs share, so that no activity exceeds what Temporal takes. */
  private static final int LONGEST_INPUT = 2_000;

  /** So many calls weigh no more than a single one may. */
  static final int CALLS_OF_ONE_WEIGHT = 10;

  private static final Pattern IN_A_LOOP = Pattern.compile("\\.[0-9]+/");
  private static final Set<CallKind> OF_SCRIPTS =
      EnumSet.of(
          CallKind.LOOK,
          CallKind.RESERVE,
          CallKind.CHANGE,
          CallKind.START_READ,
          CallKind.FOLLOW,
          CallKind.RELEASE);

  private final int fewest;

  /**
   * One activity, and the calls that it stands for.
   *
   * @param call has the id and the options of the first of them
   */
  public record Shared(RunOrder.Call call, List<RunOrder.Call> members) {}

  /**
   * What follows from the end of a shared activity.
   *
   * @param putOff calls that were not begun, which may share again
   * @param alone calls that need an activity of their own, which Temporal can retry
   */
  public record Outcome(
      List<Event> events, List<RunOrder.Call> putOff, List<RunOrder.Call> alone) {}

  public CallSharing() {
    this(USUALLY_FEWEST);
  }

  /** Shares an activity among no fewer calls than this. */
  public CallSharing(int fewest) {
    this.fewest = fewest;
  }

  /**
   * Takes the calls that can share with this one out of the later orders. Empty if it goes alone.
   */
  public Optional<Shared> take(RunOrder.Call first, Collection<RunOrder> later) {
    if (!mayShare(first)) {
      return Optional.empty();
    }
    SortedMap<String, String> code = code(first);
    List<RunOrder.Call> members = new ArrayList<>(List.of(first));
    if (isLight(first)) {
      later.stream()
          .filter(it ->
              it instanceof RunOrder.Call call
                  && isAlike(first, call)
                  && code.equals(code(call))
                  && isLight(call))
          .limit(MOST_CALLS - 1)
          .forEach(it -> members.add((RunOrder.Call) it));
    }
    if (members.size() < fewest) {
      if (code.values().stream().mapToInt(String::length).sum() < LONG_CODE) {
        return Optional.empty();
      }
      members.subList(1, members.size()).clear();
    }
    Set<String> ids = members.stream().map(RunOrder.Call::id).collect(Collectors.toSet());
    later.removeIf(it -> it instanceof RunOrder.Call call && ids.contains(call.id()));
    code.replaceAll((_, text) -> Json.digestOfText(text));
    SharedCall input =
        new SharedCall(
            members.stream().map(it -> action(it).withInput(withoutCode(it))).toList(), code);
    String summary =
        first.summary() + (members.size() == 1 ? "" : " · with " + (members.size() - 1) + " more");
    return Optional.of(
        new Shared(
            new RunOrder.Call(
                first.id(),
                SharedCall.activityOf(first.activity()),
                first.kind(),
                input,
                first.attempt(),
                first.heartbeat(),
                first.total(),
                summary),
            members));
  }

  /** Previews of any action share, and every call of a script but its probe. */
  private static boolean mayShare(RunOrder.Call call) {
    return call.input() instanceof ActionCall action
        && IN_A_LOOP.matcher(action.step()).find()
        && (isScript(call)
            ? OF_SCRIPTS.contains(call.kind())
            : ActionPhase.of(call.activity()) == ActionPhase.LOOK)
        && !List.of(ActionPhase.CLEAN_UP, ActionPhase.RESET_CHECK)
            .contains(ActionPhase.of(call.activity()));
  }

  private static boolean isAlike(RunOrder.Call first, RunOrder.Call call) {
    return call.activity().equals(first.activity())
        && call.kind() == first.kind()
        && call.attempt().equals(first.attempt())
        && mayShare(call)
        && action(call).target().pool().equals(action(first).target().pool());
  }

  /** A Job may wait minutes for its pod, so only scripts on hosts wait for each other. */
  private static boolean isLight(RunOrder.Call call) {
    return (call.kind() == CallKind.LOOK || action(call).input().containsKey("host"))
        && Json.write(withoutCode(call)).length() <= LONGEST_INPUT;
  }

  private static boolean isScript(RunOrder.Call call) {
    return ScriptRules.applyTo(ActionPhase.of(call.activity()).actionOf(call.activity()));
  }

  private static SortedMap<String, String> code(RunOrder.Call call) {
    SortedMap<String, String> code = new TreeMap<>();
    for (String name : isScript(call) ? SharedCall.CODE : List.<String>of()) {
      if (action(call).input().get(name) instanceof String text) {
        code.put(name, text);
      }
    }
    return code;
  }

  private static SortedMap<String, Object> withoutCode(RunOrder.Call call) {
    SortedMap<String, Object> input = new TreeMap<>(action(call).input());
    input.keySet().removeAll(code(call).keySet());
    return input;
  }

  private static ActionCall action(RunOrder.Call call) {
    return (ActionCall) call.input();
  }

  /** Cancelling a shared preview would fail the others, and its answer is ignored anyway. */
  public static boolean isCancelledWith(RunOrder.Call member) {
    return member.kind() != CallKind.LOOK;
  }

  public static Outcome answered(Shared shared, SharedAnswer answer) {
    Outcome outcome = new Outcome(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < shared.members.size(); i++) {
      RunOrder.Call call = shared.members.get(i);
      SharedAnswer.Result result = answer.results().get(i);
      if (result.answer().isPresent()) {
        outcome.events.add(
            new Event.Answered(
                call.id(), Json.convert(result.answer().get(), call.kind().answer())));
      } else if (result.failure().isEmpty()) {
        outcome.putOff.add(call);
      } else if (result.retryable()
          && (call.kind() == CallKind.LOOK || call.kind() == CallKind.RELEASE)) {
        outcome.alone.add(call);
      } else {
        outcome.events.add(
            new Event.Failed(call.id(), Failures.reportedBy(result.failure().get())));
      }
    }
    return outcome;
  }

  /** In a history of 0.6.0, an older worker may have refused the activity as unknown. */
  public static Outcome failed(Shared shared, CallFailure failure) {
    if (failure.code() == RunbookError.ACTION_UNKNOWN && !failure.lost()) {
      return new Outcome(List.of(), List.of(), shared.members);
    }
    return new Outcome(
        shared.members.stream().<Event>map(it -> new Event.Failed(it.id(), failure)).toList(),
        List.of(),
        List.of());
  }
}
