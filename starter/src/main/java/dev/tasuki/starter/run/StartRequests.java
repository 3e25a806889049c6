package dev.tasuki.starter.run;

import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.ring.RingRunbook;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Checks a request to start a run against the policy, and resolves its runbook and target. */
public record StartRequests(
    Runbooks runbooks, ConfiguredTargets targets, RunOccasions occasions, Allowances allowances) {
  private static final int REASON = 1_000;

  RunStart allowed(Person person, StartRequest request, Optional<String> requestId) {
    checks(person).checkGroup();
    StartableRunbook named = runbooks.get(request.runbook());
    Mode mode = mode(request.mode());
    Optional<RingRunbook> ring = targets.overRing(named, request, mode);

    Target target =
        ring.map(RingRunbook::target)
            .orElseGet(() -> targets.choose(named.definition(), request.target()));
    StartableRunbook runbook = ring.isPresent() ? ring.get() : named.on(target);
    request.definition().ifPresent(shown -> checkShown(runbook, shown));
    // A ring is refused as a whole, not at the wave that the person may not start.
    for (Target one : ring.map(RingRunbook::targets).orElse(List.of(target))) {
      checks(person).check(named, mode, one, target.name());
    }
    String reason = Bounded.whole("reason", request.reason().orElse(""), REASON);
    String cause = requestId.orElseGet(() -> UUID.randomUUID().toString());
    return new RunStart(
        runbook,
        target,
        request.parameters(),
        person,
        mode,
        reason,
        Optional.empty(),
        List.of("person", person.name(), cause, runbook.definition().id(), target.name()),
        "",
        occasions.of(person, request, target));
  }

  StartChecks checks(Person person) {
    return new StartChecks(runbooks, targets, allowances, person);
  }

  private static void checkShown(StartableRunbook runbook, String shown) {
    String loaded = runbook.pin().digest();
    if (!shown.equals(loaded)) {
      throw new RunbookException(
          RunbookError.RUNBOOK_CHANGED,
          Text.of(
              "start.plan-outdated", Bounded.line(shown, 80), runbook.definition().id(), loaded));
    }
  }

  private static Mode mode(Optional<String> word) {
    if (word.isEmpty()) {
      return Mode.DRY_RUN;
    }
    return Arrays.stream(Mode.values())
        .filter(mode -> mode.word().equals(word.get()))
        .findFirst()
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.USAGE_WRONG,
                Text.of("start.unknown-mode", Bounded.line(word.get(), 40))));
  }
}
