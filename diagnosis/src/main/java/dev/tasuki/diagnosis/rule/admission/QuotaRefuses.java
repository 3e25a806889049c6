package dev.tasuki.diagnosis.rule.admission;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Release;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Proposal;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.Fields;
import dev.tasuki.diagnosis.snapshot.Resource;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A ResourceQuota is used up, or demands resources that the pods do not declare. */
public final class QuotaRefuses implements WorkloadRule {
  private static final Pattern QUOTA = Pattern.compile("(?:exceeded|failed) quota: ([-a-z0-9.]+)");
  private static final Pattern DEMANDED = Pattern.compile("must specify ([-\\w./]+)");
  private static final Pattern REQUESTED = Pattern.compile("requested: ([-\\w./]+)=([^, ]+)");

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    return Refusal.of(situation, workload)
        .flatMap(
            refusal ->
                Fields.group(QUOTA, refusal.message())
                    .flatMap(name -> check(situation, workload, name, refusal.message())));
  }

  private static Optional<Suspect> check(
      Situation situation, Workload workload, String name, String message) {
    if (situation.cluster().lacks("ResourceQuota", workload.namespace(), name)) {
      return Optional.empty();
    }
    Suspect suspect =
        new Suspect(
                CauseKind.QUOTA,
                workload.namespace(),
                "ResourceQuota/" + name,
                Text.of("diagnosis.quota", name, workload, Phrases.quoted(message)))
            .in(workload)
            .advise(Text.of("diagnosis.quota-advice"));
    situation
        .cluster()
        .find("ResourceQuota", workload.namespace(), name)
        .ifPresent(quota -> propose(situation, workload, quota, message, suspect));
    Release.of(situation.cluster(), workload)
        .filter(release -> release.previousServes() && !release.touching("resources").isEmpty())
        .ifPresent(release -> suspect.blame(situation, workload, release, "resources"));
    return Optional.of(suspect);
  }

  private static void propose(
      Situation situation, Workload workload, Resource quota, String message, Suspect suspect) {
    suspect.because(Phrases.written(situation, quota));
    Fields.group(DEMANDED, message)
        .filter(_ -> situation.recent(quota.created()))
        .ifPresent(
            resource ->
                suspect.fix(
                    Proposal.restore(
                            quota, "/spec/hard" + Fields.step(resource), MissingNode.getInstance())
                        .thenRestart(workload)));
    Matcher requested = REQUESTED.matcher(message);
    if (requested.find()) {
      String resource = requested.group(1);
      // One more, so that a rollout has room too.
      long pods = Math.max(0, workload.desired() - workload.live().size()) + 1;
      double needed =
          Fields.quantity(quota.text("/status/used" + Fields.step(resource)))
              + pods * Fields.quantity(requested.group(2));
      if (needed > Fields.quantity(quota.text("/spec/hard" + Fields.step(resource)))) {
        suspect.fix(
            Proposal.raiseQuota(quota, resource, written(resource, needed)).thenRestart(workload));
      }
    }
  }

  private static String written(String resource, double amount) {
    if (resource.endsWith("memory") || resource.endsWith("storage")) {
      return (long) Math.ceil(amount / (1 << 20)) + "Mi";
    }
    return resource.endsWith("cpu")
        ? Math.round(amount * 1000) + "m"
        : String.valueOf(Math.round(amount));
  }
}
