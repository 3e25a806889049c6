package dev.tasuki.sandbox.slack;

import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The page's HTML. Everything that comes from a message goes through {@link Markup}. */
public final class ChannelPage {
  String shell(List<SlackUser> users) {
    StringBuilder options = new StringBuilder();
    for (SlackUser user : users) {
      options
          .append("<option value=\"")
          .append(Markup.escape(user.id()))
          .append("\">")
          .append(Markup.escape(user.name()))
          .append("</option>");
    }
    return """
    <!doctype html><html lang="en"><head><meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Fake Slack</title><link rel="stylesheet" href="/page.css"></head><body>
    <nav><h1>Fake Slack</h1><p>Buttons and commands send signed requests to the starter, \
    as Slack does.</p><label>You are <select id="user">%s</select></label>
    <label>Language <select id="locale"><option value="">–</option>
    <option value="en-US">English</option><option value="ja-JP">日本語</option></select></label>
    <div id="channels"></div></nav><main id="channel" aria-live="polite"></main>
    <form id="command"><label for="text">/runbook</label>
    <input id="text" autocomplete="off" placeholder="help"><button>Send</button></form>
    <p id="trouble" role="alert"></p><div id="modal"></div>
    <script src="/page.js"></script></body></html>
    """
        .formatted(options);
  }

  public String channel(List<ChannelMessage> messages) {
    return channel(messages, List.of());
  }

  /** With what the reader alone was told, in the order of time. */
  String channel(List<ChannelMessage> messages, List<EphemeralMessage> told) {
    SortedMap<String, String> all = new TreeMap<>();
    messages.forEach(message ->
        all.put(
            message.ts(), article(message, message.thread().isPresent() ? "reply" : "message")));
    told.forEach(message -> all.put(message.ts(), article(message.asMessage(), "ephemeral")));
    return String.join("", all.values());
  }

  private static String article(ChannelMessage message, String kind) {
    StringBuilder html =
        new StringBuilder(
            "<article class=\"%s\"><p class=\"from\"><b>Tasuki</b> <span>APP</span> %s<button data-about=\"%s\">Start a runbook</button></p>"
                .formatted(
                    kind,
                    Markup.date(message.ts().substring(0, message.ts().indexOf('.'))),
                    Markup.escape(message.ts())));
    if (message.blocks().isEmpty()) {
      html.append("<p>").append(Markup.mrkdwn(message.text())).append("</p>");
    }
    message.blocks().forEach(block -> block(html, message.ts(), block));
    return html.append("</article>").toString();
  }

  String modal(OpenView open) {
    StringBuilder html =
        new StringBuilder(
            "<form id=\"view\"><h1>" + text(open.view().get("title")) + "</h1><section>");
    for (Map<String, Object> block : JsonTrees.list(open.view().get("blocks"))) {
      if (block.containsKey("element")) {
        html.append(FieldHtml.of(open, Json.mapper().valueToTree(block)));
      } else {
        block(html, "", block);
      }
    }
    html.append("</section><footer><button type=\"button\" id=\"cancel\">")
        .append(text(open.view().get("close")))
        .append("</button>");
    if (open.view().containsKey("submit")) {
      html.append("<button class=\"primary\">")
          .append(text(open.view().get("submit")))
          .append("</button>");
    }
    return html.append("</footer></form>").toString();
  }

  private static void block(StringBuilder html, String ts, Map<String, Object> block) {
    switch (JsonTrees.text(block.get("type"))) {
      case "header" -> html.append("<h2>").append(text(block.get("text"))).append("</h2>");
      case "section" -> {
        if (block.containsKey("accessory")) {
          html.append("<div class=\"row\"><p>").append(text(block.get("text"))).append("</p>");
          button(html, ts, JsonTrees.map(block.get("accessory")));
          html.append("</div>");
        } else if (block.containsKey("text")) {
          html.append("<p>").append(text(block.get("text"))).append("</p>");
        }
        List<Map<String, Object>> fields = JsonTrees.list(block.get("fields"));
        if (!fields.isEmpty()) {
          html.append("<div class=\"fields\">");
          fields.forEach(f -> html.append("<p>").append(text(f)).append("</p>"));
          html.append("</div>");
        }
      }
      case "context" -> {
        html.append("<p class=\"small\">");
        JsonTrees.list(block.get("elements"))
            .forEach(e -> html.append("<span>").append(text(e)).append("</span> "));
        html.append("</p>");
      }
      case "actions" -> {
        html.append("<p>");
        JsonTrees.list(block.get("elements")).forEach(e -> button(html, ts, e));
        html.append("</p>");
      }
      case "rich_text" -> {
        for (Map<String, Object> paragraph : JsonTrees.list(block.get("elements"))) {
          String tag = "rich_text_preformatted".equals(paragraph.get("type")) ? "pre" : "p";
          html.append("<" + tag + ">");
          JsonTrees.list(paragraph.get("elements")).forEach(part -> html.append(part(part)));
          html.append("</" + tag + ">");
        }
      }
      case "divider" -> html.append("<hr>");
      default -> html.append("<p class=\"small\">(a block that this page does not show)</p>");
    }
  }

  /** Nothing in a part is markup. */
  private static String part(Map<String, Object> part) {
    String text = Markup.escape(JsonTrees.text(part.get("text"))).replace("\n", "<br>");
    Map<String, Object> style = JsonTrees.map(part.get("style"));
    return switch (JsonTrees.text(part.get("type"))) {
      case "user" -> Markup.mention(JsonTrees.text(part.get("user_id")));
      case "usergroup" -> Markup.mention(JsonTrees.text(part.get("usergroup_id")));
      case "link" -> Markup.link(JsonTrees.text(part.get("url")), text);
      case "date" ->
          part.get("timestamp") instanceof Number at
              ? Markup.date(Long.toString(at.longValue()))
              : "";
      default -> {
        String bold = style.containsKey("bold") ? "<b>" + text + "</b>" : text;
        yield style.containsKey("code") ? "<code>" + text + "</code>" : bold;
      }
    };
  }

  private static void button(StringBuilder html, String ts, Map<String, Object> button) {
    html.append("<button type=\"button\" data-value=\"")
        .append(Markup.escape(JsonTrees.text(button.get("value"))))
        .append("\" class=\"")
        .append(Markup.escape(JsonTrees.text(button.get("style"))))
        .append("\" data-message=\"")
        .append(Markup.escape(ts))
        .append("\" data-action=\"")
        .append(Markup.escape(JsonTrees.text(button.get("action_id"))))
        .append('"');
    if (button.containsKey("confirm")) {
      Map<String, Object> confirm = JsonTrees.map(button.get("confirm"));
      html.append(" data-confirm=\"")
          .append(text(confirm.get("title")))
          .append(" — ")
          .append(text(confirm.get("text")))
          .append('"');
    }
    html.append('>').append(text(button.get("text"))).append("</button>");
  }

  private static String text(@Nullable Object tree) {
    Map<String, Object> text = JsonTrees.map(tree);
    String content = JsonTrees.text(text.get("text"));
    return "mrkdwn".equals(text.get("type")) ? Markup.mrkdwn(content) : Markup.escape(content);
  }
}
