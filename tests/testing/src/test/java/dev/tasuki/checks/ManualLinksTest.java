package dev.tasuki.checks;

import static dev.tasuki.testing.MarkdownPage.CHECKOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.MarkdownPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every reference to the manual leads to a file, and to a heading if it names one. */
final class ManualLinksTest {
  private static final Pattern MANUAL_PATH =
      Pattern.compile("(?:(?<=/opt/tasuki/)|(?<![\\w/.-]))docs/[\\w./-]*\\w(#[\\w-]+)?");

  private static final Map<Path, List<String>> ANCHORS = new ConcurrentHashMap<>();

  @Test
  void everyPathOfTheManualThatTheProductPrintsExists() throws Exception {
    List<String> printed = new ArrayList<>();
    for (String file : Checkout.files("*/src/main/*", "deploy", "runbook-defs/library", ":!*.md")) {
      String text = Files.readString(CHECKOUT.resolve(file), ISO_8859_1);
      if (text.contains("docs/")) {
        MANUAL_PATH.matcher(text).results().map(MatchResult::group).forEach(printed::add);
      }
    }
    assertThat(printed).contains("docs/reference/configuration.md");
    assertThat(printed).allMatch(path -> exists(CHECKOUT, path));
  }

  @Test
  void everyLinkBetweenPagesLeadsToItsFileAndHeading() throws Exception {
    List<String> broken = new ArrayList<>();
    for (String name : Checkout.files("*.md", ":!*/src/*")) {
      Path page = CHECKOUT.resolve(name);
      for (String link : MarkdownPage.of(name).links()) {
        String target = link.startsWith("#") ? page.getFileName() + link : link;
        if (!exists(page.resolveSibling("."), target)) {
          broken.add(name + ": " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "docs/reference/actions.md#awscall, true",
    "docs/reference/actions.md#no-such-heading, false",
    "docs/reference/no-such-page.md, false"
  })
  void aMissingPageOrHeadingIsNoticed(String link, boolean found) {
    assertThat(exists(CHECKOUT, link)).isEqualTo(found);
  }

  private static boolean exists(Path folder, String link) {
    String[] parts = link.split("#", 2);
    Path file = folder.resolve(parts[0]);
    return Files.exists(file) && (parts.length == 1 || anchors(file).contains(parts[1]));
  }

  private static List<String> anchors(Path page) {
    return ANCHORS.computeIfAbsent(
        page.normalize(), _ -> MarkdownPage.of(page.toString()).anchors());
  }
}
