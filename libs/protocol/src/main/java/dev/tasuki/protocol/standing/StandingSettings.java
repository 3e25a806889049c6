package dev.tasuki.protocol.standing;

import dev.tasuki.configuration.policy.StandingRule;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.standing.StandingTerms;
import java.time.Instant;
import java.util.Optional;

/** What today's tasuki.yml says about standing approvals. */
public interface StandingSettings {
  Optional<StandingRule> rule(String runbook, String target);

  /** From when runs have history proofs; empty without them, or without a journal. */
  Optional<Instant> protectedFrom();

  /** Who may pass such a gate on the target with this name. */
  GatePolicy policy(String runbook, String target, StandingTerms.GateKind gate);

  /**
   * The member with the groups that count for a grant; empty if the member may not decide there.
   */
  Optional<Person> grantor(Person signed, Instant at, StandingTerms terms);

  /** Describes what a name of {@link StandingTerms#bindings} stands for; empty if it is gone. */
  Optional<String> binding(String name);

  /**
   * What a part of {@link StandingTerms#bound} stands for; empty if it is gone, or only a worker
   * can know.
   */
  Optional<String> valueOf(BoundPart part);
}
