package dev.tasuki.runbook.draft.command;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The shorthand of the AWS CLI, such as {@code Name=tag:Env,Values=dev,test}. */
final class AwsShorthand {
  private static final Pattern KEY = Pattern.compile("\\s*[\\w.#/:-]+\\s*=");
  private static final int DEEPEST = 20;

  private final String text;
  private int at;
  private int depth;

  private AwsShorthand(String text) {
    this.text = text;
  }

  static Map<String, Object> read(String text) {
    AwsShorthand reader = new AwsShorthand(text);
    Map<String, Object> pairs = reader.pairs();
    if (reader.at < text.length()) {
      throw reader.refusal();
    }
    return pairs;
  }

  private Map<String, Object> pairs() {
    Map<String, Object> pairs = new LinkedHashMap<>();
    do {
      if (!keyAt(at)) {
        throw refusal();
      }
      int sign = text.indexOf('=', at);
      String key = text.substring(at, sign).strip();
      at = sign + 1;
      List<Object> values = new ArrayList<>(List.of(value()));
      while (depth == 0 && !keyAt(at + 1) && take(',')) {
        values.add(value());
      }
      if (pairs.put(key, values.size() == 1 ? values.getFirst() : values) != null) {
        throw refusal();
      }
    } while (take(','));
    return pairs;
  }

  private boolean keyAt(int from) {
    return from < text.length() && KEY.matcher(text).region(from, text.length()).lookingAt();
  }

  private Object value() {
    if (take('{')) {
      enter();
      return leave('}', pairs());
    }
    if (take('[')) {
      enter();
      List<Object> items = new ArrayList<>();
      while (!text.startsWith("]", at) && (items.isEmpty() || take(','))) {
        items.add(value());
      }
      return leave(']', items);
    }
    boolean quoted = take('"') || take('\'');
    String ends = quoted ? text.substring(at - 1, at) : depth == 0 ? "," : ",]}";
    int from = at;
    while (at < text.length() && ends.indexOf(text.charAt(at)) < 0) {
      at++;
    }
    String value = text.substring(from, at);
    if (value.contains("\\") || (quoted && !take(ends.charAt(0)))) {
      throw refusal();
    }
    return quoted ? value : value.strip();
  }

  private void enter() {
    depth++;
    if (depth > DEEPEST) {
      throw refusal();
    }
  }

  private Object leave(char end, Object value) {
    depth--;
    if (!take(end)) {
      throw refusal();
    }
    return value;
  }

  private boolean take(char c) {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    boolean there = at < text.length() && text.charAt(at) == c;
    at += there ? 1 : 0;
    return there;
  }

  private NotUnderstoodException refusal() {
    return new NotUnderstoodException("draft.why.value", text);
  }
}
