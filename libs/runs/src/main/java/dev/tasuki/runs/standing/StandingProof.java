package dev.tasuki.runs.standing;

import dev.tasuki.runs.signed.Signed;
import java.util.List;

/** The signed records under which a gate has passed. With them, an undo needs no registry. */
public record StandingProof(Signed<StandingRecord> request, List<Signed<GrantRecord>> grants) {
  public StandingProof {
    grants = List.copyOf(grants);
  }

  public List<String> grantors() {
    return grants.stream().map(it -> it.body().person().name()).distinct().sorted().toList();
  }
}
