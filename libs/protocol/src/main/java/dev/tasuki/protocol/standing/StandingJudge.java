package dev.tasuki.protocol.standing;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.configuration.policy.StandingRule;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.FleetFiles;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says whether a standing approval is in force, by its signatures and by today's settings. */
public record StandingJudge(StandingSettings settings, Verifier verifier) {
  /** Only an active one passes gates. */
  public enum State {
    @JsonProperty("waiting")
    WAITING,
    @JsonProperty("suspended")
    SUSPENDED,
    /** Its grantors no longer make a quorum. */
    @JsonProperty("lapsed")
    LAPSED,
    @JsonProperty("active")
    ACTIVE,
    /** The policy no longer allows it, or something that it binds has changed. */
    @JsonProperty("outdated")
    OUTDATED,
    @JsonProperty("expired")
    EXPIRED,
    @JsonProperty("revoked")
    REVOKED,
    /** A renewal of it was granted. */
    @JsonProperty("replaced")
    REPLACED;

    public boolean awaitsGrants() {
      return compareTo(ACTIVE) < 0;
    }
  }

  /** A state, and a sentence that explains it. */
  public record Status(State state, Text says) {}

  public Status status(StandingApproval approval, Instant now) {
    Optional<Text> over = approval.whyOver(now);
    if (over.isPresent()) {
      State ended = approval.revocation().isPresent() ? State.REVOKED : State.EXPIRED;
      return new Status(approval.wasReplaced() ? State.REPLACED : ended, over.get());
    }
    try {
      checkAllowed(verifier.verify(approval.request()));
      checkPlaces(approval.bound().orElse(List.of()));
      return byQuorum(approval);
    } catch (RunbookException e) {
      return new Status(State.OUTDATED, e.text());
    }
  }

  /** Whether it is or was in force, as far as its uses and its remaining grants show. */
  public boolean wasGranted(StandingApproval approval) {
    if (approval.timesUsed() > 0) {
      return true;
    }
    String requester = approval.request().body().person().name();
    List<GrantRecord> grants =
        approval.grants().stream()
            .map(Signed::body)
            .filter(it -> !it.person().name().equals(requester))
            .toList();
    List<Person> then = grants.stream().map(GrantRecord::person).toList();
    List<Person> today =
        grants.stream()
            .flatMap(it -> settings.grantor(it.person(), it.at(), approval.terms()).stream())
            .toList();
    try {
      return !grants.isEmpty()
          && policies(approval.terms()).stream()
              .allMatch(it -> Quorum.reached(it, then) || Quorum.reached(it, today));
    } catch (RunbookException noQuorumIsDefined) {
      // Nothing is in force in that place, and this is asked again once a policy covers it.
      return false;
    }
  }

  private Status byQuorum(StandingApproval approval) {
    List<Person> grantors = grantors(approval);
    List<GatePolicy> policies = policies(approval.terms());
    List<String> awaited =
        policies.stream()
            .flatMap(it -> Quorum.missing(it, grantors).stream())
            .flatMap(List::stream)
            .distinct()
            .toList();
    if (awaited.isEmpty() && !grantors.isEmpty()) {
      return new Status(
          State.ACTIVE,
          Text.of(
              "standing.active",
              approval.terms().until(),
              String.join(", ", grantors.stream().map(Person::name).toList())));
    }
    Text waits = Text.of("standing.waiting", String.join(", ", awaited));
    List<Person> signed = approval.grants().stream().map(it -> it.body().person()).toList();
    if (policies.stream().allMatch(it -> Quorum.reached(it, signed))) {
      return new Status(State.LAPSED, Text.join(" ", Text.of("standing.lapsed"), waits));
    }
    return approval
        .suspension()
        .map(why ->
            new Status(State.SUSPENDED, Text.join(" ", Text.of("standing.suspended", why), waits)))
        .orElse(new Status(State.WAITING, waits));
  }

  /**
   * Throws unless the policy allows standing approvals there, and the installation protects them.
   */
  public StandingRule rule(String runbook, String target) {
    StandingRule rule =
        settings
            .rule(runbook, target)
            .orElseThrow(() -> notAllowed(Text.of("standing.no-rule", runbook, target)));
    if (settings.protectedFrom().isEmpty()) {
      throw notAllowed(Text.of("standing.unprotected"));
    }
    return rule;
  }

  /** Throws if the request goes beyond the policy, or binds something that has changed. */
  public void checkAllowed(StandingRecord request) {
    StandingTerms terms = request.terms();
    StandingRule rule = rule(terms.runbook(), terms.target());
    if (!rule.risk().atLeast(terms.risk())
        || terms.until().isAfter(request.at().plus(rule.longest()))) {
      throw notAllowed(
          Text.of("standing.beyond-rule", rule.risk().word(), DurationText.write(rule.longest())));
    }
    terms
        .bindings()
        .forEach((name, digest) -> {
          if (!settings.binding(name).map(Json::digestOfText).equals(Optional.of(digest))) {
            throw notAllowed(Text.of("standing.rebound", name));
          }
        });
  }

  private void checkPlaces(List<BoundPart> bound) {
    List<Rebinding> differences =
        new Binding(bound, false, List.of()).differences(bound, settings::valueOf);
    if (!differences.isEmpty()) {
      throw notAllowed(Text.of("standing.moved", Rebinding.inWords(differences)));
    }
  }

  /**
   * How a gate's places and files differ from those that were granted. The run itself asks before
   * it uses a file that its gate could not read.
   */
  public List<Rebinding> differences(StandingApproval approval, List<BoundPart> ofGate) {
    return approval.bound().stream()
        .flatMap(granted ->
            ofGate.stream()
                .filter(found -> !found.unread())
                .flatMap(found ->
                    FleetFiles.forComparisonWith(found, granted)
                        .differences(
                            List.of(found),
                            part ->
                                part.namesTheSame(found)
                                    ? Optional.of(found.value())
                                    : settings.valueOf(part))
                        .stream()))
        .toList();
  }

  /** Who may pass each kind of gate. Neither break-glass nor an escalation counts for a grant. */
  public List<GatePolicy> policies(StandingTerms terms) {
    return terms.gates().stream()
        .map(gate -> settings.policy(terms.runbook(), terms.target(), gate))
        .toList();
  }

  /** Those whose grants count today, with their present groups. */
  public List<Person> grantors(StandingApproval approval) {
    SortedMap<String, Person> byName = new TreeMap<>();
    genuine(new StandingProof(approval.request(), approval.grants())).stream()
        .filter(grant -> grant.revision() == approval.revision())
        .flatMap(grant -> settings.grantor(grant.person(), grant.at(), approval.terms()).stream())
        .forEach(person -> byName.put(person.name(), person));
    return List.copyOf(byName.values());
  }

  /**
   * The grants of this very request, by others than its author.
   *
   * @throws RunbookException {@code SIGNATURE_REFUSED}
   */
  public List<GrantRecord> genuine(StandingProof proof) {
    StandingRecord request = verifier.verify(proof.request());
    String digest = request.digest();
    return proof.grants().stream()
        .map(verifier::verify)
        .filter(it ->
            it.granted()
                && it.digest().equals(digest)
                && !it.person().name().equals(request.person().name()))
        .toList();
  }

  private static RunbookException notAllowed(Text why) {
    return new RunbookException(RunbookError.NOT_ALLOWED, why);
  }
}
