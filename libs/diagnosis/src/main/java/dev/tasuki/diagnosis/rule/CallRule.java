package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import java.util.Optional;

/** Explains why one call fails. Of a list of these, the first that does counts. */
public interface CallRule {
  Optional<Suspect> check(Situation situation, Call call);
}
