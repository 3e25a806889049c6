package dev.tasuki.protocol.journal;

import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingUse;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The journal's entries about standing approvals. Their ids show what Temporal may have lost. */
public final class StandingEntries {
  public static final String PREFIX = "standing/";

  private static final String KIND = "standing";

  private StandingEntries() {}

  static JournalEntry request(StandingRecord request, Map<String, Object> details) {
    return JournalEntry.of(
            KIND,
            request.at(),
            request.person().name(),
            SignedEntries.withReason("standing request " + request.id(), request.reason()),
            details)
        .about("", request.terms().runbook(), request.terms().target(), "");
  }

  static JournalEntry decision(GrantRecord decision, Map<String, Object> details) {
    String verb = decision.granted() ? "grant" : "revoke";
    return new JournalEntry(
        PREFIX + decision.id() + "/" + verb + "/" + JournalEntry.shortDigest(Json.write(decision)),
        KIND,
        decision.at(),
        decision.person().name(),
        "",
        "",
        "",
        "",
        SignedEntries.withReason("standing " + verb + " " + decision.id(), decision.reason()),
        new TreeMap<>(details));
  }

  /** An entry for each signed record, so that the evidence of the run has them all. */
  public static List<JournalEntry> use(StandingProof proof, StandingUse use, Verifier keys) {
    StandingRecord request = proof.request().body();
    String id = ofRevision(request.id(), use.revision()) + "use/" + use.number();
    String said =
        Text.of("standing.passed", request.id(), String.join(", ", proof.grantors())).english();
    List<JournalEntry> entries =
        new ArrayList<>(
            List.of(
                new JournalEntry(
                    id,
                    KIND,
                    use.at(),
                    "",
                    "",
                    "",
                    "",
                    "",
                    said,
                    new TreeMap<>(SignedEntries.details(proof.request(), keys)))));
    for (Signed<GrantRecord> grant : proof.grants()) {
      String name = grant.body().person().name();
      entries.add(
          JournalEntry.of(
                  KIND,
                  use.at(),
                  name,
                  Text.of("standing.granted-at", request.id(), grant.body().at()).english(),
                  SignedEntries.details(grant, keys))
              .once(id + " " + name));
    }
    return entries.stream().map(it -> it.about(use.run().workflowId(), "")).toList();
  }

  /** Records the objects that a use has counted so far, of which it must have one. */
  public static JournalEntry objects(StandingRecord request, StandingUse use, Instant now) {
    Text said =
        Text.of("standing.counted", request.id(), use.objectCount(), request.terms().mostObjects());
    return new JournalEntry(
            objectIds(request.id(), use).getLast(),
            KIND,
            now,
            "",
            "",
            "",
            "",
            "",
            said.english(),
            new TreeMap<>())
        .about(use.run().workflowId(), "");
  }

  /** A use only adds objects. Each id stands for one of them and for all that came before it. */
  private static List<String> objectIds(String id, StandingUse use) {
    List<String> ids = new ArrayList<>();
    String digest = "";
    for (String object : use.objects()) {
      digest = JournalEntry.shortDigest(digest + object);
      ids.add(ofObjects(id, use) + digest);
    }
    return ids;
  }

  public static JournalEntry suspension(StandingApproval approval, Text why, Instant now) {
    return entryOf(
        approval,
        ofRevision(approval.id(), approval.revision()) + "suspended",
        Text.of("standing.suspended", why),
        now);
  }

  public static JournalEntry replacement(StandingApproval approval, String renewal, Instant now) {
    return entryOf(
        approval, ofReplacement(approval) + renewal, Text.of("standing.replaced", renewal), now);
  }

  private static JournalEntry entryOf(
      StandingApproval approval, String id, Text says, Instant now) {
    return new JournalEntry(
        id,
        KIND,
        now,
        "",
        "",
        approval.terms().runbook(),
        approval.terms().target(),
        "",
        approval.id() + ": " + says.english(),
        new TreeMap<>());
  }

  /** The id of the renewal that has replaced it, if these ids show one. */
  public static Optional<String> renewalIn(Set<String> ids, StandingApproval approval) {
    String prefix = ofReplacement(approval);
    return ids.stream()
        .filter(id -> id.startsWith(prefix))
        .map(id -> id.substring(prefix.length()))
        .findFirst();
  }

  private static String ofReplacement(StandingApproval approval) {
    return PREFIX + approval.id() + "/replaced/";
  }

  public static boolean haveRevocation(Set<String> ids, StandingApproval approval) {
    String prefix = PREFIX + approval.id() + "/revoke/";
    return ids.stream().anyMatch(id -> id.startsWith(prefix));
  }

  /** Whether these ids show a use, an object or a suspension that the approval lacks. */
  public static boolean areAhead(Set<String> ids, StandingApproval approval) {
    String revision = ofRevision(approval.id(), approval.revision());
    String use = revision + "use/";
    return ids.contains(revision + "suspended")
        || ids.stream()
            .anyMatch(id ->
                id.startsWith(use)
                    && Integer.parseInt(id.substring(use.length())) > approval.timesUsed())
        || approval.uses().stream()
            .filter(it -> it.open() && it.revision() == approval.revision())
            .anyMatch(it -> lacksAnObject(ids, approval.id(), it));
  }

  private static boolean lacksAnObject(Set<String> ids, String id, StandingUse use) {
    String prefix = ofObjects(id, use);
    Set<String> known = Set.copyOf(objectIds(id, use));
    return ids.stream().anyMatch(it -> it.startsWith(prefix) && !known.contains(it));
  }

  private static String ofObjects(String id, StandingUse use) {
    return ofRevision(id, use.revision()) + "objects/" + use.number() + "/";
  }

  private static String ofRevision(String id, int revision) {
    return PREFIX + id + "/" + revision + "/";
  }
}
