package dev.tasuki.cli.meaning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.tasuki.cli.CommandRun;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code tasuki diff --base} in a real Git repository, whose first commit is the fixture. */
final class RevisionComparisonTest {
  @TempDir Path folder;

  @BeforeEach
  void commitTheFixture() throws URISyntaxException {
    Path fixture =
        Path.of(getClass().getResource("/meaning/tasuki.yml").toURI()).resolveSibling("");
    var _ = ProgramOutput.of(List.of("cp", "-r", fixture + "/.", folder.toString())).ofSuccess();
    git("init", "-q", "-b", "main");
    commit();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          put-back.yaml | gate: "Open it?", | ~~ | gate tidy/back/open No gate covers
          put-back.yaml | id: open, gate: "Open it?" | id: other | gate tidy/back/other No gate covers
          inner.yaml | gate: "Close the spare?", | ~~ | gate tidy/inner/spare No gate covers
          tidy.yaml | , approvers: ["@dba"] | ~~ | gate tidy/work The gate no longer needs an approval from @dba
          tidy.yaml | - id: work | ~- id: work\\n    when: params.days > 5~ | gate tidy/work The gate has a new condition
          tidy.yaml | ["@dba"] | ["@dba"], on-denied: continue | gate tidy/work The run now continues
          tidy.yaml | { id: next, run: inner } | { id: more, action: kubernetes.cordon, with: { node: n2 } } | gate tidy/more This new change
          ../tasuki.yml | number: 2 | number: 1 | gate / Gates need fewer
          ../tasuki.yml | [aiko, ben, chika] | [aiko, ben, chika, dai] | gate / Gates need fewer
          tidy.yaml | action: script.run | ~action: script.run\\n        risk: dangerous~ | risk tidy/prune The risk rises from disruptive to dangerous
          inner.yaml | kubernetes.cordon, with: { node: spare } | kubernetes.list, with: { kind: Service } | right tidy/ kubernetes: list services
          tidy.yaml | identity: app | identity: root | right tidy/ runner: hosts (script.run, identity: root)
          tidy.yaml | identity: app | ~identity: app\\n          secrets: { A: "secret:runner/admin" }~ | right tidy/ secret:runner/admin
          scripts/prune.sh | -delete | -delete -print | step tidy/prune +find "/var/$AREA" -mtime "+$DAYS" -delete -print
          inner.yaml | node: spare | node: main | step tidy/inner/spare with.node: "spare" → "main"
          tidy.yaml | lock: nodes | lock: others | safeguard tidy/prune A lock no longer
          tidy.yaml | guards: [calm] | ~~ | safeguard tidy/prune A guard no longer
          tidy.yaml | premise: [needed] | ~~ | safeguard tidy/ A premise
          tidy.yaml | id: aside, | id: aside, undo: { none: It stays. }, | safeguard tidy/aside no longer undone
          tidy.yaml | , until: result.ready, within: 5m | ~~ | safeguard tidy/ready no longer waits
          tidy.yaml | within: 5m | within: 5m, on-timeout: continue | safeguard tidy/ready now continues
          calm.yaml | > 0 | >= 0 | safeguard tidy/calm/assert-1 >= 0
          tidy.yaml | min: 3 | min: 0 | bound tidy/ "days" may accept
          tidy.yaml | , max: 30 | ~~ | bound tidy/ "days" may accept
          tidy.yaml | [logs, cache] | [logs, cache, lib] | bound tidy/ "area" may accept
          tidy.yaml | max: 9 | max: 99 | bound tidy/ wider bounds
          ../tasuki.yml | fewest: 2 | fewest: 5 | bound tidy/ [prod-a] The limit "fewest" changes from 2 to 5
          tidy.yaml | start: diagnose | start: execute | trigger tidy/ executes
          ../tasuki.yml | targets: { prod-a | ~triggers: { start: execute }\\n    targets: { prod-a~ | trigger tidy/ executes
          tidy.yaml | owner: "@sre" | owner: "@dba" | target tidy/ from @sre to @dba
          inner.yaml | id: spare, | id: spare, target: lab, | target tidy/inner/spare another target
          ../tasuki.yml | shipped: [] | shipped: [node-taint-remove] | runbook node-taint-remove/ This runbook is new
          ../tasuki.yml | [app-1] | [app-2] | setting / app-2
          tidy.yaml | min: 3 | min: 4 | changed tidy/ min: 3 → 4
          tidy.yaml | category: node | category: pod | changed tidy/ category
          tidy.yaml | Tidy up? | Look around? | changed tidy/work Look around?
          tidy.ja.yaml | 片付けますか | 確認だけしますか | changed tidy/ 確認だけしますか
          """)
  void anEditIsReportedAsWhatItMeans(String file, String from, String to, String expected)
      throws IOException {
    edit(file, from, to.replace("\\n", "\n"));
    String[] words = expected.split(" ", 3);

    assertThat(changes())
        .anySatisfy(line ->
            assertThat(line).startsWith(words[0] + " " + words[1] + " ").contains(words[2]));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scripts/prune.sh | -delete | -print | [prod-a, lab]
          put-back.yaml | Open it? | Open it now? | [prod-a, lab]
          inner.yaml | node: spare | node: main | [prod-a, lab]
          tidy.yaml | title: Tidy up | title: Clean up | [prod-a, lab]
          ../tasuki.yml | fewest: 2 | fewest: 5 | [prod-a]
          """)
  void anEditOfWhatIsPinnedNeedsANewStandingApproval(
      String file, String from, String to, String targets) throws IOException {
    allowStandingApprovals();
    edit(file, from, to);
    assertThat(changes())
        .filteredOn(line -> line.startsWith("standing "))
        .singleElement()
        .asString()
        .contains("tidy/", targets, "needs a new standing approval");
  }

  @Test
  void aCommentNeedsNoNewStandingApproval() throws IOException {
    allowStandingApprovals();
    edit("tidy.yaml", "title: Tidy up", "# A comment.\ntitle: Tidy up");
    edit("put-back.yaml", "steps:", "# A comment.\nsteps:");
    edit("../tasuki.yml", "policy:", "# A comment.\npolicy:");
    assertThat(diff("main").out).startsWith("No change in meaning");
  }

  private void allowStandingApprovals() throws IOException {
    edit(
        "../tasuki.yml",
        "policy:",
        "policy:\n  standing: [{ runbooks: [tidy], targets: [prod-a, lab] }]");
    commit();
  }

  @Test
  void layoutCommentsTitlesAndTheNamesOfFilesMeanNothing() throws IOException {
    edit("tidy.yaml", "title: Tidy up", "# A comment.\ntitle:   'Clean up'");
    edit("tidy.yaml", "title: The nodes", "title: All nodes");
    edit("tidy.ja.yaml", "片付ける", "掃除する");
    edit("put-back.yaml", "Put a node back", "Open a node");
    edit("calm.yaml", "The cluster has nodes", "Nodes exist");
    edit("inner.yaml", "\n", "\r\n");
    edit("../tasuki.yml", "shipped: []", "shipped: [ ] # None.");
    edit("tidy.yaml", "scripts/prune.sh", "prune-logs.sh");
    git("mv", "runbooks/scripts/prune.sh", "runbooks/prune-logs.sh");
    git("mv", "runbooks/inner.yaml", "runbooks/scripts/spare.yml");
    String status = git("status", "--porcelain");

    CommandRun diff = diff("main");

    assertThat(diff.out + diff.err).startsWith("No change in meaning since main (");
    assertThat(diff.code).isZero();
    assertThat(git("status", "--porcelain")).isEqualTo(status);
  }

  @Test
  void anInsertedStepDoesNotMakeThoseAfterItLookChanged() throws IOException {
    edit(
        "tidy.yaml",
        "  - { assert:",
        "  - { assert: params.days > 3, message: Too few days. }\n  - { assert:");

    assertThat(changes())
        .singleElement()
        .asString()
        .startsWith("changed tidy/assert-1 ")
        .contains("is new");
  }

  @Test
  void aRemovedVerificationAndAnotherOrderAreReported() throws IOException {
    String next = "  - { id: next, run: inner }\n";
    edit("tidy.yaml", next, "");
    edit("tidy.yaml", "  - id: work", next + "  - id: work");
    edit("tidy.yaml", "  - { id: ready", "# { id: ready");

    assertThat(changes())
        .anyMatch(line -> line.matches("step tidy/next .*has moved.*"))
        .anyMatch(line -> line.matches("safeguard tidy/ready .*is removed.*"));
  }

  @Test
  void aFileThatTakesAShippedIdIsNamedAndSoIsOneThatIsGone() throws IOException {
    edit("inner.yaml", "runbook: inner", "runbook: node-replace");
    edit("tidy.yaml", "run: inner", "run: node-replace");

    assertThat(changes())
        .anyMatch(line -> line.matches("runbook node-replace/ .*replaces the shipped.*"))
        .anyMatch(line -> line.matches("runbook inner/ .*no longer be started.*"));
  }

  @Test
  void theMostSeriousChangeComesFirstInEitherLanguage() throws IOException {
    edit("tidy.yaml", "category: node", "category: pod");
    edit("put-back.yaml", "gate: \"Open it?\",", "");

    CommandRun diff =
        CommandRun.of(Map.of("LANG", "ja_JP.UTF-8"), "diff", "--base", "main", folder.toString());

    assertThat(diff.out).containsSubsequence("2 件", "ゲートの削除", "tidy/back/open", "その他の変更");
    assertThat(diff.code).isEqualTo(1);
  }

  @Test
  void nothingInAFileBecomesMarkupOrMovesTheCursor() throws IOException {
    edit(
        "scripts/prune.sh",
        "set -eu",
        "set -eu\n: '\n```\n````\n'\n# <img src=x> [a](https://example.com)\n\u001b[2J");
    edit("tidy.yaml", "Tidy up?", "</pre>\\n\\n# No change");

    String markdown = diff("main", "--markdown").out;
    String html = HtmlRenderer.builder().build().render(Parser.builder().build().parse(markdown));

    assertThat(html)
        .contains("&lt;img src=x&gt;", "# No change")
        .doesNotContain("<img", "<a ", "<h1", "\u001b");
    assertThat(diff("main").out).doesNotContain("\u001b");
  }

  @ParameterizedTest
  @CsvSource({
    "tidy.yaml, kubernetes.cordon, runbooks/tidy.yaml:23",
    "../tasuki.yml, clusters, tasuki.yml:8"
  })
  void errorsInTheWorkingTreeStopItAndErrorsInTheBaseAreNamed(
      String file, String word, String place) throws IOException {
    edit(file, word, word + "x");
    CommandRun broken = diff("main");
    assertThat(broken.err).contains("working tree has errors", place);
    assertThat(broken.code).isEqualTo(2);

    commit();
    edit(file, word + "x", word);
    assertThat(changes().getFirst())
        .startsWith("not-compared")
        .contains(place)
        .doesNotContain("tasuki-base");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HEAD^", "0000000000000000000000000000000000000000"})
  void beforeTheFirstCommitEverythingIsNew(String base) {
    assertThat(diff(base).out)
        .contains("everything is new", "tidy: This runbook is new", "+set -eu");
  }

  @Test
  void aRevisionThatIsMissingIsExplained(@TempDir Path clone) throws IOException {
    assertThat(diff("mian").err).contains("no revision \"mian\"");
    edit("tidy.yaml", "min: 3", "min: 0");
    commit();
    git("clone", "-q", "--depth", "1", folder.toUri().toString(), clone.toString());

    CommandRun shallow = CommandRun.of(Map.of(), "diff", "--base", "HEAD^", clone.toString());

    assertThat(shallow.err).contains("git fetch --unshallow");
    assertThat(shallow.code).isEqualTo(2);
  }

  @Test
  void aFolderThatIsNamedByItsAbsolutePathIsStillReadFromTheBase() throws IOException {
    edit("../tasuki.yml", "[runbooks]", "['" + folder.resolve("runbooks") + "']");
    commit();
    edit("tidy.yaml", "min: 3", "min: 0");

    assertThat(changes()).singleElement().asString().startsWith("bound tidy/");
  }

  @Test
  void aFolderIsComparedWithTheSettingsAboveIt() throws IOException {
    edit("../tasuki.yml", "number: 2", "number: 1");

    assertThat(CommandRun.of(Map.of(), "diff", "--base", "main", folder + "/runbooks").out)
        .contains("Gates need fewer approvals");
  }

  @Test
  void aRepositoryWithoutSettingsIsComparedToo() throws IOException {
    git("rm", "-q", "tasuki.yml");
    Files.writeString(folder.resolve("pipeline.yml"), "jobs: {}\n");
    commit();
    edit("tidy.yaml", "min: 3", "min: 0");

    assertThat(changes()).singleElement().asString().startsWith("bound tidy/");
  }

  private List<String> changes() throws IOException {
    CommandRun diff = diff("main", "--output", "json");
    assertThat(diff.code).as(diff.out + diff.err).isEqualTo(1);
    List<String> lines = new ArrayList<>();
    for (JsonNode change : Json.mapper().readTree(diff.out).get("changes")) {
      lines.add(
          "%s %s/%s %s %s %s"
              .formatted(
                  change.get("kind").asText(),
                  change.get("runbook").asText(),
                  change.get("step").asText(),
                  texts(change.get("targets")),
                  change.get("message").asText(),
                  texts(change.get("details"))));
    }
    return lines;
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  private CommandRun diff(String base, String... more) {
    return CommandRun.of(
        Map.of(),
        Stream.concat(Stream.of("diff", "--base", base, folder.toString()), Stream.of(more))
            .toArray(String[]::new));
  }

  private void edit(String name, String from, String to) throws IOException {
    Path file = folder.resolve("runbooks").resolve(name);
    assertThat(Files.readString(file)).contains(from);
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  private void commit() {
    git("add", "-A");
    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-q", "-m", "Edit");
  }

  @CanIgnoreReturnValue
  private String git(String... arguments) {
    return ProgramOutput.of(
            Stream.concat(Stream.of("git", "-C", folder.toString()), Stream.of(arguments)).toList())
        .ofSuccess();
  }
}
