package dev.tasuki.activities.outbound;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Markers that Tasuki writes to an external system to recognize its own changes later. */
public final class StepMarks {
  /** How far the clocks of a system and of Tasuki may be apart. */
  public static final Duration CLOCKS = Duration.ofMinutes(5);

  private static final Pattern TOKEN = Pattern.compile("tasuki-[0-9a-f]{40}-\\d+");
  private static final int DIGITS = 24;

  private StepMarks() {}

  /** Returns a short digest of the texts that is valid as a label. */
  public static String of(String... parts) {
    String digest = Json.digest(List.of(parts));
    return "tasuki-" + digest.substring(digest.length() - DIGITS);
  }

  /** Whether the call's token is in the text. */
  public static boolean hasToken(String text, ActionCall call) {
    return TOKEN.matcher(text).results().map(MatchResult::group).anyMatch(call::made);
  }

  /** Nothing that the run did is older, by the system's clock. */
  public static Instant earliest(ActionCall call) {
    return call.lineage().since().minus(CLOCKS).truncatedTo(ChronoUnit.SECONDS);
  }

  /** The result of a probe that found that the change was made. */
  public static ProbeAnswer found(Record output) {
    return new ProbeAnswer.Happened(new ActionAnswer(Json.tree(output), true));
  }
}
