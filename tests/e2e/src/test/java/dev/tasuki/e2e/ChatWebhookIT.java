package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An installation without Slack, whose only chat is the incoming webhook of Teams. */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class ChatWebhookIT {
  private static final String SIGNATURE = "sig=planted-signature";
  private static final String CONSOLE = "https://tasuki.example.com";

  private final List<String> posted = new CopyOnWriteArrayList<>();

  @AutoClose
  private final LoopbackHttp teams =
      LoopbackHttp.start(
          0,
          request -> {
            boolean signed = request.query().equals(SIGNATURE);
            if (signed) {
              posted.add(request.body().text());
            }
            return Optional.of(LoopbackHttp.Response.text(signed ? 202 : 401, ""));
          });

  @Test
  void runsAndIncidentsAreAnnouncedThere(@TempDir Path folder) throws IOException {
    Path secret =
        Files.writeString(folder.resolve("webhook"), teams.url() + "/invoke?" + SIGNATURE + "\n");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    try (Sandbox sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")))) {
      String chat = "  chat: { kind: teams, webhook: \"file:%s\" }\n".formatted(secret);
      sandbox.configure(yaml ->
          yaml.replaceFirst(
                  "\nslack:\n(  .*\n)+", "\nconsole: { url: \"%s\" }\n".formatted(CONSOLE))
              .replace("\nsystems:\n", "\nsystems:\n" + chat));
      assertThat(sandbox.configuration()).content().contains(chat).doesNotContain("\nslack:");
      sandbox.startApplications();
      Recovery recovery = Recovery.ofSomeNode(sandbox);
      String run = recovery.alert();
      awaitPosted("Approval needed");
      assertThat(posted)
          .singleElement()
          .asString()
          .contains(
              recovery.node(),
              "terminates instance",
              CONSOLE + "/console/runs/" + run.replace(":", "%3A"));

      recovery.approve(run);
      assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.DONE);
      awaitPosted("on prod-a: done");
      assertThat(posted).hasSize(2);

      Cli hanako = new Cli(sandbox, DemoPerson.HANAKO);
      assertThat(hanako.say("incident", "open", "Checkout fails", "--severity", "sev2"))
          .doesNotContain("tasuki: ");
      assertThat(hanako.say("incident", "status-update", "1", "We are looking"))
          .doesNotContain("tasuki: ");
      awaitPosted("Status update from hanako: We are looking");
      assertThat(posted.getLast()).contains(CONSOLE + "/console/incidents/INC-");
      assertThat(sandbox.slack().fake().calls()).isEmpty();
    }
  }

  private void awaitPosted(String text) {
    var _ = Await.until(Duration.ofMinutes(2), () -> posted.toString().contains(text));
    assertThat(posted.toString()).contains(text);
  }
}
