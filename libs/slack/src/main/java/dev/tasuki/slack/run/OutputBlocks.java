package dev.tasuki.slack.run;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Lays out the output of steps. Slack reads no markup in a listing, so output can mention nobody.
 *
 * @param page the address of the run's page
 */
public record OutputBlocks(RunView view, String page, Locale language) {
  private static final int LONGEST = 200;
  private static final int MOST_EFFECTS = 3;
  private static final int LINES_IN_THREAD = 30;
  private static final int ROOM_IN_THREAD = 4_000;

  /** For the note that says what is left out, and for the JSON around the lines. */
  private static final int RESERVE = 600;

  /** A step's message in the run's thread. Its notification has none of the output. */
  public SlackMessage message(StepOutput output) {
    return SlackMessage.of(heading(output), of(output, LINES_IN_THREAD, ROOM_IN_THREAD));
  }

  /** The same if the step's log cannot be read now. */
  public SlackMessage unread(StepOutput output) {
    String command = SlackApp.COMMAND + " logs " + view.id() + " " + output.step();
    String text =
        heading(output)
            + "\n"
            + Text.of("chat.output.unread", SlackText.code(command, 400)).in(language);
    return SlackMessage.of(text, List.of(Block.Section.of(text)));
  }

  /** The heading, and as many lines as fit into the room for the blocks' JSON. */
  public List<Block> of(StepOutput output, int mostLines, int room) {
    List<String> head = new ArrayList<>(List.of(heading(output)));
    head.addAll(
        Lines.first(
            output.summary().stream().map(it -> SlackText.line(it, LONGEST)).toList(),
            MOST_EFFECTS,
            language));
    if (head.size() == 1 && output.lines().isEmpty()) {
      head.add(Text.of("chat.output.none").in(language));
    }
    List<Block> blocks = new ArrayList<>(List.of(Block.Section.of(String.join("\n", head))));
    StepOutput shown = output.within(mostLines, room - RESERVE - SlackMessage.length(blocks));
    String text = String.join("\n", shown.lines());
    if (!text.isBlank()) {
      blocks.add(Block.RichText.preformatted(text));
    }
    if (shown.cut()) {
      blocks.add(Block.Context.of(Text.of("chat.output.cut", whole()).in(language)));
    }
    return blocks;
  }

  /** A link to all of the run's output, or without a console the command that prints it. */
  public String whole() {
    return page.endsWith(ConsoleLinks.runPath(view.id()))
        ? SlackText.link(page + "/output", Text.of("chat.output.open").in(language))
        : SlackText.code("tasuki logs " + view.id(), 300);
  }

  private String heading(StepOutput output) {
    List<String> parts = new ArrayList<>();
    parts.add("*" + SlackText.line(output.title(), LONGEST).strip() + "*");
    output.state().ifPresent(it -> parts.add(Text.of("view.step." + it.word()).in(language)));
    if (!output.place().isEmpty()) {
      parts.add(SlackText.line(output.place(), 100));
    }
    parts.add(SlackText.code(output.step(), 100));
    return String.join(" · ", parts);
  }
}
