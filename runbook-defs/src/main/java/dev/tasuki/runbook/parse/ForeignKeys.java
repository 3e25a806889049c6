package dev.tasuki.runbook.parse;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Entry;
import java.util.Map;

/** Keys that users know from other tools, and what this language has instead. */
public final class ForeignKeys {
  private static final Map<String, Text> INSTEAD =
      Map.ofEntries(
          Map.entry("retry", Text.of("foreign.retry.hint")),
          Map.entry("retries", Text.of("foreign.retry.hint")),
          Map.entry("name", Text.of("foreign.name.hint")),
          Map.entry("if", Text.of("write.quoted", "when")),
          Map.entry("uses", Text.of("write.quoted", "action")),
          Map.entry("inputs", Text.of("write.quoted", "with")),
          Map.entry("args", Text.of("write.quoted", "with")),
          Map.entry("loop", Text.of("foreign.loop.hint")),
          Map.entry("needs", Text.of("foreign.order.hint")),
          Map.entry("depends-on", Text.of("foreign.order.hint")),
          Map.entry("continue-on-error", Text.of("write.quoted", "on-failure: continue")),
          Map.entry("else", Text.of("foreign.else.hint")),
          Map.entry("switch", Text.of("write.quoted", "choose")),
          Map.entry("sleep", Text.of("write.quoted", "wait")),
          Map.entry("vars", Text.of("write.quoted", "set")),
          Map.entry("approval", Text.of("write.quoted", "gate")),
          Map.entry("rollback", Text.of("write.quoted", "undo")));

  private ForeignKeys() {}

  public static void report(MappingReader reader, FileContext file) {
    for (Entry entry : reader.unread()) {
      Text instead = INSTEAD.get(entry.name());
      if (instead != null) {
        file.problems.error(
            RunbookError.KEY_UNKNOWN,
            entry.key().place(),
            Text.of("foreign.key", entry.name()),
            instead);
        reader.skip(entry.name());
      }
    }
  }
}
