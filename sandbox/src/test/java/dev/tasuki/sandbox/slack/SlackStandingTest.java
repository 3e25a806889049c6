package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.slack.run.RunButtons;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SlackStandingTest {
  @AutoClose private final SlackFixture fixture;
  private final Gestures alice;

  SlackStandingTest() throws IOException {
    fixture = new SlackFixture();
    alice = fixture.slack.as(SlackFixture.ALICE);
  }

  @Test
  void theWindowHidesNothingAndGrantsWhatItHasShown() throws Exception {
    fixture.standing.script = "echo a" + Character.toString(0x202E);
    fixture.standing.line = "area: <!here>" + Character.toString(0x200D);
    alice.command("standing");
    alice.awaitWindow("sa-1");
    alice.clickInWindow(RunButtons.SHOW_STANDING, "sa-1");
    assertThat(alice.awaitWindow("Script #1").json().toString())
        .contains("echo a<U+202E>", "invisible characters", "U+200D")
        .doesNotContain("<!channel>", "<!here>");
    alice.fill("reason", "fine").submit();
    alice.awaitTold("sa-1");
    assertThat(fixture.standing.orders).containsExactly(new GrantRequest(2, "sha256:1", "fine"));
  }

  @ParameterizedTest
  @CsvSource({"30000, 1", "1, 3000"})
  void whatDoesNotFitCannotBeGranted(int script, int line) throws Exception {
    fixture.standing.script = "x".repeat(script);
    fixture.standing.line = "x".repeat(line);
    alice.command("standing grant sa-1");
    assertThat(alice.awaitWindow("too long for Slack").json().toString())
        .contains("tasuki standing grant sa-1")
        .doesNotContain("sha256:1", "\"submit\":{");
  }

  @Test
  void aRequestHasTheOptionsOfTheTerminal() throws Exception {
    alice.command(
        "standing request Tidy --target prod-a --integration main --alert A,B --allow days=1..5 —allow target=* --input host=a,b --accept-loss local-data --most-objects 2 --per-day 1 --until 2027-03-31T18:00+09:00 --reason \"each night\"");
    alice.awaitWindow("sa-1");
    assertThat(fixture.standing.orders)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clickId")
        .containsExactly(
            new StandingRequest(
                "tidy",
                Optional.of("prod-a"),
                Optional.of("main"),
                Optional.of("A,B"),
                new TreeMap<>(Map.of("days", "1..5", "target", "*")),
                new TreeMap<>(Map.of("host", "a,b")),
                List.of("local-data"),
                Optional.of(2),
                Optional.of(1),
                Optional.of(Instant.parse("2027-03-31T09:00:00Z")),
                "each night",
                ""));
  }

  @ParameterizedTest
  @CsvSource({
    "--per-day many, whole number",
    "--until soon, cannot read the end",
    "--perday 1, perday",
    "--allow days, needs a name and a bound",
    "--allow days=1 2, lists the options"
  })
  void anUnclearRequestIsNotSent(String options, String answer) throws Exception {
    alice.command("standing request tidy --reason x " + options);
    alice.awaitTold(answer);
    assertThat(fixture.standing.orders).isEmpty();
  }
}
