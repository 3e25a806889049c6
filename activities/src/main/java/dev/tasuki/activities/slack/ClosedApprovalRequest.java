package dev.tasuki.activities.slack;

import com.google.gson.Gson;
import com.slack.api.model.Message;
import com.slack.api.model.block.HeaderBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.SectionBlock;
import com.slack.api.util.json.GsonFactory;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.PreviewBlocks;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What remains of an approval request once it is closed: what was asked, the decision, the losses
 * and the summary of each preview, and the target.
 */
final class ClosedApprovalRequest {
  private static final int LONGEST = 300;

  private static final int MOST_ANSWERS = 5;

  private final Locale language;
  private final Gson gson = GsonFactory.createSnakeCase();

  ClosedApprovalRequest(Locale language) {
    this.language = language;
  }

  /**
   * The message with the decision in place of its buttons.
   *
   * @param shown the message as it stands in Slack; absent if somebody deleted it
   */
  SlackMessage of(RunView view, ApprovalRequestKey key, Optional<Message> shown) {
    String outcome = outcome(view, key);
    String decision = decision(view, key, outcome);
    List<Object> blocks = new ArrayList<>();
    for (LayoutBlock block : shown.map(Message::getBlocks).orElse(List.of())) {
      switch (block) {
        case HeaderBlock header -> {
          blocks.add(header(outcome, header));
          blocks.add(Block.Section.of(decision));
        }
        case SectionBlock section when stays(String.valueOf(section.getBlockId())) ->
            blocks.add(Json.read(gson.toJson(block), SortedMap.class));
        default -> {}
      }
    }
    if (blocks.isEmpty()) {
      blocks.add(Block.Section.of(decision));
    }
    String text = ShortText.of(SlackText.shown(decision), SlackMessage.LONGEST_TEXT);
    return new SlackMessage(text, Json.write(blocks));
  }

  private static boolean stays(String id) {
    return id.equals(ApprovalRequestMessage.TARGET) || id.startsWith(PreviewBlocks.KEPT);
  }

  /** Builds a header with the outcome, followed by the title of the approval request. */
  private Block header(String outcome, HeaderBlock header) {
    String title = header.getText().getText();
    String id = String.valueOf(header.getBlockId());
    String asked =
        id.startsWith(ApprovalRequestMessage.TITLE)
            ? title.substring(Integer.parseInt(id.substring(ApprovalRequestMessage.TITLE.length())))
            : postedEarlier("chat.question.title", title).orElse(title);
    return Block.Header.of(Text.of("chat.closed.title." + outcome, asked).in(language));
  }

  /** An earlier release gave its blocks no ids. */
  private Optional<String> postedEarlier(String key, String text) {
    String beginning = Text.of(key, "").in(language);
    return text.startsWith(beginning)
        ? Optional.of(text.substring(beginning.length()))
        : Optional.empty();
  }

  private String decision(RunView view, ApprovalRequestKey key, String outcome) {
    List<String> lines = new ArrayList<>();
    lines.add(Text.of("chat.closed." + outcome).in(language));
    if (outcome.equals("closed") && view.state().ended()) {
      lines.add(Text.of("chat.run.result", RunMessage.now(view, language)).in(language));
    }
    answers(view, key)
        .forEach(answer ->
            lines.add(
                Text.of(
                            "chat.closed.by." + answer.what(),
                            SlackText.line(answer.person(), 100),
                            SlackText.date(answer.at()))
                        .in(language)
                    + (answer.reason().isEmpty()
                        ? ""
                        : ": " + SlackText.line(answer.reason(), LONGEST))));
    return String.join("\n", lines);
  }

  private static List<GivenAnswer> answers(RunView view, ApprovalRequestKey key) {
    return view.answers().stream()
        .filter(answer -> answer.path().equals(key.gate()))
        .filter(answer -> answer.revision() == key.revision())
        .filter(GivenAnswer::atGate)
        .limit(MOST_ANSWERS)
        .toList();
  }

  /** The outcome depends on the approvers' answers, not on what happened to the step afterwards. */
  private static String outcome(RunView view, ApprovalRequestKey key) {
    List<GivenAnswer> settled = answers(view, key).stream().filter(GivenAnswer::settled).toList();
    if (!settled.isEmpty()) {
      boolean denied = settled.stream().anyMatch(a -> a.what().equals(GivenAnswer.DENY));
      return denied ? "denied" : "approved";
    }
    boolean askedAgain =
        view.open().approvals().stream()
                .anyMatch(q -> q.gate().equals(key.gate()) && q.revision() > key.revision())
            || view.answers().stream()
                .anyMatch(a ->
                    a.atGate() && a.path().equals(key.gate()) && a.revision() > key.revision());
    if (askedAgain) {
      return "asked-again";
    }
    boolean expired =
        view.open().held().stream()
            .filter(
                held -> held.path().equals(key.gate()) || held.path().startsWith(key.gate() + "/"))
            .anyMatch(held -> held.code().equals(RunbookError.QUESTION_CLOSED.id()));
    if (expired) {
      return "held";
    }
    // A step that is done says nothing about this approval request: it may have been done by hand.
    return "closed";
  }
}
