package dev.tasuki.starter.console;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Texts, times and durations in the reader's language and time zone. Nothing is escaped. */
public final class PageWords {
  private static final Pattern STORED_DURATION =
      Pattern.compile("PT(?=\\d)(\\d{1,6}H)?(\\d{1,2}M)?(\\d{1,2}S)?");

  private static final Pattern UTC_TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");

  private final Locale language;
  private final ZoneId zone;
  private final Instant now;

  public PageWords(Locale language, ZoneId zone, Instant now) {
    this.language = language;
    this.zone = zone;
    this.now = now;
  }

  public Locale language() {
    return language;
  }

  public ZoneId zone() {
    return zone;
  }

  public Instant now() {
    return now;
  }

  public String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(language);
  }

  /** A sentence of a finding, which has its times in UTC. */
  public String withLocalTimes(String sentence) {
    return UTC_TIME
        .matcher(sentence)
        .replaceAll(found -> Matcher.quoteReplacement(timeOr(found.group())));
  }

  private String timeOr(String written) {
    try {
      return time(Instant.parse(written));
    } catch (DateTimeParseException e) { // A log line may hold anything that looks like a time.
      return written;
    }
  }

  public String said(Text text) {
    return LocalTimes.in(text, language, zone);
  }

  /** The word of a run's state. Whoever writes to Temporal may have made one up. */
  public String state(String word) {
    return state(word, Mode.EXECUTE.word());
  }

  /** The same, where a diagnosis that is done does not read like a repair. */
  public String state(String word, String mode) {
    boolean own = word.equals(IncidentRun.STARTING) || word.equals(IncidentRun.GONE);
    return own ? text("web.state." + word) : RunStatus.of(word, mode, language).words();
  }

  /** What is shown of a run, with its times in the reader's zone. */
  public RunCard card(RunView run) {
    return RunCard.of(run, language, times -> LocalTimes.in(times, zone));
  }

  public String mode(String word) {
    return Stream.of(Mode.values()).anyMatch(mode -> mode.word().equals(word))
        ? text("web.mode." + word)
        : word;
  }

  public String risk(String word) {
    return ChangeWords.risk(Risk.ofWord(word), language);
  }

  /** Day, minute and zone; with the year unless it is this one. */
  public String time(Instant at) {
    boolean thisYear = at.atZone(zone).getYear() == now.atZone(zone).getYear();
    return format(text(thisYear ? "web.format.time" : "web.format.time.year"), at)
        + " "
        + zoneName(at);
  }

  public String day(Instant at) {
    return format(text("web.format.day"), at);
  }

  public String clock(Instant at) {
    return format("HH:mm:ss", at) + " " + zoneName(at);
  }

  /** As a field of the type datetime-local has it. */
  public String local(Instant at) {
    return format("yyyy-MM-dd'T'HH:mm", at);
  }

  public String zoneName() {
    return zoneName(now);
  }

  private String zoneName(Instant at) {
    return DateTimeFormatter.ofPattern("z", Locale.ENGLISH).format(LocalTimes.at(at, zone));
  }

  public String ago(Instant at) {
    Duration age = Duration.between(at, now).truncatedTo(ChronoUnit.MINUTES);
    return age.isPositive() ? text("web.ago", span(age)) : text("web.ago.now");
  }

  /** Formats a duration using its two largest units. */
  public String span(Duration span) {
    if (span.toSeconds() < 1) {
      return text("web.span.instant");
    }
    return new Wording(language, zone).text("incidents.plain", span);
  }

  /** With durations as users type them. */
  public Map<String, Object> parameters(Map<String, Object> checked) {
    Map<String, Object> shown = new TreeMap<>(checked);
    shown.replaceAll((_, value) ->
        value instanceof String text && STORED_DURATION.matcher(text).matches()
            ? DurationText.write(Duration.parse(text))
            : value);
    return shown;
  }

  /** Text as it is, anything else as JSON. */
  public String value(Object value) {
    return value instanceof String text ? text : Json.write(value);
  }

  private String format(String pattern, Instant at) {
    return DateTimeFormatter.ofPattern(pattern, language).format(at.atZone(zone));
  }
}
