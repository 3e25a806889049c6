package dev.tasuki.activities.dispatch;

import static java.util.stream.Collectors.joining;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.yaml.YamlWriter;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the result of a typed action of a one-off run as its step's log, because the responder has
 * typed a command and expects what it prints.
 */
record ResultLogs(Optional<SharedStore> store, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(ResultLogs.class);
  private static final int MOST_CHARACTERS = 256 * 1024;
  private static final List<String> EMPTY = List.of("\"\"", "[]", "{}");

  /** These begin a row, whose end a front end may cut. */
  private static final List<String> TELLING =
      List.of("name", "namespace", "ready", "phase", "restarts");

  /** A failure of the store does not fail the step, whose change has been made. */
  void keep(ActionCall call, String action, Map<String, Object> result) {
    if (store.isEmpty()
        || !OneOff.is(call.run().runbook())
        || action.startsWith("script.")
        || result.isEmpty()) {
      return;
    }
    String id = ScriptLogs.idOf(call.token());
    ScriptLog log =
        new ScriptLog(
            id, call.step(), "", clock.instant(), true, Optional.empty(), 0, 0, lines(result));
    try {
      new ScriptLogs(store.get(), call.run().workflowId(), call.run().firstRunId()).write(log);
    } catch (IOException e) {
      LOG.warn("The result of {} cannot be shown: {}", call.step(), CauseText.of(e).english());
    }
  }

  /** The beginning and the last line of a long result, whose numbers show the gap. */
  private static List<OutputLine> lines(Map<String, Object> result) {
    List<String> all =
        Masks.over(result.entrySet().stream().map(ResultLogs::text).collect(joining()))
            .lines()
            .toList();
    List<OutputLine> kept = new ArrayList<>();
    int left = MOST_CHARACTERS;
    for (int at = 0; at < all.size(); at++) {
      left -= all.get(at).length() + 1;
      if (left >= 0 || at == all.size() - 1) {
        kept.add(new OutputLine(at + 1, OutputChannel.STDOUT, all.get(at)));
      }
    }
    return kept;
  }

  /** YAML, except that each object of a list has one line, so that a short excerpt has many. */
  private static String text(Map.Entry<String, Object> field) {
    if (field.getValue() instanceof List<?> items
        && !items.isEmpty()
        && items.stream().allMatch(Map.class::isInstance)) {
      return items.stream()
          .map(item -> "- " + row((Map<?, ?>) item) + "\n")
          .collect(joining("", field.getKey() + ":\n", ""));
    }
    return YamlWriter.write(Collections.singletonMap(field.getKey(), field.getValue()))
        .replaceFirst("^---\\s", "");
  }

  private static String row(Map<?, ?> item) {
    return item.entrySet().stream()
        .filter(field -> field.getValue() != null && !EMPTY.contains(Json.write(field.getValue())))
        .sorted(
            Comparator.comparingInt(
                field -> -TELLING.reversed().indexOf(field.getKey().toString())))
        .map(field -> field.getKey() + "=" + Json.write(field.getValue()))
        .collect(joining(" "));
  }
}
