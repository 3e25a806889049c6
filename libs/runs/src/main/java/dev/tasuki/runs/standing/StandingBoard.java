package dev.tasuki.runs.standing;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The standing approvals of an installation, the oldest first, with the last ones that have ended.
 */
public record StandingBoard(List<StandingApproval> approvals) {
  public static final StandingBoard EMPTY = new StandingBoard(List.of());

  private static final int MOST_OPEN = 100;
  private static final int KEPT_ENDED = 20;

  /** Nobody can bring a forgotten approval back by sending its signed request again later. */
  private static final Duration TO_ARRIVE = Duration.ofMinutes(15);

  public StandingBoard {
    approvals = List.copyOf(approvals);
  }

  public Optional<StandingApproval> find(String id) {
    return approvals.stream().filter(it -> it.id().equals(id)).findFirst();
  }

  /** Those that were requested before this one in its place, the oldest first. */
  public List<StandingApproval> before(StandingApproval later) {
    return approvals.stream()
        .takeWhile(it -> !it.id().equals(later.id()))
        .filter(it -> it.terms().place().equals(later.terms().place()))
        .toList();
  }

  public static RunbookException unknown(String id) {
    return new RunbookException(
        RunbookError.RUN_UNKNOWN, Text.of("standing.unknown", ShortText.of(id, 60)));
  }

  /**
   * The board after an event whose signature, if it has one, was verified.
   *
   * @throws RunbookException if the event does not count
   */
  public StandingBoard after(StandingEvent event, Instant now) {
    if (find(event.id()).isPresent()) {
      return new StandingBoard(
          approvals.stream()
              .map(it -> it.id().equals(event.id()) ? it.after(event, now) : it)
              .toList());
    }
    if (!(event instanceof StandingEvent.Requested(Signed<StandingRecord> request))) {
      throw unknown(event.id());
    }
    if (now.isAfter(request.body().at().plus(TO_ARRIVE))) {
      throw new RunbookException(
          RunbookError.QUESTION_CLOSED, Text.of("standing.request-late", request.body().at()));
    }
    List<StandingApproval> ended =
        approvals.stream().filter(it -> it.whyOver(now).isPresent()).toList();
    if (approvals.size() - ended.size() >= MOST_OPEN) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("standing.too-many", MOST_OPEN));
    }
    List<StandingApproval> all = new ArrayList<>(approvals);
    all.removeAll(ended.subList(0, Math.max(0, ended.size() - KEPT_ENDED)));
    all.add(StandingApproval.of(request));
    return new StandingBoard(all);
  }
}
