package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.asked.DiffLine;
import dev.tasuki.runs.view.asked.Losses;
import dev.tasuki.runs.view.asked.PreviewCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** Lays out {@link PreviewCards} for a terminal. */
public record PreviewText(RunText.Style style, RunView view) {
  private static final String INDENT = "  ";

  public List<String> lines(PreviewCards previews) {
    List<String> lines = new ArrayList<>(losses(previews));
    previews.cards().forEach(card -> lines.addAll(lines(card)));
    return lines;
  }

  List<String> losses(PreviewCards previews) {
    List<String> lines = new ArrayList<>();
    for (Losses losses : previews.losses().stream().toList()) {
      lines.add(INDENT + write(TerminalColour.BAD, "! " + losses.label()));
      losses
          .names()
          .forEach(it -> lines.add(INDENT.repeat(2) + write(TerminalColour.BAD, "- " + it)));
      if (!losses.rest().isEmpty()) {
        lines.add(INDENT.repeat(2) + losses.rest());
      }
    }
    return lines;
  }

  /** The margin keeps a line of the text from passing as one of Tasuki's. */
  public List<String> lines(PreviewCard card) {
    List<String> lines = new ArrayList<>();
    String indent = INDENT.repeat(2);
    lines.add(INDENT + write(TerminalColour.BOLD, card.title()));
    card.caution().forEach(it -> lines.add(indent + write(TerminalColour.WAITING, it)));
    card.facts().forEach(it -> lines.add(indent + TerminalText.line(it)));
    for (DiffLine line : card.lines()) {
      lines.add(indent + "│ " + colour(line).write(line.text(), style.color()));
    }
    if (card.truncated()) {
      Text cut =
          NextCommand.reaches(view)
              ? Text.of("asked.preview.cut", NextCommand.show(view) + " --preview")
              : Text.of("asked.preview.cut.above");
      lines.add(indent + TerminalColour.WAITING.write(cut.in(style.language()), style.color()));
    }
    return lines;
  }

  private String write(TerminalColour colour, String text) {
    return colour.write(TerminalText.line(text), style.color());
  }

  private static TerminalColour colour(DiffLine line) {
    return switch (line.kind()) {
      case REMOVED -> TerminalColour.BAD;
      case ADDED -> TerminalColour.GOOD;
      case CHANGED -> TerminalColour.WAITING;
      case OTHER -> TerminalColour.PLAIN;
    };
  }
}
