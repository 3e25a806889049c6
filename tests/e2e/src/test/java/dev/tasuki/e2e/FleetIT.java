package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.run.RunOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rollout over real OpenSSH, answered in Slack and the terminal. One server has eight addresses.
 */
final class FleetIT {
  @Test
  void eachHostIsChangedOnceThroughARetryASkipAndANewRun(@TempDir Path folder) throws Exception {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    try (SshHosts hosts = new SshHosts(folder.resolve("hosts"));
        Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      SshHost web = hosts.start("web");
      List<String> names =
          Stream.generate(() -> hosts.newLink(web).address()).limit(8).sorted().toList();
      names.subList(0, 2).forEach(name -> web.write("/srv/" + name + ".broken", ""));
      OwnRunbook.install("update-fleet", folder, sandbox);
      sandbox.configure(yaml -> yaml + runner(hosts, names));
      SeenInSlack seen = new SeenInSlack(sandbox);
      seen.slack().waitLonger();
      sandbox.startApplications();
      Gestures hanako = seen.as(DemoPerson.HANAKO);
      Cli taro = new Cli(sandbox, DemoPerson.TARO);
      String run = ManualStart.execute(sandbox, "update-fleet", Map.of(), "a new version");

      ChannelMessage request = seen.message(run, ApprovalReference.APPROVE);
      assertThat(Json.write(request.blocks())).containsOnlyOnce("the disk is full");
      hanako.click(request, ApprovalReference.APPROVE);
      seen.message(run, "2 failed, 4 done, 2 waiting");
      assertThat(taro.say("skip-item", run, names.getLast(), "--reason", "busy"))
          .contains("No change has run on " + names.getLast());
      web.run("rm /srv/*.broken").ofSuccess();
      seen.click(hanako, run, RunButtons.way(WayOn.RETRY_FAILED.word()));
      hanako.awaitWindow("On 2 of them the failed change has already run");
      hanako.submit();

      assertThat(seen.watch().awaitEnd(run).result().english())
          .contains("7 of 8", names.getLast() + " was skipped by taro");
      assertThat(web.read("/srv/updated").lines())
          .containsExactlyInAnyOrderElementsOf(names.subList(0, 7));
      assertThat(taro.show(run)).contains("1 skipped", "7 done", "skipped by taro: busy");
      try (Frontend temporal = new Frontend(sandbox)) {
        RunOutcome result =
            temporal.withKeys().newUntypedWorkflowStub(run).getResult(RunOutcome.class);
        assertThat(result.lastView().map(RunView::changeCount))
            .as("its page needs no replay")
            .contains(7);
      }

      String again =
          Pattern.compile("update-fleet:[\\w:-]+")
              .matcher(taro.say("rerun-failed", run))
              .results()
              .map(MatchResult::group)
              .filter(id -> !id.equals(run))
              .findFirst()
              .orElseThrow();
      seen.watch().approve(again);
      assertThat(seen.watch().awaitEnd(again).state()).isEqualTo(RunState.DONE);
      assertThat(web.read("/srv/updated").lines()).containsExactlyInAnyOrderElementsOf(names);
    }
  }

  private static String runner(SshHosts hosts, List<String> names) {
    return """
    runners:
      fleet:
        ssh: { hosts: %s, known-hosts: "%s" }
        identities: { deploy: { user: deploy, key: "file:%s" } }
        runbooks: [update-fleet]
        targets: [prod-a]
    """
        .formatted(Json.write(names), hosts.knownHosts(), hosts.key("deploy"));
  }
}
