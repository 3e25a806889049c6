package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.CommitStore;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.FakeGitServer.Product;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker is killed at each change of a fix in Git, and of its undo. Nobody has to be asked. */
@OnlyInLongSuite
@Tag(LongSuite.KILLS)
final class GitMatrixIT {
  private static final List<String> FIX =
      List.of("create branches", "open pull-requests", "merge pull-requests");
  private static final List<String> UNDONE =
      List.of("create branches", "open pull-requests", "close pull-requests", "delete branches");

  private static final String RUNBOOK =
      """
      runbook: revert
      title: Revert a commit
      category: test
      owner: "@sre"
      target: none
      steps:
        - id: commit
          action: git.commit
          with: { repository: %1$s, base: main, branch: tasuki/fix, revert: "%2$s" }
        - id: open
          action: git.open-pull-request
          with: { repository: %1$s, base: main, branch: tasuki/fix, title: Revert it }
      """;

  private static final String THEN_MERGE =
      """
        - id: merge
          lock: %1$s
          gate: Merge it?
          action: git.merge
          with: { repository: %1$s, base: main, branch: tasuki/fix }
          undo: { none: A merge stays. }
        - id: merged
          action: git.pull-request
          with: { repository: %1$s, base: main, branch: tasuki/fix }
          until: result.state == "merged"
          within: 1m
      """;

  private static final String THEN_FAIL =
      """
        - finish: { outcome: failed, message: It is to be taken back }
      """;

  @AutoClose private final FakeGitServer github = new FakeGitServer(Product.GITHUB);
  @AutoClose private final FakeGitServer gitlab = new FakeGitServer(Product.GITLAB);
  @AutoClose private final Rig rig = new Rig();

  private record Hit(
      String run, FakeGitServer server, boolean merges, String change, At at, Barrier barrier) {
    HostedProject project() {
      return server.project("acme/" + run);
    }
  }

  @Test
  void aKilledWorkerLeavesOneBranchOnePullRequestAndOneMerge(@TempDir Path folder)
      throws IOException {
    List<Hit> hits = new ArrayList<>();
    StringBuilder systems = new StringBuilder("outbound: { allow-loopback: true }\nsystems:\n");
    for (FakeGitServer server : List.of(github, gitlab)) {
      String kind = server.equals(github) ? "github" : "gitlab";
      Path token = Files.writeString(folder.resolve(kind), server.token());
      Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
      for (String change : Stream.concat(FIX.stream(), UNDONE.stream()).distinct().toList()) {
        for (At at : List.of(At.DURING_CALL, At.ON_ITS_WAY, At.AFTER_EFFECT)) {
          hits.add(hit(rig.name(kind), server, change, at));
          systems.append(system(hits.getLast().run(), kind, server.url(), token));
        }
      }
    }
    rig.systems(systems.toString());
    rig.startWorker("a", rig.temporalPort());
    hits.forEach(hit -> rig.start(hit.run(), runbook(hit)));
    // They set out together, so that no request is held until its sender gives up.
    Together.each(hits, hit -> rig.person(hit.run()).awaitApprovalRequest());
    Together.each(hits, this::approveUntilHit);

    rig.killWorker("a");
    for (Hit hit : hits) {
      if (hit.at() == At.ON_ITS_WAY) {
        hit.barrier().release();
      } else {
        hit.barrier().drop();
      }
    }
    rig.startWorker("a", rig.temporalPort());

    Together.each(hits, this::assertEachChangeOnce);
  }

  /** Each run has a system of its own, since only a few requests may wait for one. */
  private static String system(String run, String kind, String url, Path token) {
    return """
      %1$s: { kind: %2$s, url: "%3$s", token: "file:%4$s", repositories: { %1$s: { project: acme/%1$s, paths: ["."] } } }
    """
        .formatted(run, kind, url, token);
  }

  private static Hit hit(String run, FakeGitServer server, String change, At at) {
    Pattern ofRun = Pattern.compile("/acme/" + run + "[./]");
    Barrier barrier =
        server.hold(
            request ->
                ofRun.matcher(request.path()).find()
                    && FakeGitServer.change(request).equals(Optional.of(change)),
            at == At.AFTER_EFFECT ? Moment.AFTER_EFFECT : Moment.BEFORE_EFFECT);
    return new Hit(run, server, FIX.contains(change), change, at, barrier);
  }

  private static PinnedRunbook runbook(Hit hit) {
    var _ = hit.project().commit("main", "taro", "Release 1.7", Map.of("version", "1.7\n"));
    String bad = hit.project().commit("main", "taro", "Release 1.8", Map.of("version", "1.8\n"));
    String text = (RUNBOOK + (hit.merges() ? THEN_MERGE : THEN_FAIL)).formatted(hit.run(), bad);
    if (!hit.change().startsWith("merge")) {
      String step = hit.change().startsWith("create") ? "- id: commit" : "- id: open";
      text = text.replace(step, step + "\n    gate: Go on?");
    }
    RunbookChecker.Outcome checked =
        RunbookChecker.check(new SourceText("revert.yaml", text), StandardCatalogue.get());
    return checked.runbook().orElseThrow(() -> new AssertionError(checked.problems())).pin();
  }

  private void approveUntilHit(Hit hit) {
    Responder person = rig.person(hit.run());
    person.await(
        "sends " + hit.change(),
        view -> {
          person.decide(view);
          return hit.barrier().reached();
        });
  }

  private void assertEachChangeOnce(Hit hit) {
    Responder person = rig.person(hit.run());
    RunView end =
        person.await(
            "ends or is held",
            view -> {
              person.decide(view);
              return view.state().ended() || !view.open().held().isEmpty();
            });

    assertThat(end.state())
        .as("%s: %s", hit, end)
        .isEqualTo(hit.merges() ? RunState.DONE : RunState.FAILED);
    assertThat(hit.server().effects().effects())
        .filteredOn(effect -> effect.name().startsWith("acme/" + hit.run() + "/"))
        .extracting(effect -> effect.verb() + " " + effect.resource())
        .as("%s: %s", hit, end)
        .isEqualTo(hit.merges() ? FIX : UNDONE);
    assertThat(end.changes())
        .extracting(RunChange::path)
        .as("%s", hit)
        .contains("commit", hit.merges() ? "merge" : "open");
    CommitStore commits = hit.project().commits();
    assertThat(commits.files(commits.tip("main").orElseThrow()))
        .containsEntry("version", hit.merges() ? "1.7\n" : "1.8\n");
    rig.journal.assertComplete(end);
  }
}
