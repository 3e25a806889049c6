package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A NetworkPolicy does not allow a call, or the lookup of its name. */
public final class PolicyBlocks implements CallRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call) {
    return BlockedTraffic.of(situation, call).stream()
        .filter(blocked -> call.fails() || situation.recent(blocked.policy().written()))
        .findFirst()
        .map(blocked -> suspect(situation, blocked));
  }

  private static Suspect suspect(Situation situation, BlockedTraffic blocked) {
    return new Suspect(CauseKind.NETWORK_POLICY, blocked.policy(), blocked.summary())
        .because(nextObstacle(situation, blocked))
        .because(Phrases.written(situation, blocked.policy()))
        .because(blocked.call().fails() ? Text.EMPTY : Text.of("diagnosis.policy-unproved"))
        .fix(fix(situation, blocked));
  }

  /** What would still stop the call if only this traffic were allowed; empty if nothing would. */
  private static Text nextObstacle(Situation situation, BlockedTraffic first) {
    return BlockedTraffic.of(situation, first.call()).stream()
        .filter(other -> !other.equals(first))
        .findFirst()
        .map(BlockedTraffic::summary)
        .orElse(Text.EMPTY);
  }

  private static ProposedFix fix(Situation situation, BlockedTraffic blocked) {
    if (blocked.policies().stream()
        .anyMatch(one -> one.at("/spec/podSelector/matchLabels").has(QuarantinePods.LABEL))) {
      return ProposedFix.manual(Text.of("diagnosis.policy-quarantine"));
    }
    ApiObject policy = blocked.policy();
    Optional<Change> edit =
        Writes.edit(policy, "spec").filter(one -> !one.by().equals(Writes.TASUKI));
    if (edit.isPresent()
        && Writes.earlier(policy, "/spec").isPresent()
        && !Writes.drift(policy).isEmpty()
        && workedUntil(situation, blocked, edit.get().at())) {
      return ProposedFix.restore(policy, "/spec", MissingNode.getInstance());
    }
    // Without a policy that selects all pods, the whole namespace would be open.
    boolean narrow = !policy.at("/spec/podSelector").isEmpty();
    return blocked.policies().size() == 1
            && narrow
            && workedUntil(situation, blocked, policy.created())
        ? ProposedFix.delete(policy)
        : new PolicyAllowance(situation, blocked).fix();
  }

  private static boolean workedUntil(Situation situation, BlockedTraffic blocked, Instant imposed) {
    WorkedWithout worked = WorkedWithout.forCalls(situation, imposed);
    Call call = blocked.call();
    return call.service().stream().allMatch(service -> service.created().isBefore(imposed))
        && Stream.concat(call.caller().stream(), blocked.backend().stream())
            .allMatch(end -> worked.isShownFor(end, call.errors()));
  }
}
