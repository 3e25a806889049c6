package dev.tasuki.cli.run;

import dev.tasuki.protocol.api.Links;
import dev.tasuki.values.message.Text;
import java.util.Locale;

/** The lines that lead from the terminal to a run's pages. */
final class LinkLines {
  private LinkLines() {}

  /** Each ends with a line break. A page that the installation lacks has no line. */
  static String of(Links links, Locale language) {
    StringBuilder lines = new StringBuilder();
    links
        .console()
        .ifPresent(
            url -> lines.append(Text.of("cli.links.console", url).in(language)).append('\n'));
    if (!links.temporal().isEmpty()) {
      lines.append(Text.of("cli.links", links.temporal()).in(language)).append('\n');
    }
    return lines.toString();
  }
}
