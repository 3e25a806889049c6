package dev.tasuki.slack.blockkit;

import dev.tasuki.slack.blockkit.Block.RichText;
import dev.tasuki.slack.blockkit.Block.RichText.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts Tasuki's markup to rich text elements, in which Slack parses no markup. Used when the
 * data in a text has asterisks, underscores, tildes or backticks.
 */
final class MarkupParts {
  private static final Pattern MARKUP =
      Pattern.compile(
          "\\*(?<bold>[^*\\n]+)\\*"
              + "|`(?<code>[^`\\n]+)`"
              + "|<!date\\^(?<time>[0-9]+)\\^(?<format>[^|>]*)\\|(?<fallback>[^>]*)>"
              + "|<@(?<user>[A-Z0-9]+)>"
              + "|<!subteam\\^(?<team>[A-Z0-9]+)>"
              + "|<(?<url>https?://[^|>]+)\\|(?<text>[^>]*)>");

  private MarkupParts() {}

  static RichText of(String markup) {
    List<Part> parts = new ArrayList<>();
    Matcher found = MARKUP.matcher(markup);
    int end = 0;
    while (found.find()) {
      plain(markup.substring(end, found.start()), parts);
      parts.add(part(found));
      end = found.end();
    }
    plain(markup.substring(end), parts);
    return RichText.of(parts);
  }

  private static Part part(Matcher found) {
    String time = group(found, "time");
    String user = group(found, "user");
    String url = group(found, "url");
    String bold = group(found, "bold");
    if (!time.isEmpty()) {
      return Part.date(Long.parseLong(time), group(found, "format"), group(found, "fallback"));
    }
    if (!user.isEmpty()) {
      return Part.user(user);
    }
    if (!group(found, "team").isEmpty()) {
      return Part.group(group(found, "team"));
    }
    if (!url.isEmpty()) {
      return Part.link(url, data(group(found, "text")));
    }
    return bold.isEmpty() ? Part.code(data(group(found, "code"))) : Part.bold(data(bold));
  }

  /** Empty where it is not in the match. */
  private static String group(Matcher found, String name) {
    return Optional.ofNullable(found.group(name)).orElse("");
  }

  private static void plain(String text, List<Part> parts) {
    if (!text.isEmpty()) {
      parts.add(Part.text(data(text)));
    }
  }

  private static String data(String text) {
    return SlackText.shown(text).replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }
}
