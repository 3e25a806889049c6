package dev.tasuki.sandbox.slack;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Slack's markup as HTML. Escapes first, so that nothing of a message can be a tag. */
public final class Markup {
  /** Matches Slack's control sequences, which are enclosed in unescaped angle brackets. */
  private static final Pattern CONTROL = Pattern.compile("<([^<>]{0,3000})>");

  private static final Pattern DATE = Pattern.compile("!date\\^([0-9]{1,11})\\^.*");
  private static final Pattern LINK = Pattern.compile("(https?://[^|]+)\\|(.*)");
  private static final Pattern BARE_AMPERSAND = Pattern.compile("&(?!(?:amp|lt|gt);)");
  private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
  private static final Pattern BOLD =
      Pattern.compile("(?<![\\p{L}\\p{N}*])\\*([^*\\n]+)\\*(?![\\p{L}\\p{N}*])");
  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("d MMM uuuu HH:mm", Locale.ENGLISH);

  private Markup() {}

  public static String escape(String text) {
    return brackets(text.replace("&", "&amp;"));
  }

  /** Text in which Slack's three escapes stand for themselves. */
  static String mrkdwn(String text) {
    StringBuilder html = new StringBuilder();
    Matcher control = CONTROL.matcher(text);
    int end = 0;
    while (control.find()) {
      html.append(plain(text.substring(end, control.start()))).append(control(control.group(1)));
      end = control.end();
    }
    html.append(plain(text.substring(end)));
    String coded = CODE.matcher(html).replaceAll("<code>$1</code>");
    return BOLD.matcher(coded).replaceAll("<b>$1</b>").replace("\n", "<br>");
  }

  private static String plain(String text) {
    return brackets(BARE_AMPERSAND.matcher(text).replaceAll("&amp;"));
  }

  private static String brackets(String text) {
    return text.replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  private static String control(String content) {
    Matcher date = DATE.matcher(content);
    if (date.matches()) {
      return date(date.group(1));
    }
    Matcher link = LINK.matcher(content);
    if (link.matches()) {
      return link(link.group(1), plain(link.group(2)));
    }
    // What would reach users has to be seen here.
    return content.matches("@[A-Z0-9]+")
        ? mention(content.substring(1))
        : "<mark>" + plain("<" + content + ">") + "</mark>";
  }

  static String date(String seconds) {
    Instant at = Instant.ofEpochSecond(Long.parseLong(seconds));
    return "<time datetime=\""
        + at
        + "\">"
        + SHOWN.format(at.atZone(ZoneId.systemDefault()))
        + "</time>";
  }

  /** Somebody who is told of the message. */
  static String mention(String user) {
    return "<mark>@" + escape(user) + "</mark>";
  }

  /**
   * A link to a page.
   *
   * @param html its text, escaped
   */
  static String link(String url, String html) {
    return LINK.matcher(url + "|").matches()
        ? "<a href=\"" + escape(url) + "\" rel=\"noreferrer\">" + html + "</a>"
        : html;
  }
}
