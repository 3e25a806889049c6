package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Optional;

/** Explains why a name is not resolved. */
public interface DnsRule extends CallRule {
  Optional<Suspect> check(Situation situation, Workload caller, Call call);

  @Override
  default Optional<Suspect> check(Situation situation, Call call) {
    return call.caller()
        .filter(caller ->
            call.failsWith(ErrorKind.NAME)
                || call.failsWith(ErrorKind.TIMEOUT)
                || (call.service().isPresent()
                    && situation.otherErrors(caller).stream()
                        .anyMatch(error -> error.kind() == ErrorKind.NAME)))
        .flatMap(caller -> check(situation, caller, call));
  }
}
