package dev.tasuki.cli.standing;

import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * Lays out a standing approval for a terminal. Nothing is cut, since approvers grant what they
 * read.
 */
record StandingText(ServerCommand command) {
  String state(StandingView view) {
    return fitted(List.of(line(view.title()), line(view.saysText())));
  }

  String whole(StandingView view) {
    List<String> lines = new ArrayList<>(List.of(line(view.requestInWords())));
    for (StandingView.Section section : view.sections()) {
      lines.add("\n" + line(section.titleText()));
      section.visibleLines(this::inWords).forEach(line -> lines.add("  - " + line));
    }
    for (ScriptCard card : view.scriptCards(command.language())) {
      lines.add("");
      lines.addAll(card.lines());
    }
    lines.add("\n" + line(view.usesInWords()));
    for (StandingView.Use use : view.uses()) {
      lines.add(
          "  "
              + TerminalText.line(
                  String.join(
                      " · ", command.time(use.at()), use.resultIn(command.language()), use.run())));
    }
    return state(view) + fitted(lines);
  }

  private String fitted(List<String> lines) {
    return command.terminal().fitted(String.join("\n", lines) + "\n");
  }

  private String line(Text text) {
    return TerminalText.line(inWords(text), Integer.MAX_VALUE);
  }

  private String inWords(Text text) {
    return LocalTimes.in(text, command.language(), command.terminal().zone());
  }
}
