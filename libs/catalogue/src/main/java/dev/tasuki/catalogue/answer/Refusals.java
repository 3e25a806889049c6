package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** Collects why an action cannot give the answer that a test has for a step. */
final class Refusals {
  private static final int QUOTED = 80;

  private final String step;
  private final String action;
  private final List<Text> all = new ArrayList<>();

  Refusals(String step, String action) {
    this.step = step;
    this.action = action;
  }

  void tooLong(String path, long length, long most) {
    all.add(Text.of("answer.too-long", step, action, path, length, most));
  }

  void tooMany(String path, long count, long most) {
    all.add(Text.of("answer.too-many", step, action, path, count, most));
  }

  void otherWord(String path, String words) {
    all.add(Text.of("answer.other-word", step, action, path, words));
  }

  void pageToken(String path) {
    all.add(Text.of("answer.page-token", step, action, path));
  }

  void overLimit(String path, long count, long limit) {
    all.add(Text.of("answer.over-limit", step, action, path, count, limit));
  }

  void failsOverLimit(String path, long count, long limit) {
    all.add(Text.of("answer.fails-over-limit", step, action, path, count, limit));
  }

  /** Refuses each value of {@code given} that is missing or different in {@code shown}. */
  void differences(String path, JsonNode given, JsonNode shown) {
    if (shown.isMissingNode()) {
      if (path.endsWith("metadata." + WholeObjects.MANAGED_FIELDS)) {
        all.add(
            Text.of("answer.replaced", step, action, path, "metadata.lastEdit: { time, manager }"));
      } else {
        all.add(Text.of("answer.removed", step, action, path));
      }
    } else if (given.isObject() && shown.isObject()) {
      given.forEachEntry((name, value) -> differences(at(path, name), value, shown.path(name)));
    } else if (given.isArray() && shown.isArray()) {
      for (int i = 0; i < given.size(); i++) {
        differences(path + "[" + i + "]", given.get(i), shown.path(i));
      }
    } else if (!given.equals(shown)) {
      rewritten(path, given.asText(), shown.asText());
    }
  }

  /** Of long texts, it quotes the place where they part. */
  void rewritten(String path, String given, String shown) {
    int same = 0;
    while (same < Math.min(given.length(), shown.length())
        && given.charAt(same) == shown.charAt(same)) {
      same++;
    }
    int from = same < QUOTED / 2 ? 0 : same - QUOTED / 4;
    String quoted = (from > 0 ? "…" : "") + ShortText.of(shown.substring(from).strip(), QUOTED);
    all.add(Text.of("answer.rewritten", step, action, path, quoted.replace('\n', ' ')));
  }

  List<Text> all() {
    return List.copyOf(all);
  }

  static String at(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }
}
