package dev.tasuki.activities.webhook;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chat webhook message. Its texts are always sent as plain text, never as markup or mentions.
 *
 * @param key uniquely identifies the notice
 */
public record WebhookNotice(String key, String title, List<String> lines, Optional<Link> link) {
  private static final int LONGEST = 600;

  /** With these, a payload stays below the 28 KB that Teams takes. */
  static final int MOST_LINES = 13;

  public WebhookNotice {
    title = ShortText.of(JournalEntry.line(title), LONGEST);
    lines =
        lines.stream()
            .filter(line -> !line.isBlank())
            .limit(MOST_LINES)
            .map(line -> ShortText.of(JournalEntry.line(line), LONGEST))
            .toList();
  }

  /** A button that opens a page of this installation. */
  public record Link(String label, String address) {}

  /** An Adaptive Card. A {@code TextRun}, unlike a {@code TextBlock}, knows no Markdown. */
  Map<String, Object> forTeams() {
    Map<String, Object> card =
        Map.of(
            "$schema", "http://adaptivecards.io/schemas/adaptive-card.json",
            "type", "AdaptiveCard",
            "version", "1.2",
            "body",
                Stream.concat(
                        Stream.of(run(title, "Bolder")),
                        lines.stream().map(line -> run(line, "Default")))
                    .toList(),
            "actions",
                link.stream()
                    .map(it ->
                        Map.of("type", "Action.OpenUrl", "title", it.label(), "url", it.address()))
                    .toList());
    return Map.of(
        "type",
        "message",
        "attachments",
        List.of(Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content", card)));
  }

  private static Map<String, Object> run(String text, String weight) {
    return Map.of(
        "type",
        "RichTextBlock",
        "inlines",
        List.of(Map.of("type", "TextRun", "text", text, "weight", weight)));
  }

  /** A card, since {@code <users/all>} in a message's own text would mention everybody. */
  Map<String, Object> forGoogleChat() {
    List<Map<String, Object>> widgets = new ArrayList<>();
    widgets.add(paragraph("<b>" + html(title) + "</b>"));
    lines.forEach(line -> widgets.add(paragraph(html(line))));
    link.ifPresent(it -> {
      Map<String, Object> button =
          Map.of("text", it.label(), "onClick", Map.of("openLink", Map.of("url", it.address())));
      widgets.add(Map.of("buttonList", Map.of("buttons", List.of(button))));
    });
    return Map.of(
        "fallbackText", title.replace('<', '‹'),
        "cardsV2",
            List.of(
                Map.of(
                    "cardId",
                    "tasuki",
                    "card",
                    Map.of("sections", List.of(Map.of("widgets", widgets))))));
  }

  private static Map<String, Object> paragraph(String html) {
    return Map.of("textParagraph", Map.of("text", html));
  }

  private static String html(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
