package dev.tasuki.protocol.api.failure;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.ScheduleSummary;
import java.util.List;

/**
 * {@code GET /api/v1/failures}.
 *
 * @param failures the newest first
 * @param cut whether there may be more
 * @param unheard for each integration whose alerts do not arrive, a sentence that says why
 * @param schedules those that need attention
 */
public record FailureList(
    List<OpenFailure> failures,
    boolean cut,
    List<String> unheard,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ScheduleSummary> schedules) {
  public FailureList {
    schedules = List.copyOf(schedules);
    failures = List.copyOf(failures);
    unheard = List.copyOf(unheard);
  }

  /** Whether nothing is broken, and nothing may be missing from the list. */
  public boolean calm() {
    return failures.isEmpty() && !cut && unheard.isEmpty() && schedules.isEmpty();
  }
}
