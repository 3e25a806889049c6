package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A request of a person who has been recognized.
 *
 * @param person with the groups that Slack's user groups give
 * @param listed with only the groups that list the person in {@code tasuki.yml}
 */
public record PersonRequest(SlackRequest request, Person person, Person listed, Locale language) {
  String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(language);
  }

  /** What the button or the form carries. */
  <T> T carried(Class<T> type) {
    try {
      return Json.read(request.value(), type);
    } catch (IllegalArgumentException e) {
      throw Declined.usage("dialog.not-ours");
    }
  }

  Block.Input reason(String initial) {
    return Block.Input.of("reason", text("dialog.reason"), InputElement.reason(initial))
        .withHint(text("dialog.reason.hint"));
  }

  /** The field for the reason of a command, which is optional unless the command needs one. */
  Block.Input reason(UserCommand command, String initial) {
    return reason(initial).optionalIf(!command.needsReason());
  }

  /** What a run answered. */
  SlackReply.Said said(Answer answer) {
    String said = SlackText.said(answer.messageText().in(language()), 1000);
    return SlackReply.Said.of(
        text(answer.counted() ? "dialog.counted" : "dialog.counted-before", said));
  }

  SlackReply mistake(String field, String key, Object... arguments) {
    return new SlackReply.Mistakes(Map.of(field, text(key, arguments)));
  }

  /** A window without fields; {@code name} begins the keys of its texts. */
  SlackReply window(String name, List<Block> blocks) {
    return form(name, "", "", blocks);
  }

  /**
   * A window that is sent to the handler of {@code form}.
   *
   * @param note comes back with it
   */
  SlackReply form(String name, String form, String note, List<Block> blocks) {
    return SlackReply.Modal.of(request, language, name, form, note, blocks);
  }
}
