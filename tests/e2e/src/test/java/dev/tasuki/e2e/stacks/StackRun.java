package dev.tasuki.e2e.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.values.json.Json;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run on the stack or the hosts of one name. The provisioners and tasks write a ledger on the
 * host, and the approver adds to it what each request has shown.
 */
record StackRun(StackHost world, String name, String id) {
  static final String STACK = "stack-apply";
  static final String PLAYBOOK = "playbook-apply";

  private static final Pattern SHOWN_WORK =
      Pattern.compile(
          "terraform_data\\.(first|second) (?:will be created|must be replaced|is tainted)"
              + "|TASK \\[(Restart)]");
  private static final int MOST_ANSWERS = 6;

  /** Makes the folder and the empty state, which both users may write. */
  static void prepare(StackHost world, String name, String... stalls) {
    String files = Stream.of(stalls).map(it -> " stall." + it).collect(Collectors.joining());
    var _ =
        world
            .host
            .run(
                "umask 0; mkdir /srv/%1$s; cd /srv/%1$s; touch terraform.tfstate ledger%2$s"
                    .formatted(name, files))
            .ofSuccess();
  }

  static StackRun begin(StackHost world, String runbook, String name, Map<String, Object> more) {
    Map<String, Object> parameters = new TreeMap<>(more);
    parameters.put("name", name);
    return new StackRun(
        world, name, ManualStart.execute(world.sandbox, runbook, parameters, "to try it"));
  }

  static boolean isAtRest(RunView view) {
    return view.state().ended()
        || !view.open().approvals().isEmpty()
        || !view.open().held().isEmpty();
  }

  RunView atRest() {
    return world.runs.await(id, "ends or needs somebody", StackRun::isAtRest);
  }

  RunView now() {
    return world.runs.await(id, "is shown", _ -> true);
  }

  OpenApproval request() {
    RunView view = atRest();
    assertThat(view.open().approvals()).as("%s", view).hasSize(1);
    return view.open().approvals().getFirst();
  }

  void approve() {
    OpenApproval request = request();
    String shown =
        SHOWN_WORK
            .matcher(Json.write(request))
            .results()
            .map(it -> it.group(1) == null ? "restart" : it.group(1))
            .distinct()
            .collect(Collectors.joining(" "));
    onHost("echo approved " + shown + " >>ledger");
    world.runs.approve(id);
    var _ =
        world.runs.await(
            id,
            "takes the approval",
            view ->
                view.open().approvals().stream()
                    .noneMatch(it -> it.revision() == request.revision()));
  }

  /** Approves each request and retries each held step, until the run ends. */
  RunView attend() {
    for (int answers = 0; answers < MOST_ANSWERS; answers++) {
      RunView view = atRest();
      if (view.state().ended()) {
        return view;
      } else if (view.open().held().isEmpty()) {
        approve();
      } else {
        retry(view.open().held().getFirst());
      }
    }
    throw new AssertionError(name + " does not end: " + now());
  }

  /** A killed OpenTofu leaves its lock, which must still be there for a responder to remove. */
  private void retry(HeldStep held) {
    if (held.why().contains("Tasuki never breaks a lock")) {
      onHost("rm .terraform.tfstate.lock.info");
    }
    Recovery.done(world.runs.order(id, DemoPerson.HANAKO, held, WayOn.RETRY));
    var _ = world.runs.await(id, "goes on", view -> !view.open().held().contains(held));
  }

  void awaitStall() {
    assertThat(
            Await.until(
                Duration.ofMinutes(5),
                () -> Files.exists(world.host.file("/srv/" + name + "/reached"))))
        .as(() -> name + " stalls: " + now())
        .isTrue();
  }

  void onHost(String script) {
    var _ = world.host.run("cd /srv/" + name + " && " + script).ofSuccess();
  }

  List<String> ledger() {
    return world.host.read("/srv/" + name + "/ledger").lines().toList();
  }

  /** Each piece of work uses up its entry in the latest approval. */
  void assertOnlyApprovedWorkAndNoOverlap() {
    List<String> open = new ArrayList<>();
    for (String line : ledger()) {
      List<String> words = List.of(line.split(" "));
      if (line.startsWith("approved")) {
        open = new ArrayList<>(words);
      } else {
        assertThat(line.startsWith("work ") && open.remove(words.get(1)))
            .as("\"%s\" is approved in the ledger of %s: %s", line, name, ledger())
            .isTrue();
      }
    }
  }
}
