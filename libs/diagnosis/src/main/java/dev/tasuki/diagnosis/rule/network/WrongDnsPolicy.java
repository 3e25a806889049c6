package dev.tasuki.diagnosis.rule.network;

import static dev.tasuki.diagnosis.change.TemplateFields.DNS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** The caller's pods do not ask the cluster's DNS. */
public final class WrongDnsPolicy implements DnsRule {
  private static final TemplateFields FIELDS = DNS;

  @Override
  public Optional<Suspect> check(Situation situation, Workload caller, Call call) {
    JsonNode spec = caller.template().path("spec");
    String policy = spec.path("dnsPolicy").asText("ClusterFirst");
    boolean host = spec.path("hostNetwork").asBoolean() && policy.equals("ClusterFirst");
    Optional<WorkloadRelease> release =
        WorkloadRelease.of(situation.cluster(), caller)
            .filter(
                one -> (situation.recent(one.at()) || one.previousServes()) && one.touches(FIELDS));
    // A time-out alone shows that the name was found.
    boolean unresolved =
        situation.errors(caller).stream().anyMatch(error -> error.kind() == ErrorKind.NAME);
    if (!unresolved && release.isEmpty()) {
      return Optional.empty();
    }
    // With None, a team may have named the cluster's DNS or a cache of it.
    if (call.service().isEmpty()
        || !(host
            || policy.equals("Default")
            || (policy.equals("None")
                && (release.isPresent() || call.failsWith(ErrorKind.NAME))))) {
      return Optional.empty();
    }
    Suspect suspect =
        new Suspect(
                CauseKind.DNS_POLICY,
                caller.resource(),
                Text.of(
                    "diagnosis.dns-policy",
                    caller,
                    policy + (host ? " + hostNetwork" : ""),
                    call.service().get()))
            .in(caller)
            .fix(
                ProposedFix.restore(
                    caller.resource(),
                    "/spec/template/spec/dnsPolicy",
                    TextNode.valueOf(host ? "ClusterFirstWithHostNet" : "ClusterFirst")));
    return Optional.of(
        release.map(one -> suspect.blame(situation, caller, one, FIELDS)).orElse(suspect));
  }
}
