package dev.tasuki.incidents.text;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.terminal.TerminalText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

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

  /** How a section stands on a page. Where there are no pages, each is a heading with its lines. */
  public enum Layout {
    LIST,
    /** A row of a table, with the heading in its first cell. */
    ROW,
    /** A list that begins a new page. */
    NEW_PAGE
  }

  /** Lines under a heading; one without lines is left out. */
  public record Section(String heading, List<String> lines, @JsonIgnore Layout layout) {
    public Section {
      heading = TerminalText.line(heading, LONGEST);
      lines =
          lines.stream()
              .map(line -> TerminalText.line(line, LONGEST))
              .filter(line -> !line.isEmpty())
              .toList();
      layout = Objects.requireNonNullElse(layout, Layout.LIST);
    }

    public Section(String heading, List<String> lines) {
      this(heading, lines, Layout.LIST);
    }

    public Section as(Layout other) {
      return new Section(heading, lines, other);
    }
  }

  /** The one text of an incident: how it stands, and what it waits for. */
  public static IncidentText of(IncidentView view, Instant now, Locale language, ZoneId zone) {
    return of(view, now, new Wording(language, zone));
  }

  public static IncidentText of(IncidentView view, Instant now, Wording words) {
    return new IncidentStatus(view, now, words).text();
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
    boolean inTable = false;
    for (Section section : sections) {
      boolean row = section.layout() == Layout.ROW;
      if (row) {
        text.append(inTable ? "" : "\n| | |\n| --- | --- |\n").append(row(section));
      } else {
        text.append("\n## ").append(section.heading()).append("\n\n");
        section
            .lines()
            .forEach(line -> text.append("- ").append(EscapedLine.of(line)).append('\n'));
      }
      inTable = row;
    }
    return text.toString();
  }

  private static String row(Section section) {
    return section.lines().stream()
        .map(line -> EscapedLine.of(line).replace("|", "\\|"))
        .collect(Collectors.joining("<br>", "| **" + section.heading() + "** | ", " |\n"));
  }
}
