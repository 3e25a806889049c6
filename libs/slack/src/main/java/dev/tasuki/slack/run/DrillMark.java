package dev.tasuki.slack.run;

import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Marks what the runs of a drill post, so that nobody takes it for a real failure. */
public final class DrillMark {
  /** Id of the block that says it. */
  public static final String BLOCK = "training";

  private DrillMark() {}

  /** The message, marked if its run belongs to a drill. */
  public static SlackMessage on(
      SlackMessage message, Optional<Occasion> occasion, Locale language) {
    return isDrill(occasion)
        ? message.marked(
            Text.of("chat.training").in(language), Block.Named.section(BLOCK, line(language)))
        : message;
  }

  /** The blocks of a window or a reply about a run, marked likewise. */
  public static List<Block> on(List<Block> blocks, RunView view, Locale language) {
    return view.start().drill()
        ? Stream.concat(
                Stream.<Block>of(Block.Named.section(BLOCK, line(language))), blocks.stream())
            .toList()
        : blocks;
  }

  /** Lines of markup about a run, marked likewise. */
  public static String on(String markup, RunView view, Locale language) {
    return view.start().drill() ? line(language) + "\n" + markup : markup;
  }

  /** The same for a line outside Slack. */
  public static String on(String line, Optional<Occasion> occasion, Locale language) {
    return isDrill(occasion) ? Text.of("chat.training").in(language) + " " + line : line;
  }

  /** The mark as a line of markup. */
  public static String line(Locale language) {
    return Text.of("chat.training.line").in(language);
  }

  private static boolean isDrill(Optional<Occasion> occasion) {
    return occasion.filter(Occasion::drill).isPresent();
  }
}
