package dev.tasuki.worker.pause;

import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The declared freezes that a worker enforces. A freeze once seen with a valid signature applies as
 * signed, until it ends or a later signed order replaces it. One with an invalid signature applies
 * too, since its key may just have been removed, but its approvers are ignored.
 */
final class FreezeMemory {
  private static final Logger LOG = LoggerFactory.getLogger(FreezeMemory.class);

  private final Verifier verifier;
  private final SortedMap<String, FreezeRecord> seen = new TreeMap<>();
  private Optional<Switchboard> last = Optional.empty();
  private List<Freeze> believed = List.of();

  FreezeMemory(Verifier verifier) {
    this.verifier = verifier;
  }

  synchronized List<Freeze> believe(Switchboard board, Instant now) {
    if (last.equals(Optional.of(board))) {
      return believed;
    }
    for (Signed<FreezeRecord> lift : board.lifts()) {
      FreezeRecord declared = seen.get(lift.body().name());
      if (declared != null
          && !lift.body().declared()
          && lift.body().at().isAfter(declared.at())
          && signed(lift)) {
        seen.remove(declared.name());
      }
    }
    List<Freeze> all = new ArrayList<>();
    for (Signed<FreezeRecord> freeze : board.freezes()) {
      if (!signed(freeze)) {
        all.add(withoutApprovers(Freeze.of(freeze.body())));
      } else if (freeze.body().declared()) {
        seen.merge(
            freeze.body().name(),
            freeze.body(),
            (known, other) -> other.at().isAfter(known.at()) ? other : known);
      }
    }
    seen.values().removeIf(freeze -> freeze.until().filter(now::isAfter).isPresent());
    for (FreezeRecord freeze : seen.values()) {
      all.add(Freeze.of(freeze));
      if (board.freezes().stream().map(Signed::body).noneMatch(freeze::equals)) {
        LOG.error(
            "{}: the freeze {} has left the board without a signed order, and holds here; to end it, declare it again and lift it",
            RunbookError.SIGNATURE_REFUSED.id(),
            freeze.name());
      }
    }
    last = Optional.of(board);
    believed = List.copyOf(all);
    return believed;
  }

  private static Freeze withoutApprovers(Freeze freeze) {
    return new Freeze(
        freeze.name(),
        freeze.when(),
        freeze.targets(),
        freeze.environments(),
        List.of(),
        RunbookError.SIGNATURE_REFUSED.id());
  }

  private boolean signed(Signed<FreezeRecord> order) {
    try {
      verifier.verify(order);
      return true;
    } catch (RunbookException e) {
      LOG.error("{}: {}", e.error().id(), e.getMessage());
      return false;
    }
  }
}
