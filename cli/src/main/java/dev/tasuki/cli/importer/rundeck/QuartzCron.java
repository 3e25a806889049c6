package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A schedule of Quartz as the five fields of Unix cron. Quartz begins with seconds, counts Sunday
 * as 1, and lets a range wrap around, as in {@code FRI-MON}.
 *
 * @param second of the minute, which Unix cron cannot express
 */
record QuartzCron(String unix, int second) {
  private static final Pattern PART =
      Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)?(?:/([0-9]{1,2}))?");
  private static final List<String> MONTHS =
      List.of("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" "));
  private static final List<String> DAYS = List.of("SUN MON TUE WED THU FRI SAT".split(" "));

  /**
   * Converts six or seven fields.
   *
   * @throws NotUnderstoodException if Unix cron has no equivalent
   */
  static QuartzCron of(String quartz) {
    String[] fields = quartz.strip().toUpperCase(Locale.ROOT).split("\\s+", -1);
    if (fields.length < 6 || fields.length > 7) {
      throw new NotUnderstoodException("rundeck.cron.fields");
    }
    if (fields.length == 7 && !fields[6].equals("*")) {
      throw new NotUnderstoodException("rundeck.cron.year", fields[6]);
    }
    SortedSet<Integer> seconds = new Field(0, 59, List.of()).values(fields[0]);
    if (seconds.size() > 1) {
      throw new NotUnderstoodException("rundeck.cron.seconds");
    }
    String days = new Field(1, 31, List.of()).unix(fields[3].replace('?', '*'));
    String weekdays = new Field(1, 7, DAYS).unix(fields[5].replace('?', '*'));
    if (!days.equals("*") && !weekdays.equals("*")) {
      throw new NotUnderstoodException("rundeck.cron.days");
    }
    return new QuartzCron(
        String.join(
            " ",
            new Field(0, 59, List.of()).unix(fields[1]),
            new Field(0, 23, List.of()).unix(fields[2]),
            days,
            new Field(1, 12, MONTHS).unix(fields[4]),
            weekdays),
        seconds.first());
  }

  private record Field(int first, int last, List<String> names) {
    private int count() {
      return last - first + 1;
    }

    SortedSet<Integer> values(String field) {
      SortedSet<Integer> values = new TreeSet<>();
      for (String one : field.split(",", -1)) {
        Matcher part = PART.matcher(one);
        if (one.isEmpty() || !part.matches() || one.matches(".*/0+")) {
          throw new NotUnderstoodException("rundeck.cron.part", one);
        }
        int step = part.group(3) == null ? 1 : Integer.parseInt(part.group(3));
        int from = part.group(1) == null ? first : number(part.group(1), one);
        int open = part.group(1) == null || part.group(3) != null ? last : from;
        int to = part.group(2) == null ? open : number(part.group(2), one);
        for (int value = from; value <= (to < from ? to + count() : to); value += step) {
          values.add(first + (value - first) % count());
        }
      }
      return values;
    }

    private int number(String word, String part) {
      int number = word.matches("[0-9]{1,2}") ? Integer.parseInt(word) : -1;
      number = names.contains(word) ? first + names.indexOf(word) : number;
      if (number < first || number > last) {
        throw new NotUnderstoodException("rundeck.cron.part", part);
      }
      return number;
    }

    String unix(String field) {
      List<Integer> values = List.copyOf(values(field));
      if (values.size() == count()) {
        return "*";
      }
      if (names.isEmpty() && field.matches("(\\*|0*" + first + ")?/[0-9]+") && values.size() > 1) {
        return "*/" + (values.get(1) - first);
      }
      List<String> parts = new ArrayList<>();
      int from = 0;
      for (int i = 0; i < values.size(); i++) {
        if (i + 1 == values.size() || values.get(i + 1) != values.get(i) + 1) {
          parts.add(name(values.get(from)) + (i > from ? "-" + name(values.get(i)) : ""));
          from = i + 1;
        }
      }
      return String.join(",", parts);
    }

    private String name(int value) {
      return names.isEmpty() ? String.valueOf(value) : names.get(value - first);
    }
  }
}
