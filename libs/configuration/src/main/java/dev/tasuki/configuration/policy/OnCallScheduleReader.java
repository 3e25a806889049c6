package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.policy.OnCallSchedule.InPagerDuty;
import dev.tasuki.configuration.policy.OnCallSchedule.Swap;
import dev.tasuki.configuration.policy.OnCallSchedule.Term;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads one schedule of {@code people.on-call}, and warns of gaps and of consecutive terms. */
public final class OnCallScheduleReader {
  private static final List<DayOfWeek> WEEKDAYS = List.of(DayOfWeek.values()).subList(0, 5);
  private static final int TERM_MONTHS = 6;
  private static final int LONGEST_TERM_YEARS = 5;

  private static final int LONGEST_TURN_WEEKS = 26;
  private static final ValueForm<String> PAGERDUTY_ID =
      ValueForms.matching(
          "[A-Z0-9]{5,20}", Text.of("noun.pagerduty-schedule"), Text.of("pagerduty.id.hint"));

  /**
   * The minimum rest between two terms. After a shorter term, a rest as long as that term is
   * enough.
   */
  private static final int REST_DAYS = 28;

  /** An on-call schedule with the two groups that it makes. */
  public record Read(OnCallSchedule schedule, List<Group> groups) {}

  private record Written(Term term, Place place) {}

  private OnCallScheduleReader() {}

  public static Read schedule(String name, Binder in, ZoneId zone) {
    String leader = in.required("leader", ValueForms.declared(Kind.MEMBER)).orElse("");
    in.refuseEmpty("days", Text.of("on-call.no-day"), Text.of("write.at-least-one", "[mon]"));
    boolean endless = in.has("rotation") || in.has("pagerduty");
    List<DayOfWeek> usual = in.has("terms") ? WEEKDAYS : List.of(DayOfWeek.values());
    List<DayOfWeek> days = in.has("days") ? in.values("days", FreezesReader::day) : usual;
    if (!endless) {
      in.yaml().require("terms");
    }
    List<Written> terms =
        in.list("terms", Text.of("subject.term"), term -> term(term, leader, days)).stream()
            .flatMap(Optional::stream)
            .toList();
    Set<LocalDate> swapped = new TreeSet<>();
    OnCallSchedule schedule =
        new OnCallSchedule(
            name,
            leader,
            in.value("zone", ValueForms.ZONE).orElse(zone),
            in.value(
                    "changes-at",
                    ValueForms.time(
                        LocalTime::parse,
                        Text.of("noun.time"),
                        Text.of("write.quoted-example", "09:00")))
                .orElse(LocalTime.of(9, 0)),
            days,
            terms.stream().map(Written::term).toList(),
            in.list("swaps", Text.of("subject.swap"), swap -> swap(swap, swapped)),
            in.optional("rotation", turns -> rotation(turns, leader)),
            in.optional(
                "pagerduty",
                source ->
                    new InPagerDuty(
                        source.required("schedule", PAGERDUTY_ID).orElse(""),
                        source.yaml().text("system"))),
            in.values(
                "may-take",
                (who, _) ->
                    ValueForms.declared(who.text().startsWith("@") ? Kind.GROUP : Kind.MEMBER)
                        .read(who, in)),
            OutsideShifts.NONE);
    if (!endless && terms.size() == in.yaml().list("terms").size()) {
      days.stream().distinct().forEach(day -> gaps(schedule, day, in));
    }
    terms.forEach(term -> inARow(term, schedule, in));
    in.references().declare(Kind.GROUP, schedule.group());
    in.references().declare(Kind.GROUP, schedule.backupGroup());
    return new Read(
        schedule,
        List.of(
            new Group(
                schedule.group(),
                schedule.everybody(),
                schedule.backupGroup(),
                in.value("pager", ValueForms.secret("pager")),
                Optional.empty()),
            new Group(
                schedule.backupGroup(),
                schedule.everybody(),
                in.value("escalates-to", ValueForms.declared(Kind.GROUP)).orElse(""),
                in.value("backup-pager", ValueForms.secret("backup-pager")),
                Optional.empty())));
  }

  /** Refuses a schedule in PagerDuty that not exactly one system can read. */
  public static void checkSystems(People people, NamedSystems systems, Binder file) {
    people.duty().values().stream()
        .filter(one ->
            one.pagerDuty().filter(source -> source.candidates(systems).size() != 1).isPresent())
        .forEach(one ->
            file.refuse(
                "people",
                Text.of("pagerduty.no-single-system", one.name()),
                Text.of("pagerduty.no-single-system.hint")));
  }

  private static Rotation rotation(Binder in, String leader) {
    List<String> members = in.requiredValues("members", ValueForms.declared(Kind.MEMBER));
    in.refuseEmpty("members", Text.of("rotation.empty"), Text.of("rotation.empty.hint"));
    members.stream().distinct().forEach(who -> refuseLeader(in, "members", who, leader));
    LocalDate from =
        in.required("from", ValueForms.DATE).filter(day -> isNear(day, in)).orElse(LocalDate.EPOCH);
    return new Rotation(
        members,
        from,
        in.value("hands-over-on", FreezesReader::day).orElse(from.getDayOfWeek()),
        in.yaml().whole("weeks", 1, LONGEST_TURN_WEEKS).orElse(1L).intValue());
  }

  private static void refuseLeader(Binder in, String key, String who, String leader) {
    if (who.equals(leader) && !who.isEmpty()) {
      in.refuse(
          key, Text.of("on-call.leader-has-term", who), Text.of("on-call.leader-has-term.hint"));
    }
  }

  private static Optional<Written> term(Binder in, String leader, List<DayOfWeek> shifts) {
    String who = in.required("who", ValueForms.declared(Kind.MEMBER)).orElse("");
    refuseLeader(in, "who", who, leader);
    List<DayOfWeek> days = in.requiredValues("days", FreezesReader::day);
    in.refuseEmpty("days", Text.of("term.no-day"), Text.of("write.at-least-one", "[mon]"));
    days.stream()
        .filter(day -> !shifts.contains(day))
        .forEach(day ->
            in.refuse(
                "days", Text.of("term.no-shift", Freeze.word(day)), Text.of("term.no-shift.hint")));
    boolean second = in.yaml().bool("second").orElse(false);
    Optional<LocalDate> end = in.value("until", ValueForms.DATE);
    Optional<LocalDate> begin =
        in.required("from", ValueForms.DATE).filter(from -> isNear(from, in));
    if (begin.isEmpty()) {
      return Optional.empty();
    }
    LocalDate from = begin.get();
    LocalDate until = end.orElse(from.plusMonths(TERM_MONTHS));
    if (!until.isAfter(from) || until.isAfter(from.plusYears(LONGEST_TERM_YEARS))) {
      in.refuse("until", Text.of("term.wrong-span", from, until), Text.of("term.wrong-span.hint"));
      return Optional.empty();
    }
    return Optional.of(
        new Written(new Term(who, days, from, until, second), in.yaml().keyPlace("who")));
  }

  /** Gaps are sought day by day. */
  private static boolean isNear(LocalDate from, Binder in) {
    boolean near = from.getYear() >= 2000 && from.getYear() < 2200;
    if (!near) {
      in.refuse(
          "from",
          Text.of("term.wrong-year", from.getYear()),
          Text.of("write.example", "2027-03-31"));
    }
    return near;
  }

  private static Swap swap(Binder in, Set<LocalDate> swapped) {
    Optional<LocalDate> day = in.required("day", ValueForms.DATE);
    if (day.isPresent() && !swapped.add(day.get())) {
      in.refuse("day", Text.of("swap.twice", day.get()), Text.of("swap.twice.hint"));
    }
    return new Swap(
        day.orElse(LocalDate.MIN), in.required("who", ValueForms.declared(Kind.MEMBER)).orElse(""));
  }

  /** Terms are staggered, so each weekday is looked at from its own first term to its last. */
  private static void gaps(OnCallSchedule schedule, DayOfWeek day, Binder in) {
    List<Term> terms =
        schedule.terms().stream()
            .filter(term -> !term.second() && term.days().contains(day))
            .toList();
    Place place = in.yaml().keyPlace("terms");
    String word = Freeze.word(day);
    Text hint = Text.of("on-call.gap.hint");
    if (terms.isEmpty()) {
      warn(in, place, Text.of("on-call.gap-always", word), hint);
      return;
    }
    LocalDate until = Collections.max(terms.stream().map(Term::until).toList());
    LocalDate first = Collections.min(terms.stream().map(Term::from).toList());
    Optional<LocalDate> begun = Optional.empty();
    for (LocalDate one = first.with(TemporalAdjusters.nextOrSame(day));
        one.isBefore(until);
        one = one.plusWeeks(1)) {
      if (!schedule.isGap(one)) {
        continue;
      }
      LocalDate from = begun.orElse(one);
      LocalDate next = one.plusWeeks(1);
      begun = Optional.of(from).filter(_ -> schedule.isGap(next) && next.isBefore(until));
      if (begun.isEmpty()) {
        warn(in, place, Text.of("on-call.gap-between", word, from, one), hint);
      }
    }
  }

  private static void inARow(Written later, OnCallSchedule schedule, Binder in) {
    Term term = later.term();
    schedule.terms().stream()
        .filter(earlier -> earlier.who().equals(term.who()))
        .filter(earlier -> !earlier.until().isAfter(term.from()))
        .filter(earlier -> tooSoon(earlier, term))
        .findFirst()
        .ifPresent(earlier ->
            warn(
                in,
                later.place(),
                Text.of("term.twice", term.who(), earlier.from(), term.from()),
                Text.of("term.twice.hint")));
  }

  /** In weekly turns it is usual to be the secondary in the week before or after one's own. */
  private static boolean tooSoon(Term earlier, Term later) {
    long length = ChronoUnit.DAYS.between(earlier.from(), earlier.until());
    long rest = ChronoUnit.DAYS.between(earlier.until(), later.from());
    return length >= REST_DAYS
        ? rest < REST_DAYS
        : rest < length && earlier.second() == later.second();
  }

  private static void warn(Binder in, Place place, Text message, Text hint) {
    in.yaml()
        .problems()
        .add(Problem.warning(RunbookError.CONFIGURATION_INVALID, place, message).withHint(hint));
  }
}
