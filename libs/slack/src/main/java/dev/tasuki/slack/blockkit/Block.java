package dev.tasuki.slack.blockkit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The subset of Block Kit that Tasuki uses. It enforces Slack's limits, since Slack would answer
 * {@code invalid_blocks}: a value that is too long is truncated if that is harmless, and rejected
 * otherwise.
 */
public sealed interface Block {
  /** Slack's name of this kind of block. */
  @JsonProperty("type")
  String type();

  /** A large line. */
  record Header(Text text) implements Block {
    public static final int LONGEST = 150;

    public static Header of(String text) {
      return new Header(Text.plain(text, LONGEST));
    }

    @Override
    public String type() {
      return "header";
    }
  }

  /** A paragraph. */
  record Section(Text text) implements Block {
    public static final int LONGEST = 3000;

    /** A section; where data in it would be formatted, rich text that shows the same. */
    public static Block of(String markdown) {
      return SlackText.formatting(markdown)
          ? MarkupParts.of(markdown)
          : new Section(Text.markdown(markdown, LONGEST));
    }

    @Override
    public String type() {
      return "section";
    }
  }

  /** A header or a section that is found again in the posted message, by its id. */
  record Named(String type, @JsonProperty("block_id") String id, Text text) implements Block {
    public static Named header(String id, String text) {
      return new Named("header", id, Text.plain(text, Header.LONGEST));
    }

    public static Named section(String id, String markdown) {
      return new Named("section", id, Text.markdown(markdown, Section.LONGEST));
    }
  }

  /** Text in parts, in which nothing is markup. */
  record RichText(List<Paragraph> elements) implements Block {
    public RichText {
      elements = List.copyOf(elements);
    }

    public static RichText of(List<Part> parts) {
      return new RichText(List.of(new Paragraph("rich_text_section", parts)));
    }

    /**
     * Lines of data. They need no escaping here, so none of their characters is lost to a limit.
     */
    public static RichText ofData(List<String> lines) {
      return of(
          List.of(
              Part.text(
                  lines.stream()
                      .map(line -> SlackText.plain(line, Integer.MAX_VALUE))
                      .collect(Collectors.joining("\n")))));
    }

    /** Text in a fixed-width font. */
    public static RichText preformatted(String text) {
      return new RichText(
          List.of(new Paragraph("rich_text_preformatted", List.of(Part.text(text)))));
    }

    /** A label above text in a fixed-width font. */
    public static RichText listing(String label, String text) {
      return new RichText(
          List.of(
              new Paragraph("rich_text_section", List.of(Part.text(label))),
              new Paragraph("rich_text_preformatted", List.of(Part.text(text)))));
    }

    @Override
    public String type() {
      return "rich_text";
    }

    /** Parts in one flow of text. */
    record Paragraph(String type, List<Part> elements) {
      public Paragraph {
        elements = List.copyOf(elements);
      }
    }

    /** One part; which keys it has depends on its type. */
    record Part(@JsonValue Map<String, Object> json) {
      static Part text(String text) {
        return new Part(Map.of("type", "text", "text", text));
      }

      static Part bold(String text) {
        return styled(text, "bold");
      }

      static Part code(String text) {
        return styled(text, "code");
      }

      private static Part styled(String text, String style) {
        return new Part(Map.of("type", "text", "text", text, "style", Map.of(style, true)));
      }

      static Part user(String id) {
        return new Part(Map.of("type", "user", "user_id", id));
      }

      static Part group(String id) {
        return new Part(Map.of("type", "usergroup", "usergroup_id", id));
      }

      static Part link(String url, String text) {
        return new Part(Map.of("type", "link", "url", url, "text", text));
      }

      static Part date(long seconds, String format, String fallback) {
        return new Part(
            Map.of("type", "date", "timestamp", seconds, "format", format, "fallback", fallback));
      }

      /** What a reader sees of it. */
      String seen() {
        return json.getOrDefault("text", json.getOrDefault("fallback", "")).toString();
      }
    }
  }

  /** A paragraph with a button beside it. */
  record Row(Text text, Button accessory) implements Block {
    public static Row of(String markdown, Button button) {
      return new Row(Text.markdown(markdown, Section.LONGEST), button);
    }

    @Override
    public String type() {
      return "section";
    }
  }

  /**
   * A field of a form.
   *
   * @param reports whether Slack tells of each change at once
   */
  record Input(
      @JsonProperty("block_id") String name,
      Text label,
      InputElement element,
      Optional<Text> hint,
      boolean optional,
      @JsonProperty("dispatch_action") boolean reports)
      implements Block {
    private static final int LONGEST = 2000;

    public static Input of(String name, String label, InputElement element) {
      return new Input(name, Text.plain(label, LONGEST), element, Optional.empty(), false, false);
    }

    public Input withHint(String text) {
      return text.isBlank()
          ? this
          : new Input(
              name, label, element, Optional.of(Text.plain(text, LONGEST)), optional, reports);
    }

    public Input optionalIf(boolean mayBeEmpty) {
      return new Input(name, label, element, hint, mayBeEmpty, reports);
    }

    public Input reporting() {
      return new Input(name, label, element, hint, optional, true);
    }

    @Override
    public String type() {
      return "input";
    }
  }

  /** Small print. */
  record Context(List<Text> elements) implements Block {
    public Context {
      elements = List.copyOf(elements);
      within("elements of a context", elements.size(), 10);
    }

    public static Context of(String... markdown) {
      return of(List.of(markdown));
    }

    /**
     * Converts each part separately, so that one that falls back to plain text does not cost the
     * others their formatting.
     */
    public static Context of(List<String> markdown) {
      return new Context(markdown.stream().map(m -> Text.markdown(m, Section.LONGEST)).toList());
    }

    @Override
    public String type() {
      return "context";
    }
  }

  /** Buttons. */
  record Actions(@JsonProperty("block_id") String blockId, List<Button> elements) implements Block {
    public Actions {
      elements = List.copyOf(elements);
      within("characters of a block_id", blockId.length(), 255);
      within("elements of actions", elements.size(), 25);
    }

    @Override
    public String type() {
      return "actions";
    }
  }

  /**
   * A button.
   *
   * @param value goes to the starter and comes from nowhere else; never cut
   * @param style {@code primary} or {@code danger}; empty for a plain one
   */
  record Button(
      Text text,
      @JsonProperty("action_id") String actionId,
      String value,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String style,
      Optional<Confirm> confirm) {
    public static final int LONGEST_VALUE = 2000;

    public Button {
      within("characters of a button's text", text.text().length(), 75);
      within("characters of an action_id", actionId.length(), 255);
      within("characters of a button's value", value.length(), LONGEST_VALUE);
    }

    public static Button of(String label, String action, String value) {
      return new Button(Text.plain(label, 75), action, value, "", Optional.empty());
    }

    public Button primary() {
      return new Button(text, actionId, value, "primary", confirm);
    }

    @JsonProperty("type")
    public String type() {
      return "button";
    }
  }

  /** Asks once more before a click counts. */
  record Confirm(Text title, Text text, Text confirm, Text deny) {
    public static Confirm of(String title, String text, String confirm, String deny) {
      return new Confirm(
          Text.plain(title, 100),
          Text.plain(text, 300),
          Text.plain(confirm, 30),
          Text.plain(deny, 30));
    }
  }

  /**
   * Text.
   *
   * @param verbatim for markdown: Slack makes no links or mentions of what looks like them
   */
  record Text(String type, String text, Optional<Boolean> verbatim) {
    public Text {
      if (text.isEmpty()) {
        throw new IllegalArgumentException("Slack takes no empty text");
      }
    }

    public static Text plain(String text, int max) {
      return new Text("plain_text", SlackText.plain(text, max), Optional.empty());
    }

    /**
     * Markdown text, or the equivalent plain text if Slack would format the data in it. The data is
     * already escaped and truncated, so exceeding the limit is a bug.
     */
    public static Text markdown(String text, int max) {
      within("characters of a text", text.length(), max);
      return SlackText.formatting(text)
          ? plain(text, MarkupParts.of(text))
          : new Text("mrkdwn", text, Optional.of(true));
    }

    private static Text plain(String text, RichText parts) {
      String seen =
          parts.elements().stream()
              .flatMap(paragraph -> paragraph.elements().stream())
              .map(RichText.Part::seen)
              .collect(Collectors.joining());
      return new Text("plain_text", seen.isEmpty() ? text : seen, Optional.empty());
    }
  }

  private static void within(String what, int number, int most) {
    if (number > most) {
      throw new IllegalArgumentException(number + " " + what + "; Slack takes " + most);
    }
  }
}
