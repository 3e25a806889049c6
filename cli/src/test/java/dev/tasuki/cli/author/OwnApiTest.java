package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The system and the runbook of {@code docs/write/http.md}, and mistakes in them. */
class OwnApiTest {
  @TempDir private Path folder;

  private static String block(int number) throws IOException {
    return Files.readString(Path.of("../docs/write/http.md"))
        .split("```(yaml\n)?", -1)[number * 2 - 1];
  }

  private void write(String old, String instead) throws IOException {
    Path own = Files.createDirectories(folder.resolve("own"));
    Files.writeString(own.resolve("flag-off.yaml"), block(2).replace(old, instead));
    Files.writeString(
        folder.resolve("tasuki.yml"),
        "runbooks: [own]\nshipped: []\n"
            + block(1).replace(old, instead)
            + LocalCommandsTest.PEOPLE);
  }

  private CommandRun run(String language, String... arguments) {
    return CommandRun.of(
        Map.of("TASUKI_CONFIG", folder.resolve("tasuki.yml").toString(), "LANG", language),
        arguments);
  }

  private CommandRun check(String language) {
    return run(language, "check", folder.resolve("tasuki.yml").toString(), folder + "/own");
  }

  @Test
  void theExampleIsSoundAndIsPinnedWithTheRiskAndRepeatClassThatAreDeclared() throws IOException {
    write("risk: reversible", "risk: reversible");
    assertThat(check("C").out).contains("no problems");
    assertThat(run("C", "describe", "flag-off", "--output", "json").out)
        .contains(
            "system=flags\":{\"name\":\"http.request\",\"risk\":\"reversible\",\"repeat\":\"probe\"");
    assertThat(run("C", "describe", "flag-off", "--manual").out)
        .contains(
            "# Send PUT '/flags/{flag}' to flags: {\"body\":{\"enabled\":false},\"params\":{\"flag\":\"checkout\"}}");
    assertThat(run("ja_JP.UTF-8", "describe", "flag-off", "--manual").out)
        .contains("# flags に GET '/flags/{flag}' を送信する: {");
  }

  @Test
  void withoutTheConfigurationTheCheckSaysWhatItCouldNotCheck() throws IOException {
    write("risk: reversible", "risk: dangerous");
    CommandRun check = CommandRun.of(Map.of(), "check", folder + "/own");
    assertThat(check.code).isZero();
    assertThat(check.out).contains("the paths and risks of these requests are not checked");
  }

  @Test
  void aGateWithoutATargetIsWarnedOfUntilThePolicyNamesAGroup() throws IOException {
    write("- id: switchOff\n", "- id: switchOff\n    gate: Switch it off?\n");
    assertThat(check("C").out).contains("a run without a target has no owner");
    assertThat(check("ja_JP.UTF-8").out).contains("対象のない実行には所有者がいません");
    Files.writeString(
        folder.resolve("tasuki.yml"),
        "policy: { gates: [{ approvers: [\"@dba\"] }] }\n",
        StandardOpenOption.APPEND);
    assertThat(check("C").out).contains("no problems");
  }

  @Test
  void aSystemOnLoopbackIsReportedBeforeAnyApproval() throws IOException {
    write("url: https://", "url: http://127.0.0.1:8080/");
    assertThat(check("C").out).contains("warning", "outbound.allow-loopback");

    Files.writeString(
        folder.resolve("tasuki.yml"),
        "outbound: { allow-loopback: true }\n",
        StandardOpenOption.APPEND);
    assertThat(check("C").out).contains("no problems");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          risk: reversible             | risk: dangerous                  | gate
          risk: reversible,            | query: [env],                    | "risk"
          system: flags                | system: flag                     | did you mean "flags"?
          path: /flags/{flag}          | path: /admin                     | knows no path "/admin"
          path: /flags/{flag}          | path: /flags/${run.id}           | takes no template
          params: { flag: checkout }   | params: { name: checkout }       | has no field "name"
          body: { enabled: false }     | query: { env: prod }             | has no field "env"
          path: /cache/purge           | path: /cache/../purge            | is no path of a request
          path: /cache/purge           | path: /cache/*                   | is no path of a request
          path: /cache/purge           | path: "//elsewhere/purge"        | is no path of a request
          method: POST                 | method: GET                      | GET and HEAD only read
          method: POST                 | method: TRACE                    | is no method
          risk: disruptive             | risk: read                       | only reads has no "idempotency-header"
          risk: reversible             | risk: read                       | a PUT request cannot be a read
          health: /healthz             | signing-name: es                 | account
          risk: disruptive             | headers: [X_Forwarded_Host]      | could send the request elsewhere
          risk: disruptive             | headers: [idempotency-key]       | carries a credential
          risk: disruptive             | idempotency-window: 1m           | write 10m or more
          probe: "/flags/{flag}"       | probe: "/flags/{name}"           | has no placeholder "name"
          health: /healthz             | secret-headers: { X-Key: plain } | secret
          """)
  void aMistakeIsNamedInBothLanguages(String old, String instead, String told) throws IOException {
    write(old, instead);
    CommandRun check = check("C");
    assertThat(check.code).as(check.out).isOne();
    assertThat(check.out).contains(told);
    assertThat(check("ja_JP.UTF-8").out.lines().filter(line -> line.matches(".*(TSK|ヒント|hint).*")))
        .isNotEmpty()
        .allSatisfy(line -> assertThat(line).doesNotContainPattern("(?:[a-z]+ ){2}[a-z]+"));
  }
}
