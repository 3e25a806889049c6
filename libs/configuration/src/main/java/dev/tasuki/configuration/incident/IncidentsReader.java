package dev.tasuki.configuration.incident;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.incident.IncidentSettings.SummaryModel;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.rule.CalendarDays;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.NotificationRule;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.incidents.rule.ReviewKind;
import dev.tasuki.incidents.rule.SeverityRule;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Reads {@code severities}, {@code incidents} and {@code drills}: what differs from the shipped
 * rules.
 */
public final class IncidentsReader {
  private static final String ON_CALL_SCHEDULE = "incident";
  private static final String NEVER = "never";
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(365);
  private static final ValueForm<String> WAY =
      ValueForms.oneOf(
          Arrays.stream(PagingMethod.values()).map(PagingMethod::word).toList(),
          Text.of("noun.paging-method"),
          Text.of("known.ways"));
  private static final ValueForm<String> REVIEW =
      ValueForms.oneOf(
          Arrays.stream(ReviewKind.values()).map(ReviewKind::word).toList(),
          Text.of("noun.review-kind"),
          Text.of("known.kinds"));
  private static final ValueForm<String> DAY_ONE =
      ValueForms.oneOf(List.of("known", "next"), Text.of("noun.day-one"), Text.of("known.kinds"));
  private static final ValueForm<String> CALLED =
      (who, in) ->
          ValueForms.declared(who.text().startsWith("@") ? Kind.APPROVER : Kind.MEMBER)
              .read(who, in);

  private static final ValueForm<String> PREFIX =
      ValueForms.matching(
          "[a-z][-a-z0-9]{0,19}",
          Text.of("noun.channel-prefix"),
          Text.of("write.quoted-example", "inc"));

  private IncidentsReader() {}

  public static IncidentSettings incidents(
      Binder root, People people, SortedSet<String> drillTargets) {
    IncidentRules shipped =
        Optional.ofNullable(people.duty().get(ON_CALL_SCHEDULE))
            .map(schedule ->
                IncidentRules.calling(List.of(schedule.group()), List.of(schedule.backupGroup())))
            .orElse(IncidentRules.DEFAULT);
    SortedMap<IncidentSeverity, SeverityRule> rows =
        root.section("severities", in -> severities(in, shipped));
    Optional<String> organisers =
        root.section("drills", in -> in.value("organisers", ValueForms.declared(Kind.GROUP)));
    return root.section(
        "incidents",
        in ->
            new IncidentSettings(
                new IncidentRules(
                    rows,
                    reporting(in, shipped.reporting()),
                    in.value("csirt", ValueForms.declared(Kind.GROUP))
                        .or(() ->
                            Optional.ofNullable(people.groups().get("@csirt")).map(Group::name)),
                    duration(in, "silent-commander").orElse(shipped.silentCommander()),
                    duration(in, "longest-command").orElse(shipped.longestCommand())),
                drillTargets,
                organisers,
                in.optional("summary-model", IncidentsReader::model),
                in.value("tickets", Binder.name(Text.of("noun.project"))),
                in.value("pager", Binder.name(Text.of("noun.service"))),
                in.value("channel-prefix", PREFIX)
                    .orElse(IncidentSettings.DEFAULT.channelPrefix())));
  }

  private static SortedMap<IncidentSeverity, SeverityRule> severities(
      Binder in, IncidentRules shipped) {
    SortedMap<IncidentSeverity, SeverityRule> rows = new TreeMap<>();
    for (IncidentSeverity severity : IncidentSeverity.values()) {
      String key = severity.word().toLowerCase(Locale.ROOT);
      rows.put(severity, in.section(key, row -> row(row, severity, shipped.of(severity))));
    }
    return rows;
  }

  private static SeverityRule row(Binder in, IncidentSeverity severity, SeverityRule shipped) {
    in.refuseEmpty("page", Text.of("paging.nobody"), Text.of("write.at-least-one", "[\"@owner\"]"));
    in.refuseEmpty("by", Text.of("paging.no-method"), Text.of("write.at-least-one", "[slack]"));
    Optional<Duration> raiseAfter = orNever(in, "raise-after", shipped.raiseAfter());
    if (severity == IncidentSeverity.SEV1 && raiseAfter.isPresent()) {
      in.refuse("raise-after", Text.of("severity.none-higher"), Text.of("hint.remove-it"));
    }
    return new SeverityRule(
        in.has("page") ? in.values("page", CALLED) : shipped.call(),
        in.has("then") ? in.values("then", CALLED) : shipped.then(),
        in.has("by")
            ? in.values("by", WAY).stream()
                .distinct()
                .map(way -> PagingMethod.valueOf(upper(way)))
                .toList()
            : shipped.by(),
        orNever(in, "answer-within", shipped.answerWithin()),
        orNever(in, "status-update-every", shipped.newsEvery()),
        orNever(in, "customer-update-every", shipped.outsideNewsEvery()),
        raiseAfter,
        in.value("review", REVIEW)
            .map(kind -> ReviewKind.valueOf(upper(kind)))
            .orElse(shipped.review()),
        in.yaml()
            .whole("review-within-days", 1, 60)
            .map(Long::intValue)
            .orElse(shipped.reviewWithinDays()));
  }

  private static String upper(String word) {
    return word.toUpperCase(Locale.ROOT);
  }

  private static List<NotificationRule> reporting(Binder in, List<NotificationRule> shipped) {
    SortedMap<String, NotificationRule> rulesByName = new TreeMap<>();
    shipped.forEach(notification -> rulesByName.put(notification.name(), notification));
    for (Entry entry : in.yaml().entries("reporting")) {
      String name =
          Binder.name(Text.of("noun.regulatory-notification"))
              .read(entry.key(), in)
              .orElse(entry.name());
      Optional<NotificationRule> before = Optional.ofNullable(rulesByName.remove(name));
      if (before.isEmpty()
          || !(entry.value() instanceof Scalar word && word.text().equals(NEVER))) {
        in.bind(
                entry.value(),
                Text.of("subject.regulatory-notification", name),
                notification -> notificationRule(name, notification, before))
            .ifPresent(notification -> rulesByName.put(name, notification));
      }
    }
    return List.copyOf(rulesByName.values());
  }

  private static NotificationRule notificationRule(
      String name, Binder in, Optional<NotificationRule> shipped) {
    if (shipped.isEmpty()) {
      List.of("trigger", "recipient", "within").forEach(in.yaml()::require);
    }
    Optional<String> recipient = in.yaml().text("recipient");
    Duration within =
        duration(in, "within").or(() -> shipped.map(NotificationRule::within)).orElse(LONGEST);
    return new NotificationRule(
        name,
        in.value("trigger", Binder.name(Text.of("subject.a.trigger")))
            .or(() -> shipped.map(NotificationRule::trigger))
            .orElse(""),
        recipient.or(() -> shipped.map(NotificationRule::recipient)).orElse(""),
        in.yaml()
            .text("recipient-ja")
            .or(() -> recipient)
            .or(() -> shipped.map(NotificationRule::recipientJa))
            .orElse(""),
        within,
        in.value("owner", ValueForms.declared(Kind.GROUP)).orElse(""),
        calendar(in, shipped.flatMap(NotificationRule::calendar)));
  }

  /** A period in hours is elapsed time, also where it replaces a shipped one in calendar days. */
  private static Optional<CalendarDays> calendar(Binder in, Optional<CalendarDays> shipped) {
    Optional<ZoneId> zone = in.value("zone", ValueForms.ZONE);
    Optional<Boolean> knownIsDayOne = in.value("day-one", DAY_ONE).map("known"::equals);
    boolean inDays =
        in.yaml()
            .find("within")
            .map(within -> within instanceof Scalar word && word.text().matches("[0-9]+d"))
            .orElse(shipped.isPresent());
    if (!inDays && (zone.isPresent() || knownIsDayOne.isPresent())) {
      in.refuse(
          zone.isPresent() ? "zone" : "day-one",
          Text.of("calendar.needs-days"),
          Text.of("calendar.needs-days.hint"));
    } else if (knownIsDayOne.isPresent() && shipped.isEmpty()) {
      in.yaml().require("zone");
    }
    boolean first = knownIsDayOne.or(() -> shipped.map(CalendarDays::knownIsDayOne)).orElse(true);
    return zone.or(() -> shipped.map(CalendarDays::zone))
        .filter(_ -> inDays)
        .map(it -> new CalendarDays(it, first));
  }

  private static SummaryModel model(Binder in) {
    return new SummaryModel(
        in.required("api", ValueForms::baseUrl).orElse(""),
        in.yaml().requireText("name").orElse(""),
        in.value("token", ValueForms.secret("token")));
  }

  private static Optional<Duration> orNever(Binder in, String key, Optional<Duration> shipped) {
    if (!in.has(key)) {
      return shipped;
    }
    return in.yaml().find(key).orElseThrow() instanceof Scalar word && word.text().equals(NEVER)
        ? Optional.empty()
        : duration(in, key);
  }

  private static Optional<Duration> duration(Binder in, String key) {
    Optional<Duration> duration = in.yaml().duration(key);
    if (duration.filter(d -> d.compareTo(SHORTEST) < 0 || d.compareTo(LONGEST) > 0).isPresent()) {
      in.refuse(key, Text.of("setting.out-of-bounds", key), Text.of("duration.bounds.hint"));
    }
    return duration;
  }
}
