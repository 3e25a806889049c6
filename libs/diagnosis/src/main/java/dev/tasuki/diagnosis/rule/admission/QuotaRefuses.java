package dev.tasuki.diagnosis.rule.admission;

import static dev.tasuki.diagnosis.change.TemplateFields.RESOURCES;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A ResourceQuota is used up, or demands resources that the pods do not declare. */
public final class QuotaRefuses implements WorkloadRule {
  private static final Pattern QUOTA = Pattern.compile("(?:exceeded|failed) quota: ([-a-z0-9.]+)");
  private static final Pattern DEMANDED = Pattern.compile("must specify ([-\\w./]+)");
  private static final Pattern REQUESTED = Pattern.compile("requested: ([-\\w./]+)=([^, ]+)");

  private static final Pattern REQUESTS = Pattern.compile("requested: (\\S+)");
  private static final Pattern AMOUNT = Pattern.compile("([-\\w./]+)=([^,]+)");

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    String message = Refusal.of(situation, workload).map(Refusal::message).orElse("");
    return ApiFields.group(QUOTA, message)
        .flatMap(name -> check(situation, workload, name, message));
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
            .reason(
                ApiFields.group(REQUESTED, message)
                    .or(() -> ApiFields.group(DEMANDED, message))
                    .orElse(""))
            .in(workload)
            .advise(Text.of("diagnosis.quota-advice"));
    situation
        .cluster()
        .find("ResourceQuota", workload.namespace(), name)
        .ifPresent(quota -> propose(situation, workload, quota, message, suspect));
    WorkloadRelease.of(situation.cluster(), workload)
        .filter(release -> release.previousServes() && release.touches(RESOURCES))
        .ifPresent(release -> suspect.blame(situation, workload, release, RESOURCES));
    return Optional.of(suspect);
  }

  private static void propose(
      Situation situation, Workload workload, ApiObject quota, String message, Suspect suspect) {
    suspect.because(Phrases.written(situation, quota));
    DemandedResources.of(workload, message)
        .ifPresent(demanded -> suspect.fix(demanded.fix(situation, quota)));
    // One more, so that a rollout has room too.
    long pods = Math.max(0, workload.desired() - workload.live().size()) + 1;
    Instant imposed = Writes.edit(quota, "spec.hard").map(Change::at).orElse(quota.created());
    List<Cause.QuotaLimit> exhausted = new ArrayList<>();
    Matcher requested = AMOUNT.matcher(ApiFields.group(REQUESTS, message).orElse(""));
    while (requested.find()) {
      String resource = requested.group(1);
      double needed =
          ApiFields.quantity(quota.text("/status/used" + ApiFields.step(resource)))
              + pods * ApiFields.quantity(requested.group(2));
      String limit = quota.text("/spec/hard" + ApiFields.step(resource));
      if (limit.isEmpty() || needed <= ApiFields.quantity(limit)) {
        continue;
      }
      // A limit of zero is a ban, which any increase would lift.
      if (ApiFields.quantity(limit) == 0
          && !new WorkedWithout(situation, imposed).isShownFor(workload)) {
        suspect.advise(Text.of("diagnosis.quota-forbids", resource, workload));
        return;
      }
      exhausted.add(new Cause.QuotaLimit(resource, limit, written(resource, needed)));
    }
    if (!exhausted.isEmpty()) {
      suspect.limits(exhausted).fix(raise(quota, exhausted).thenRestart(workload));
    }
  }

  /** Raises all limits in one change. A fix in Git edits one value, so it gets only the first. */
  private static ProposedFix raise(ApiObject quota, List<Cause.QuotaLimit> exhausted) {
    Cause.QuotaLimit first = exhausted.getFirst();
    ProposedFix ofFirst = ProposedFix.raiseQuota(quota, first.resource(), first.needed());
    if (exhausted.size() == 1) {
      return ofFirst;
    }
    ObjectNode hard = quota.at("/spec/hard").deepCopy();
    exhausted.forEach(limit -> hard.put(limit.resource(), limit.needed()));
    String raised =
        exhausted.stream()
            .map(limit -> limit.resource() + "=" + limit.needed())
            .collect(Collectors.joining(", "));
    return ProposedFix.suggest(
            quota,
            "/spec/hard",
            hard,
            Text.of("fix-title.raise-quota", quota.id(), raised),
            Text.of("diagnosis.fix-quota", "spec.hard", raised))
        .orElse(ofFirst);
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
