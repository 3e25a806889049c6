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

  public static JournalEntry suspension(StandingApproval approval, Text why, Instant now) {
    return new JournalEntry(
        ofRevision(approval.id(), approval.revision()) + "suspended",
        KIND,
        now,
        "",
        "",
        approval.terms().runbook(),
        approval.terms().target(),
        "",
        approval.id() + ": " + Text.of("standing.suspended", why).english(),
        new TreeMap<>());
  }

  public static boolean haveRevocation(Set<String> ids, StandingApproval approval) {
    String prefix = PREFIX + approval.id() + "/revoke/";
    return ids.stream().anyMatch(id -> id.startsWith(prefix));
  }

  /** Whether the entries with these ids have a use or a suspension that the approval lacks. */
  public static boolean areAhead(Set<String> ids, StandingApproval approval) {
    String revision = ofRevision(approval.id(), approval.revision());
    String use = revision + "use/";
    return ids.contains(revision + "suspended")
        || ids.stream()
            .anyMatch(
                id ->
                    id.startsWith(use)
                        && Integer.parseInt(id.substring(use.length())) > approval.timesUsed());
  }

  private static String ofRevision(String id, int revision) {
    return PREFIX + id + "/" + revision + "/";
  }
}
