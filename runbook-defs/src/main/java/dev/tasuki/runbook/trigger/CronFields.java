package dev.tasuki.runbook.trigger;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.And;
import com.cronutils.model.field.expression.Between;
import com.cronutils.model.field.expression.Every;
import com.cronutils.model.field.expression.FieldExpression;
import com.cronutils.model.field.expression.On;
import com.cronutils.parser.CronParser;
import com.google.common.collect.Lists;
import dev.tasuki.values.message.Text;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sorted values of each field of a cron expression.
 *
 * @param weekdays 0 is Sunday
 * @param eitherDay whether matching either {@code days} or {@code weekdays} is enough; as in Unix,
 *     true if neither field starts with a star
 */
public record CronFields(
    List<Integer> minutes,
    List<Integer> hours,
    List<Integer> days,
    List<Integer> months,
    List<Integer> weekdays,
    boolean eitherDay) {
  /**
   * Reads a line, for the checker and for the clock alike.
   *
   * @throws IllegalArgumentException saying what is wrong with it
   */
  public static CronFields of(String line) {
    Cron cron = parse(line);
    String[] written = line.strip().split("\\s+", -1);
    return new CronFields(
        field(cron, CronFieldName.MINUTE, 0, 59),
        field(cron, CronFieldName.HOUR, 0, 23),
        field(cron, CronFieldName.DAY_OF_MONTH, 1, 31),
        field(cron, CronFieldName.MONTH, 1, 12),
        field(cron, CronFieldName.DAY_OF_WEEK, 0, 6),
        !written[2].startsWith("*") && !written[4].startsWith("*"));
  }

  private static Cron parse(String line) {
    if (line.contains("|")) {
      throw new UnreadableLine(Text.of("schedule.joined"), null);
    }
    try {
      // The library takes SUN for 7, so that no range could begin with it.
      return new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX))
          .parse(line.replaceAll("(?i)(?<![a-z])SUN-(?!7|SUN)", "0-"))
          .validate();
    } catch (IndexOutOfBoundsException e) {
      // For a range that lacks a part, such as 1-3/.
      throw new UnreadableLine(Text.of("schedule.unreadable"), e);
    }
  }

  /** The times of this day on a wall clock. */
  Stream<LocalDateTime> on(LocalDate day) {
    boolean ofMonth = days.contains(day.getDayOfMonth());
    boolean ofWeek = weekdays.contains(day.getDayOfWeek().getValue() % 7);
    boolean fits = eitherDay ? ofMonth || ofWeek : ofMonth && ofWeek;
    return fits && months.contains(day.getMonthValue())
        ? hours.stream().flatMap(hour -> minutes.stream().map(minute -> day.atTime(hour, minute)))
        : Stream.empty();
  }

  private static List<Integer> field(Cron cron, CronFieldName name, int first, int last) {
    return values(cron.retrieve(name).getExpression(), first, last).stream()
        .map(value -> first + (value - first) % (last - first + 1))
        .distinct()
        .sorted()
        .toList();
  }

  /** Sunday may come as 7. */
  private static List<Integer> values(FieldExpression field, int first, int last) {
    if (field instanceof And and) {
      return and.getExpressions().stream()
          .flatMap(one -> values(one, first, last).stream())
          .toList();
    }
    if (field instanceof Every every) {
      List<Integer> all =
          every.getExpression() instanceof On from
              ? range(from.getTime().getValue(), last)
              : values(every.getExpression(), first, last);
      return Lists.partition(all, every.getPeriod().getValue()).stream()
          .map(List::getFirst)
          .toList();
    }
    if (field instanceof Between between) {
      int from = (Integer) between.getFrom().getValue();
      int to = (Integer) between.getTo().getValue();
      return range(from, to);
    }
    return field instanceof On on ? List.of(on.getTime().getValue()) : range(first, last);
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.rangeClosed(from, to).boxed().toList();
  }

  /** A mistake for which the library has no message. */
  public static final class UnreadableLine extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient Text why;

    private UnreadableLine(Text why, @Nullable Throwable cause) {
      super(why.english(), cause);
      this.why = why;
    }

    public Text why() {
      return why;
    }
  }
}
