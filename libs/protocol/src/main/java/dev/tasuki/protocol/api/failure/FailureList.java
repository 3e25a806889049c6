package dev.tasuki.protocol.api.failure;

import dev.tasuki.protocol.api.OpenFailure;
import java.util.List;

/**
 * {@code GET /api/v1/failures}.
 *
 * @param failures the newest first
 * @param cut whether there may be more
 * @param unheard for each integration whose alerts do not arrive, a sentence that says why
 */
public record FailureList(List<OpenFailure> failures, boolean cut, List<String> unheard) {
  public FailureList {
    failures = List.copyOf(failures);
    unheard = List.copyOf(unheard);
  }
}
