package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What is judged of one operation: its row of the reviewed table, or the cautious default.
 *
 * <p>Templates and expressions are those of runbooks. They see {@code params}, the parameters of
 * the change as they were given, and {@code result}, the answer of the read as a runbook would see
 * it: all pages, typed, and with what AWS left out empty, zero, false or the epoch.
 *
 * @param reviewed false for a default
 * @param refused why {@code aws.call} does not call it
 * @param done error codes which say that everything is as asked for already; see {@link #meansDone}
 * @param facts what an approval rests on, beside the account
 * @param probe there exactly where {@code repeat} is {@code probe}
 */
public record ReviewedRow(
    boolean reviewed,
    Optional<String> refused,
    Optional<String> summary,
    Risk risk,
    Repeat repeat,
    List<String> done,
    Optional<FactsRead> facts,
    Optional<EffectRead> probe,
    Inverse inverse) {

  /**
   * Whether this error says that everything is as asked for. It never does where a request lists
   * several things: AWS refuses all rules for one duplicate, so the others may be missing.
   */
  public boolean meansDone(String code, Map<String, ?> params) {
    return done.contains(code) && listed(params) <= 1;
  }

  private static int listed(Object tree) {
    return switch (tree) {
      case Map<?, ?> map -> map.values().stream().mapToInt(ReviewedRow::listed).sum();
      case List<?> list -> list.stream().mapToInt(item -> Math.max(1, listed(item))).sum();
      default -> 0;
    };
  }

  /**
   * A read of the same service, in the same account and region.
   *
   * @param with its parameters: a tree of templates over {@code params}
   * @param absent error codes which say that what it asks about does not exist
   */
  public record RowRead(String operation, SortedMap<String, Object> with, List<String> absent) {}

  /**
   * How approval facts are read. After an error of {@code absent} each is {@link #ABSENT}.
   *
   * @param values name of the fact → expression
   * @param after name of a fact → expression over {@code params} for the value that the change
   *     itself gives it, which after a lost attempt voids no approval. There is none where the
   *     expression names a parameter that is left out
   */
  public record FactsRead(
      RowRead read, SortedMap<String, String> values, SortedMap<String, String> after) {
    public static final String ABSENT = "absent";
  }

  /**
   * How to look whether a lost attempt had its effect. If neither condition holds, or one cannot be
   * evaluated, nobody can tell. After an error of {@code absent} the conditions are evaluated over
   * an empty answer. They also see {@code since}, a timestamp shortly before the step first sent
   * its request, so that what was there earlier is not taken for its effect.
   *
   * @param answer what the step answers if it happened: a tree of templates; the rest is empty
   */
  public record EffectRead(
      RowRead read, String happened, String notHappened, SortedMap<String, Object> answer) {}
}
