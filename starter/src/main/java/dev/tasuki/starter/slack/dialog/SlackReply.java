package dev.tasuki.starter.slack.dialog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A reply that only the requesting user sees. */
public sealed interface SlackReply {
  /** A message; it ends the form that it answers. */
  record Said(String text, List<Block> blocks) implements SlackReply {
    public static Said of(String markup) {
      return of(markup.lines().toList(), List.of());
    }

    static Said of(List<String> lines, List<Block> more) {
      return new Said(
          SlackText.shown(String.join("\n", lines)),
          Stream.concat(Lines.sections(lines).stream(), more.stream()).toList());
    }
  }

  /** Why nothing was done; the form that it answers stays as it was filled in. */
  record Refused(String markup) implements SlackReply {}

  /** What is wrong with a form, by field. */
  record Mistakes(Map<String, String> byField) implements SlackReply {}

  /** The options of a menu that loads. */
  record Options(List<InputElement.Option> options) implements SlackReply {}

  /** A modal, which replaces any that is open. */
  record Modal(ObjectNode view) implements SlackReply {
    /** Leaves room for channel and message in Slack's 3,000 characters. */
    private static final int LONGEST_NOTE = 2_950;

    /** Leaves room for a banner in Slack's 100. */
    private static final int MOST_BLOCKS = 99;

    private static final String BANNER = "banner";

    public static Modal of(
        SlackRequest request,
        Locale language,
        String name,
        String form,
        String note,
        List<Block> blocks) {
      if (note.length() > LONGEST_NOTE || blocks.size() > MOST_BLOCKS) {
        throw Declined.usage("dialog.too-long");
      }
      ObjectNode view = Json.mapper().createObjectNode().put("type", "modal");
      view.put("private_metadata", String.join(" ", request.channel(), request.message(), note));
      view.putPOJO("title", Block.Text.plain(Text.of(name + ".title").in(language), 24));
      view.putPOJO("close", Block.Text.plain(Text.of("dialog.close").in(language), 24));
      if (!form.isEmpty()) {
        view.put("callback_id", form)
            .putPOJO("submit", Block.Text.plain(Text.of(name + ".submit").in(language), 24));
      }
      return new Modal(view.putPOJO("blocks", blocks));
    }

    /** A line for the top of a window, which the next such line replaces. */
    static Block banner(String markup) {
      return Block.Named.section(BANNER, markup);
    }

    /** The open window with a line on top. Slack keeps what was typed into its fields. */
    public static Modal withBanner(SlackRequest request, String markup) {
      ObjectNode view = Json.mapper().createObjectNode();
      JsonNode open = request.json().path("view");
      Stream.of("type", "callback_id", "private_metadata", "title", "close", "submit")
          .filter(open::hasNonNull)
          .forEach(key -> view.set(key, open.get(key)));
      ArrayNode blocks = view.putArray("blocks");
      blocks.add(
          Json.mapper().<ObjectNode>valueToTree(Block.Section.of(markup)).put("block_id", BANNER));
      open.path("blocks")
          .valueStream()
          .filter(block -> !block.path("block_id").asText().equals(BANNER))
          .forEach(blocks::add);
      return new Modal(view);
    }
  }
}
