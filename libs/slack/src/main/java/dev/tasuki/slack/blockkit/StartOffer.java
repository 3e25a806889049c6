package dev.tasuki.slack.blockkit;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a button fills into the start form. It gives no right: who clicks starts as themselves. */
public record StartOffer(
    String runbook, Optional<String> target, SortedMap<String, Object> parameters, String reason) {
  public static final String ACTION = "tasuki.start";

  public StartOffer {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  public Block.Button button(String label) {
    return Block.Button.of(label, ACTION, text());
  }

  /** The value of the button. The longest parameters are left to the person until it fits. */
  public String text() {
    SortedMap<String, Object> kept = new TreeMap<>(parameters);
    while (true) {
      String text = Json.write(new StartOffer(runbook, target, kept, ShortText.of(reason, 200)));
      if (text.length() <= Block.Button.LONGEST_VALUE || kept.isEmpty()) {
        return text;
      }
      kept.remove(
          Collections.max(
                  kept.entrySet(),
                  Comparator.comparingInt(entry -> Json.write(entry.getValue()).length()))
              .getKey());
    }
  }
}
