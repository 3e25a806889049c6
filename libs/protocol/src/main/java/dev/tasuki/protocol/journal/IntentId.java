package dev.tasuki.protocol.journal;

import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The id of the journal's entry before a change. Writers keep recent ids in memory, so its parts
 * show what a run has attempted without reading any entry. All but the time are digests.
 *
 * @param parent of the workflow id up to its last colon, which the children of one run share
 * @param run stays the same if a parent that was set back starts its child again
 * @param request of the inputs, of the approved place or plug-in, and of the run id that tokens are
 *     derived from; followed by a digest of where the attempt went, if that is known
 * @param time as in {@link SentAttempts}
 */
public record IntentId(String parent, String run, String step, String request, long time) {
  private static final String NOT_DONE = "-not-done";
  private static final int DIGITS = 12;

  /**
   * Absent for the call of an earlier release. The call's binding must be what the worker found.
   */
  public static Optional<IntentId> of(ActionCall call) {
    return call.sent()
        .map(sent ->
            of(
                call.run(),
                call.lineage(),
                call.step(),
                call.input(),
                call.approvedFacts(),
                sent.latest()))
        .map(id ->
            call.binding()
                .map(Binding::parts)
                .filter(parts -> !parts.isEmpty())
                .map(id::reaching)
                .orElse(id));
  }

  private IntentId reaching(List<BoundPart> parts) {
    return new IntentId(parent, run, step, request + digest(Json.write(parts)), time);
  }

  /** Whether both asked the same of the same place, as far as each says where it went. */
  public boolean asksTheSame(IntentId other) {
    return request.startsWith(other.request) || other.request.startsWith(request);
  }

  public static IntentId of(
      RunReference run,
      Lineage lineage,
      String step,
      Map<String, Object> input,
      Optional<SortedMap<String, Object>> facts,
      long time) {
    List<Optional<Object>> place =
        Stream.of(RunScript.PLACE, DeclaredAction.IMPLEMENTATION)
            .map(name -> facts.map(it -> it.get(name)))
            .toList();
    String id = run.workflowId();
    return new IntentId(
        ofRun(id.substring(0, Math.max(0, id.lastIndexOf(':'))), lineage),
        ofRun(id, lineage),
        ofStep(step),
        digest(run.firstRunId() + Json.write(List.of(input, place))),
        time);
  }

  /** Workflow ids are reused, so the time of the start is part of it. */
  public static String ofRun(String workflowId, Lineage lineage) {
    return digest(workflowId + " " + lineage.since());
  }

  public static String ofStep(String path) {
    return digest(path);
  }

  private static String digest(String text) {
    return JournalEntry.shortDigest(text).substring(0, DIGITS);
  }

  /** The recent intents whose ids begin with these parts, except those that changed nothing. */
  public static List<IntentId> inJournal(Journal journal, String... parts) {
    Set<String> ids = journal.recentIds(String.join("-", parts) + "-");
    return ids.stream()
        .filter(id -> !id.endsWith(NOT_DONE) && !ids.contains(id + NOT_DONE))
        .map(id -> id.split("-", 5))
        .map(id -> new IntentId(id[0], id[1], id[2], id[3], Long.parseLong(id[4])))
        .toList();
  }

  String text() {
    return String.join("-", parent, run, step, request, Long.toString(time));
  }

  /** The id of the outcome which says that this attempt has changed nothing. */
  String notDone() {
    return text() + NOT_DONE;
  }
}
