package dev.tasuki.protocol.api.failure;

import dev.tasuki.protocol.api.OpenFailure;
import java.util.List;

/**
 * {@code GET /api/v1/failures}.
 *
 * @param failures the newest first
 * @param cut whether there may be more
 */
public record FailureList(List<OpenFailure> failures, boolean cut) {
  public FailureList {
    failures = List.copyOf(failures);
  }
}
