package dev.tasuki.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.check.CheckedRunbook;
import dev.tasuki.definition.RunbookDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/runbooks} says what the shipped runbooks say. */
final class RunbookPagesTest {
  private static final Path PAGES = Path.of("..", "docs", "runbooks");
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());

  /** Where a condition compares what names an alert. */
  private static final Pattern NAMING =
      Pattern.compile(
          "\\.(?:alertname|name|metric|eventName)(?: == | in |\\.\\w+\\()(\\[[^]]*]|\"[^\"]*\"|'[^']*')");

  private static final Pattern QUOTED = Pattern.compile("[\"']([^\"']+)[\"']");

  @Test
  void eachRunbookHasItsPage() throws IOException {
    for (CheckedRunbook runbook : SHIPPED.runbooks().values()) {
      compare(runbook.definition().id() + ".md", RunbookPage.of(runbook));
    }
    assertThat(PAGES.toFile().list()).hasSize(SHIPPED.runbooks().size() + 1);
  }

  @Test
  void theIndexLeadsToThem() throws IOException {
    String index = Files.readString(PAGES.resolve("README.md"));
    List<RunbookDefinition> all =
        SHIPPED.runbooks().values().stream().map(CheckedRunbook::definition).toList();
    Comparator<List<String>> byFirst = Comparator.comparing(List::getFirst);
    compare(
        "README.md",
        index.substring(0, index.indexOf(RunbookPage.GENERATED))
            + RunbookPage.GENERATED
            + RunbookPage.table(
                "By symptom",
                "category | what you see | 症状 | runbook",
                SHIPPED.runbooks().values().stream()
                    .map(RunbookPagesTest::symptoms)
                    .sorted(byFirst))
            + RunbookPage.table(
                "By alert",
                "alert, metric or event | source | runbook",
                all.stream().flatMap(RunbookPagesTest::alerts).sorted(byFirst))
            + RunbookPage.table(
                "By the name of the problem",
                "name | runbook",
                Files.readAllLines(Path.of("src/test/resources/trouble-names.txt")).stream()
                    .map(RunbookPagesTest::served)));
  }

  private static List<String> symptoms(CheckedRunbook runbook) {
    RunbookDefinition it = runbook.definition();
    assertThat(it.symptoms()).as("symptoms of %s", it.id()).isNotEmpty();
    return List.of(
        Objects.requireNonNull(ShippedFiles.folders().get(it.id())),
        String.join("; ", it.symptoms()),
        String.join("、", runbook.definition("ja").symptoms()),
        link(it.id()));
  }

  private static Stream<List<String>> alerts(RunbookDefinition it) {
    return it.triggers().stream()
        .flatMap(
            trigger ->
                NAMING
                    .matcher(trigger.when().text().replaceAll("\\s+", " "))
                    .results()
                    .flatMap(names -> QUOTED.matcher(names.group(1)).results())
                    .map(
                        name ->
                            List.of("`" + name.group(1) + "`", trigger.source(), link(it.id()))));
  }

  /** Of a line {@code names = ids}. What no runbook serves names a page of the manual. */
  private static List<String> served(String line) {
    String[] sides = line.split(" = ", -1);
    List<String> ids = List.of(sides[1].split(" ", -1));
    assertThat(ids).as(line).allMatch(id -> id.endsWith(".md") || SHIPPED.find(id).isPresent());
    String links =
        ids.stream()
            .map(id -> id.endsWith(".md") ? "[%1$s](../%1$s)".formatted(id) : link(id))
            .collect(Collectors.joining(", "));
    return List.of(sides[0], links);
  }

  private static String link(String id) {
    return "[%1$s](%1$s.md)".formatted(id);
  }

  private static void compare(String name, String text) throws IOException {
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(PAGES.resolve(name), text);
    }
    assertThat(PAGES.resolve(name))
        .as("write it anew with -Dtasuki.write-docs=true")
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(text);
  }
}
