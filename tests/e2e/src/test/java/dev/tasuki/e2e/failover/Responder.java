package dev.tasuki.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.Cli;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts runs, and answers them on the active side after a look at the books. */
final class Responder {
  /** The entry of each run that was started and has not been seen to end. */
  final Map<String, String> open = new LinkedHashMap<>();

  /** What was answered, such as {@code ask-1 done first}. */
  final List<String> answers = new ArrayList<>();

  private final Regions regions;

  Responder(Regions regions) {
    this.regions = regions;
  }

  /** Another one, who looks after these runs. */
  Responder(Regions regions, Map<String, String> runs) {
    this(regions);
    open.putAll(runs);
  }

  String start(String runbook, String entry) {
    String run = regions.active.start(runbook, entry);
    open.put(run, entry);
    return run;
  }

  void awaitRequest(String run) {
    Regions.await(
        () -> show(run),
        () -> regions.active.view(run).filter(it -> !it.open().approvals().isEmpty()).isPresent());
  }

  String show(String run) {
    return regions.active.type("ben", "show " + run).text();
  }

  void order(String words) {
    Cli.Said said = regions.active.type("ben", words);
    assertThat(said.code()).as("%s: %s", words, said.text()).isZero();
  }

  /** The command that approves a run's open request. */
  static String approval(RunView view) {
    return "approve " + request(view) + " --confirm " + view.runbook();
  }

  private static String request(RunView view) {
    return view.id()
        + " --digest "
        + view.open().approvals().getFirst().digest().replace("sha256:", "");
  }

  void deny(String run) {
    order("deny " + request(regions.active.view(run).orElseThrow()) + " --reason no");
  }

  void approve(String run) {
    order(approval(regions.active.view(run).orElseThrow()));
  }

  /** Answers until every run has ended, and returns their last views by entry. */
  Map<String, RunView> finishAll() {
    Map<String, RunView> ended = new LinkedHashMap<>();
    Regions.await(
        () -> String.join("\n", open.keySet().stream().map(this::show).toList()),
        () -> {
          for (String run : List.copyOf(open.keySet())) {
            Optional<RunView> view = regions.active.view(run);
            if (view.filter(it -> it.state().ended()).isPresent()) {
              ended.put(open.remove(run), view.get());
            } else {
              view.ifPresent(this::answer);
            }
          }
          return open.isEmpty();
        });
    return ended;
  }

  /** A command may come too late for its request, and is then given again. */
  private void answer(RunView view) {
    String entry = open.get(view.id());
    if (!view.open().approvals().isEmpty()) {
      give(entry + " approve", approval(view));
    }
    for (HeldStep held : view.open().held()) {
      String step = held.path().substring(held.path().lastIndexOf('/') + 1);
      boolean happened = held.unknown() && regions.effects(entry + "-" + step) > 0;
      String way = happened && held.ways().contains(WayOn.DONE) ? "done" : "retry";
      give(
          entry + " " + way + " " + step,
          way + " " + view.id() + " " + held.path() + " --reason looked");
    }
  }

  private void give(String answer, String command) {
    Cli.Said said = regions.active.type("ben", command);
    if (said.code() == 0) {
      answers.add(answer);
    } else {
      System.out.println(command + ": " + said.text());
    }
  }
}
