package dev.tasuki.starter.run.restore;

import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.protocol.journal.RunEntries;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the journal has of one run and its children.
 *
 * @param rows the oldest first, from its last start on
 */
record JournalledRun(String id, List<JournalRow> rows) {
  static final List<String> KINDS =
      List.of(RunEntries.START, RunEntries.END, "intent", "outcome", "question", "decision");

  JournalledRun {
    rows = List.copyOf(rows);
  }

  /**
   * The runs that have no end in the journal, or are wanted all the same. An id that was used again
   * means its last run. The rows of other runs are dropped as soon as their end is read, because
   * those of a busy month would fill the heap.
   *
   * @param twoSides whether both sides of a failover may have written the start of one run
   */
  static List<JournalledRun> unfinished(
      Stream<JournalRow> rows, Predicate<String> wanted, boolean twoSides) {
    Map<String, List<JournalRow>> byRun = new LinkedHashMap<>();
    Set<String> finished = new HashSet<>();
    rows.filter(row -> !row.run().isEmpty())
        .forEachOrdered(row -> {
          String root =
              Stream.of(row.run().split(":", -1)).limit(3).collect(Collectors.joining(":"));
          boolean own = row.run().equals(root);
          if (own && row.kind().equals(RunEntries.START)) {
            byRun.computeIfPresent(
                root,
                (_, earlier) ->
                    twoSides && new JournalledRun(root, earlier).end().isEmpty() ? earlier : null);
            finished.remove(root);
          } else if (own && row.kind().equals(RunEntries.END) && !wanted.test(root)) {
            byRun.remove(root);
            finished.add(root);
          }
          // An outcome may be written after the end of its run.
          if (!finished.contains(root)) {
            byRun.computeIfAbsent(root, _ -> new ArrayList<>()).add(row);
          }
        });
    return byRun.entrySet().stream()
        .map(run -> new JournalledRun(run.getKey(), run.getValue()))
        .toList();
  }

  String runbook() {
    return id.split(":", -1)[0];
  }

  String target() {
    return rows.getFirst().target();
  }

  /** Empty if its start lies before what was read. */
  String requester() {
    return own(RunEntries.START).map(JournalRow::person).orElse("");
  }

  Instant firstHeardOf() {
    return rows.getFirst().at();
  }

  Instant lastHeardOf() {
    return rows.getLast().at();
  }

  Optional<JournalRow> end() {
    return own(RunEntries.END);
  }

  private Optional<JournalRow> own(String kind) {
    return rows.stream().filter(row -> row.kind().equals(kind) && row.run().equals(id)).findFirst();
  }

  List<JournalRow> decisions() {
    return rows.stream().filter(row -> row.kind().equals("decision")).toList();
  }

  /**
   * A step that changed its target, or may have.
   *
   * @param intent the entry that has its input
   * @param certain false if the journal has no outcome or an unknown one, or if the step failed
   *     after it had begun
   */
  record Change(JournalRow intent, boolean certain) {}

  /** In the order in which they began; an undo is a step too. */
  List<Change> changes(JournalPair journals) throws IOException {
    Map<String, Change> changes = new LinkedHashMap<>();
    Map<String, JournalRow> unanswered = new LinkedHashMap<>();
    for (JournalRow row : rows) {
      String step = row.run() + " " + row.step();
      if (row.kind().equals("intent")) {
        JournalRow lost = unanswered.put(step, row);
        if (lost != null) {
          changes.putIfAbsent(step, new Change(lost, false));
        }
      } else if (row.kind().equals("outcome") && unanswered.containsKey(step)) {
        JournalRow intent = unanswered.remove(step);
        Object result = journals.details(row).get("result");
        if ("changed".equals(result)) {
          changes.put(step, new Change(intent, true));
        } else if ("unknown".equals(result) || "failed".equals(result)) {
          changes.putIfAbsent(step, new Change(intent, false));
        }
      }
    }
    unanswered.forEach((step, intent) -> changes.putIfAbsent(step, new Change(intent, false)));
    return List.copyOf(changes.values());
  }
}
