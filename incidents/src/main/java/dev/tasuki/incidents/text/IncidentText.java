package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.view.TerminalText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;

/**
 * A text about incidents, the same for terminal, Slack, Markdown and PDF. Each line is one line
 * without control characters. It is data: whoever puts it into markup escapes it.
 */
public record IncidentText(String headline, List<Section> sections) {
  private static final int LONGEST = 10_000;

  public IncidentText {
    headline = TerminalText.line(headline, LONGEST);
    sections = sections.stream().filter(section -> !section.lines().isEmpty()).toList();
  }

  /** Lines under a heading; one without lines is left out. */
  public record Section(String heading, List<String> lines) {
    public Section {
      heading = TerminalText.line(heading, LONGEST);
      lines =
          lines.stream()
              .map(line -> TerminalText.line(line, LONGEST))
              .filter(line -> !line.isEmpty())
              .toList();
    }
  }

  /** The one text of an incident: how it stands, and what it waits for. */
  public static IncidentText of(IncidentView view, Instant now, Locale language, ZoneId zone) {
    return new IncidentStatus(view, now, new Wording(language, zone)).text();
  }

  /** For a terminal. */
  public String plain() {
    StringBuilder text = new StringBuilder(headline).append('\n');
    for (Section section : sections) {
      text.append('\n').append(section.heading()).append('\n');
      section.lines().forEach(line -> text.append("  ").append(line).append('\n'));
    }
    return text.toString();
  }

  /** As a page, in which nothing that users or systems wrote becomes markup. */
  public String markdown() {
    StringBuilder text = new StringBuilder("# ").append(EscapedLine.of(headline)).append('\n');
    for (Section section : sections) {
      text.append("\n## ").append(section.heading()).append("\n\n");
      section.lines().forEach(line -> text.append("- ").append(EscapedLine.of(line)).append('\n'));
    }
    return text.toString();
  }
}
