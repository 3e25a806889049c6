package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** The message that notifies responders of what a run could not close or stop. */
public record LeftOpenMessage(Locale language, MessageContext around) {
  public static final String KEY = "left-open";

  /** Once the run has withdrawn its warning, the message says so. */
  public SlackMessage of(RunView view) {
    String text =
        view.leftOpen()
            .map(warning ->
                SlackText.said(StepTitles.of(view).in(warning).in(language), 1000)
                    + " "
                    + around.mentions().ordering(view))
            .orElseGet(() -> Text.of("left-open.closed").in(language));
    return SlackMessage.of(
        text,
        List.of(
            Block.Section.of(text),
            Block.Context.of(
                SlackText.code(view.id(), 300),
                SlackText.link(
                    around.pages().apply(view), Text.of("chat.run.open").in(language)))));
  }
}
