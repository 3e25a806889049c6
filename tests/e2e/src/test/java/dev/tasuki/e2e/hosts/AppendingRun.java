package dev.tasuki.e2e.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.json.Json;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A run whose script appends a line to a file of its own, and can be stalled before or after. */
record AppendingRun(HostsSandbox world, String id, String file) {
  static final String BEFORE = ".before";
  static final String AFTER = ".after";

  private static final String LINE =
      "it's \"日本語\" $(touch /srv/ran) `touch /srv/ran` ${HOME} \\n %s *\nEND\n'; touch /srv/ran #";
  private static final AtomicInteger FILES = new AtomicInteger();

  static AppendingRun begin(HostsSandbox world, String runbook, String host) {
    String file = "file-" + FILES.incrementAndGet();
    return new AppendingRun(
        world,
        world.begin(runbook, Map.of("host", host, "file", file, "line", LINE)),
        "/srv/" + file);
  }

  private RunView awaitUser() {
    return world.runs.await(
        id,
        "asks",
        now ->
            !now.open().approvals().isEmpty()
                || !now.open().held().isEmpty()
                || now.state().ended());
  }

  void approveIfAsked() {
    if (!awaitUser().open().approvals().isEmpty()) {
      world.runs.approve(id);
    }
  }

  void approve() {
    RunView view = awaitUser();
    assertThat(view.open().approvals()).as("%s", view).hasSize(1);
    world.runs.approve(id);
  }

  /** Approves it, and waits until the script stalls at {@link #BEFORE} or {@link #AFTER}. */
  AppendingRun runUntil(String point) {
    world.web.write(file + point, "");
    approve();
    var _ =
        world.runs.await(
            id,
            "reaches " + point,
            view -> {
              assertThat(view.open().held()).isEmpty();
              return Files.exists(world.web.file(file + point + ".reached"));
            });
    return this;
  }

  void unstall() {
    var _ = world.web.run("rm -f " + file + BEFORE + " " + file + AFTER).ofSuccess();
  }

  /** Whether the child process in which the script stalls is alive. */
  boolean isStalling() {
    return world.web.run("busybox ps -o args").ofSuccess().contains(file + ".");
  }

  boolean hasEnded() {
    return world.runs.await(id, "is shown", _ -> true).state().ended();
  }

  void assertLines(int count) {
    assertThat(world.web.read(file)).as(id).isEqualTo((LINE + "\n").repeat(count));
    assertThat(world.web.file("/srv/ran")).doesNotExist();
  }

  void assertRanOnceWithItsResult() {
    RunView end = world.awaitDone(id);
    assertLines(1);
    assertThat(end.results().outputs())
        .containsEntry("summary", "7 app " + HostsSandbox.TOKEN.length());
    assertThat(end.results().outputs().get("stdout")).asString().containsOnlyOnce("appended with");
    assertThat(end.changes()).singleElement().matches(RunChange::certain);
    assertThat(Json.write(end)).doesNotContain(HostsSandbox.TOKEN);
  }
}
