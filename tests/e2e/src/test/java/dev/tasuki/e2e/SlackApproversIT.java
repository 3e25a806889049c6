package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Gestures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user group of Slack and a typed name, from the click to the worker's own check. */
final class SlackApproversIT {
  @Test
  void aUserGroupApprovesWhatIsMildAndAListedPersonTypesTheNameForTheRest(@TempDir Path folder)
      throws Exception {
    try (Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      OwnRunbook.install("mild-and-final", folder, sandbox);
      Files.writeString(
          sandbox.configuration(),
          Files.readString(sandbox.configuration())
              .replace("[hanako, taro]", "{ members: [hanako, taro], slack-group: S0ONCALL }"));
      SeenInSlack seen = new SeenInSlack(sandbox);
      seen.slack().directory().group("S0ONCALL", sandbox.person(DemoPerson.JIRO).slackUser());
      seen.slack().waitLonger();
      sandbox.startApplications();
      Gestures jiro = seen.as(DemoPerson.JIRO);
      Gestures hanako = seen.as(DemoPerson.HANAKO);
      String run = ManualStart.execute(sandbox, "mild-and-final", Map.of(), "a trial");

      ChannelMessage mild = seen.message(run, ApprovalReference.APPROVE);
      assertThat(mild.text()).contains("<!subteam^S0ONCALL>");
      jiro.click(mild, ApprovalReference.APPROVE);
      ChannelMessage last = seen.message(run, ApprovalReference.APPROVE_TYPED);
      type(jiro, last, "prod-a");
      jiro.awaitWindow("has to list you");
      type(hanako, last, "prod-b");
      hanako.awaitWindow("Refused");
      assertThat(seen.watch().awaitApprovalRequest(run).answers()).hasSize(1);
      type(hanako, last, "ｐｒｏｄーａ");

      RunView end = seen.watch().awaitEnd(run);
      assertThat(end.state()).isEqualTo(RunState.DONE);
      assertThat(end.changes()).flatMap(RunChange::approvedBy).containsExactly("jiro", "hanako");
      seen.message(run, "Approved · Say something?");
      seen.message(run, "Approved · Say the last word?");
    }
  }

  private static void type(Gestures who, ChannelMessage request, String name)
      throws InterruptedException {
    who.click(request, ApprovalReference.APPROVE_TYPED);
    who.awaitWindow("Type the name");
    who.fill("text", name).submit();
  }
}
