package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A request of a person who has been recognized.
 *
 * @param person with the groups that Slack's user groups give
 * @param listed with only the groups that list the person in {@code tasuki.yml}
 * @param texts in the person's language
 */
public record PersonRequest(SlackRequest request, Person person, Person listed, Messages texts) {
  String text(String key, Object... arguments) {
    return texts.text(key, arguments);
  }

  Locale language() {
    return texts.language();
  }

  /** The texts of the messages of runs. */
  Messages runTexts() {
    return Messages.of(RunMessage.class, language());
  }

  /** What the button or the form carries. */
  <T> T carried(Class<T> type) {
    try {
      return Json.read(request.value(), type);
    } catch (IllegalArgumentException e) {
      throw Declined.usage("not-ours");
    }
  }

  Block.Input reason(String initial) {
    return Block.Input.of("reason", text("reason"), InputElement.reason(initial))
        .withHint(text("reason.hint"));
  }

  /** The field for the reason of a command, which is optional unless the command needs one. */
  Block.Input reason(UserCommand command, String initial) {
    return reason(initial).optionalIf(!command.needsReason());
  }

  /** What a run answered. */
  SlackReply.Said said(Answer answer) {
    String said = SlackText.said(answer.messageText().in(language()), 1000);
    return SlackReply.Said.of(text(answer.counted() ? "counted" : "counted-before", said));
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
    return SlackReply.Modal.of(request, texts, name, form, note, blocks);
  }
}
