package dev.tasuki.workflows.run.memo;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A memo entry that says what a run needs from users.
 *
 * @param who the groups whose members may answer, sorted; empty for a held step, which waits for
 *     the target's owner
 * @param number how many such requests are open
 * @param since when the oldest was opened
 */
public record Waiting(What what, List<String> who, int number, Instant since) {
  /**
   * The maximum number of entries. If a run waits for more groups, only the longest waits are
   * listed.
   */
  private static final int MOST = 10;

  /** What is waited for. */
  public enum What {
    /** An answer at a gate or to a form. */
    @JsonProperty("question")
    QUESTION,
    /** An order for a held step. */
    @JsonProperty("hold")
    HOLD,
    /** Chat: the last message of the run did not get there. */
    @JsonProperty("message")
    MESSAGE
  }

  public Waiting {
    who = List.copyOf(who);
  }

  /**
   * Approval requests and held steps of a run.
   *
   * @param asked the approvals of an approval request that count as waited for
   */
  static List<Waiting> of(RunView view, Function<OpenApproval, List<List<String>>> asked) {
    SortedMap<String, Waiting> requests = new TreeMap<>();
    for (OpenApproval request : view.open().approvals()) {
      List<String> who =
          asked.apply(request).stream().flatMap(Collection::stream).distinct().sorted().toList();
      add(requests, What.QUESTION, who, request.asked());
    }
    for (OpenForm form : view.open().forms()) {
      add(requests, What.QUESTION, form.who().stream().distinct().sorted().toList(), form.asked());
    }
    SortedMap<String, Waiting> holds = new TreeMap<>();
    view.open().held().forEach(held -> add(holds, What.HOLD, List.of(), held.since()));
    List<Waiting> all = new ArrayList<>(requests.values());
    all.addAll(holds.values());
    return all.stream().sorted(Comparator.comparing(Waiting::since)).limit(MOST).toList();
  }

  private static void add(
      SortedMap<String, Waiting> all, What what, List<String> who, Instant since) {
    all.merge(String.join(" ", who), new Waiting(what, who, 1, since), Waiting::with);
  }

  private Waiting with(Waiting other) {
    return new Waiting(
        what, who, number + other.number, since.isBefore(other.since) ? since : other.since);
  }
}
