package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.trigger.AlertFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code docs/runbooks} says what the shipped runbooks say. */
final class RunbookPagesTest {
  private static final Path PAGES = Path.of("..", "docs", "runbooks");
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());

  /** Where a condition compares what names an alert. Behind a {@code !}, it excludes the alert. */
  private static final Pattern NAMING =
      Pattern.compile(
          "(?<not>!\\(?[\\w.]+)?\\.(?:alertname|name|metric|eventName)(?: == | in |\\.\\w+\\()"
              + "(?<names>\\[[^]]*]|\"[^\"]*\"|'[^']*')");

  private static final Pattern QUOTED = Pattern.compile("[\"']([^\"']+)[\"']");

  @ParameterizedTest
  @EnumSource
  void eachRunbookHasItsPage(PageLanguage language) throws IOException {
    for (CheckedRunbook runbook : SHIPPED.runbooks().values()) {
      compare(language.file(runbook.definition().id()), new RunbookPage(language).of(runbook));
    }
    assertThat(PAGES.toFile().list())
        .filteredOn(name -> name.matches("[^.]+" + language.file("")))
        .hasSize(SHIPPED.runbooks().size() + 1);
  }

  @ParameterizedTest
  @EnumSource
  void theIndexLeadsToThem(PageLanguage language) throws IOException {
    String index = Files.readString(PAGES.resolve(language.file("README")));
    List<RunbookDefinition> all =
        SHIPPED.runbooks().values().stream().map(CheckedRunbook::definition).toList();
    Comparator<List<String>> byFirst = Comparator.comparing(List::getFirst);
    compare(
        language.file("README"),
        index.substring(0, index.indexOf(RunbookPage.GENERATED))
            + RunbookPage.GENERATED
            + RunbookPage.table(
                language.say("By symptom", "症状から探す"),
                language.say("category | what you see | runbook", "カテゴリー | 症状 | ランブック"),
                SHIPPED.runbooks().values().stream()
                    .map(runbook -> symptoms(runbook, language))
                    .sorted(byFirst))
            + RunbookPage.table(
                language.say("By alert", "アラートから探す"),
                language.say(
                    "alert, metric or event | source | runbook", "アラート、メトリクス、イベント | ソース | ランブック"),
                all.stream().flatMap(it -> alerts(it, language)).sorted(byFirst))
            + RunbookPage.table(
                language.say("By the name of the problem", "障害の名前から探す"),
                language.say("name | runbook", "名前（英語） | ランブック"),
                Files.readAllLines(Path.of("src/test/resources/failure-names.txt")).stream()
                    .map(line -> served(line, language))));
  }

  private static List<String> symptoms(CheckedRunbook runbook, PageLanguage language) {
    RunbookDefinition it = runbook.definition(language.code());
    // Nobody looks for a run that only tracks a temporary measure by a symptom.
    List<String> symptoms =
        it.symptoms().isEmpty() && it.temporary().isPresent() ? List.of(it.title()) : it.symptoms();
    assertThat(symptoms).as("symptoms of %s", it.id()).isNotEmpty();
    return List.of(
        it.category(), String.join(language.say("; ", "、"), symptoms), link(it.id(), language));
  }

  private static Stream<List<String>> alerts(RunbookDefinition it, PageLanguage language) {
    return it.triggers().stream()
        .flatMap(trigger ->
            Stream.concat(
                    AlertFailure.examplesOf(trigger).stream(),
                    NAMING
                        .matcher(trigger.when().text().replaceAll("\\s+", " "))
                        .results()
                        .filter(match -> match.group("not") == null)
                        .flatMap(match -> QUOTED.matcher(match.group("names")).results())
                        .map(name -> name.group(1)))
                .map(name -> List.of("`" + name + "`", trigger.source(), link(it.id(), language))));
  }

  /** Of a line {@code names = ids}. What no runbook serves names a page of the manual. */
  private static List<String> served(String line, PageLanguage language) {
    String[] sides = line.split(" = ", -1);
    List<String> ids = List.of(sides[1].split(" ", -1));
    assertThat(ids).as(line).allMatch(id -> id.endsWith(".md") || SHIPPED.find(id).isPresent());
    String links =
        ids.stream()
            .map(id -> id.endsWith(".md") ? "[%1$s](../%1$s)".formatted(id) : link(id, language))
            .collect(Collectors.joining(", "));
    return List.of(sides[0], links);
  }

  private static String link(String id, PageLanguage language) {
    return "[%s](%s)".formatted(id, language.file(id));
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
