package dev.tasuki.testing;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The generated part of a page in {@code docs/reference}, which follows a hand-written start. */
public final class ReferencePage {
  private static final String MARK = "<!-- Written by ";

  /** Options, variables, addresses and whatever else Markdown would interpret, if not yet code. */
  private static final Pattern CODE =
      Pattern.compile(
          "`[^`]*`|(?<![-\\w])(--[a-z][-\\w]*|[A-Za-z]+_\\w+|(https?:|~|\\.)/[-\\w/:.]*\\w|[-\\w/.]*[*<][-\\w/.*>]*)");

  private final Path file;
  private final boolean inJapanese;
  private final StringBuilder text = new StringBuilder();

  public ReferencePage(String name, Locale language) {
    inJapanese = language.equals(Locale.JAPANESE);
    file = MarkdownPage.CHECKOUT.resolve("docs/reference/" + name + either(".md", ".ja.md"));
  }

  /** The text in the language of the page. */
  public String either(String english, String japanese) {
    return inJapanese ? japanese : english;
  }

  /** Adds a heading, a paragraph or a block. */
  public void add(String markdown) {
    text.append('\n').append(markdown).append('\n');
  }

  /** Adds a table, unless it has no row. Bars separate the columns of the heading. */
  public void table(String heading, List<List<String>> rows) {
    if (rows.isEmpty()) {
      return;
    }
    List<String> columns = List.of(heading.split("\\|", -1));
    add(row(columns) + "\n" + row(Collections.nCopies(columns.size(), "---")));
    rows.forEach(cells -> text.append(row(cells)).append('\n'));
  }

  /** Fails if the file differs. With {@code -Dtasuki.write-docs=true}, writes the file first. */
  public void assertCurrent(Class<?> test) throws IOException {
    String how = test.getSimpleName() + " with -Dtasuki.write-docs=true";
    String expected = Files.readString(file).split(MARK, 2)[0] + MARK + how + ". -->\n" + text;
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(file, expected);
    }
    assertIterableEquals(
        expected.lines().toList(),
        Files.readAllLines(file),
        file.getFileName() + " is stale; run " + how);
  }

  public static String code(String text) {
    return "`" + text + "`";
  }

  /** Turns a plain help text into Markdown. */
  public static String prose(String plain) {
    return CODE.matcher(plain)
        .replaceAll(found -> Matcher.quoteReplacement(code(found.group().replace("`", ""))));
  }

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |";
  }
}
