package dev.tasuki.cli.importer.rundeck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.cli.importer.DocumentText;
import dev.tasuki.cli.importer.DraftIds;
import dev.tasuki.cli.importer.Importer;
import dev.tasuki.cli.importer.markdown.SectionRoles;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RundeckJobsTest {
  private static final Path INPUTS = Path.of("src/test/resources/import/rundeck");

  static List<Importer.Imported> drafts(String name, String text) {
    DocumentText document =
        DocumentText.of(text.getBytes(StandardCharsets.UTF_8), Optional.empty());
    return new Importer(document, name, "@sre", "local", Locale.ENGLISH)
        .drafts(DraftIds.ofFile(name), _ -> new SectionRoles());
  }

  static List<String> checked(String name, String text) {
    List<Importer.Imported> drafts = drafts(name, text);
    drafts.forEach(one -> assertThat(one.errors()).as(one.draft().text()).isEmpty());
    return drafts.stream().map(one -> one.draft().text()).toList();
  }

  /** Each case is the job "A", then lines with what its draft has (=>) and has not (!>). */
  static Stream<Named<String>> cases() throws IOException {
    return Stream.of(Files.readString(INPUTS.resolve("cases.txt")).split("\n\n"))
        .map(text -> Named.of(text.lines().findFirst().orElseThrow(), text));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aJobBecomesWhatItsCaseSays(String text) {
    String job = "name: A\n" + text.replaceAll("(?m)^[=!]> .*$", "");
    String draft = checked("a.yaml", job).getLast().replaceAll("\\s+", " ");
    List<String> expected = text.lines().filter(line -> line.matches("[=!]> .*")).toList();
    assertThat(expected).isNotEmpty();
    for (String line : expected) {
      if (line.startsWith("=")) {
        assertThat(draft).contains(line.substring(3));
      } else {
        assertThat(draft).doesNotContain(line.substring(3));
      }
    }
  }

  @Test
  void theThreeFormatsGiveTheSameDrafts() throws IOException {
    String yaml = Files.readString(INPUTS.resolve("deploy.yaml"));
    String xml = "\uFEFF" + Files.readString(INPUTS.resolve("deploy.xml")).replace("\n", "\r\n");
    String json =
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(JobTree.items(yaml));

    List<String> drafts = checked("jobs", yaml);

    assertThat(drafts).hasSize(2);
    assertThat(drafts.getLast())
        .contains("cron: \"30 2 * * MON-FRI\"", "run: shop-announce", "at-most: 3")
        .doesNotContain("manual task, because tasuki check");
    assertThat(checked("jobs", xml)).isEqualTo(drafts);
    assertThat(checked("jobs", json.replace("  ", "\t"))).isEqualTo(drafts);
  }

  @Test
  void aJobOfAnotherFileIsNamedByTheIdThatItsImportGives() {
    Importer.Imported parent =
        drafts("a.yaml", "{name: A, sequence: {commands: [{jobref: {group: 運用, name: 再起動}}]}}")
            .getFirst();
    String child = drafts("b.yaml", "{group: 運用, name: 再起動, sequence: {}}").getFirst().id();

    assertThat(parent.draft().text()).contains("run: " + child);
    assertThat(parent.draft().decisions().values()).anyMatch(one -> one.contains(child + ".yaml"));
    assertThat(parent.errors()).allMatch(one -> one.code() == RunbookError.FILE_UNKNOWN).hasSize(1);
  }

  @Test
  void aJobTakesNeitherAShippedIdNorThatOfAnotherJob() {
    String jobs = "- {name: Node replace, sequence: {}}\n- {name: nodé_replace, sequence: {}}";

    assertThat(drafts("a.yaml", jobs).stream().map(Importer.Imported::id))
        .doesNotHaveDuplicates()
        .allMatch(id -> id.startsWith("node-replace-job"));
  }

  @Test
  void aFileThatIsNotMadeOfJobsOrIsUnboundedIsRefused() {
    StringBuilder aliases = new StringBuilder("- name: A\n  sequence: &a0 [x, x]\n");
    for (int i = 1; i < 30; i++) {
      aliases.append("  k%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
    }
    refused("a.yaml", aliases.toString(), "too large");
    refused("a.yaml", "- &a {name: A, sequence: *a}", "too large");
    refused("a.yaml", "sequence: " + "[".repeat(9000) + "]".repeat(9000), "too large");
    refused("a.yaml", "- {name: A, sequence: {}}\n- {sequence: {}}", "entry 2 is not a job");
    refused("a.yaml", "- name: A\n  sequence: [", "line 2");
    refused("a.xml", "<joblist>" + "<job>".repeat(9000), "too large");
    refused("a.xml", "<joblist>\n<job></joblist>", "line 2");
    refused("a.xml", "<project><name>A</name></project>", "no \"joblist\"");
    refused(
        "a.xml",
        "<!DOCTYPE joblist [<!ENTITY a SYSTEM 'pom.xml'>]><joblist><job><name>&a;</name></job></joblist>",
        "DOCTYPE");
  }

  private static void refused(String name, String text, String reason) {
    assertThatThrownBy(() -> drafts(name, text))
        .isInstanceOfSatisfying(
            NotUnderstoodException.class,
            why -> assertThat(why.in(Locale.ENGLISH)).contains(reason));
  }
}
