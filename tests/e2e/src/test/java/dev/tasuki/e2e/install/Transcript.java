package dev.tasuki.e2e.install;

import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of commands, each with its exit code and a pattern that its output must contain: {@code $
 * tasuki check . #0 no problems}. A line with {@code ~} instead of {@code $} is repeated until a
 * run has got that far. One with {@code &} keeps running until the line {@code ^C}.
 */
record Transcript(List<Line> lines) {
  static final Path FOLDER = MarkdownPage.CHECKOUT.resolve("tests/e2e/src/test/resources/options");
  private static final Pattern LINE = Pattern.compile("([$~&]) (.*) #(\\d+) ?(.*)");

  enum Kind {
    ONCE,
    REPEATED,
    SERVICE,
    STOP
  }

  record Line(Kind kind, String command, int code, Pattern output) {}

  static Transcript read(Path file) throws IOException {
    return new Transcript(
        Files.readAllLines(file).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(Transcript::parse)
            .toList());
  }

  private static Line parse(String text) {
    if (text.equals("^C")) {
      return new Line(Kind.STOP, "", 0, Pattern.compile(""));
    }
    Matcher parts = LINE.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("this is no line of a transcript: " + text);
    }
    Kind kind =
        switch (parts.group(1)) {
          case "~" -> Kind.REPEATED;
          case "&" -> Kind.SERVICE;
          default -> Kind.ONCE;
        };
    return new Line(
        kind, parts.group(2), Integer.parseInt(parts.group(3)), Pattern.compile(parts.group(4)));
  }
}
