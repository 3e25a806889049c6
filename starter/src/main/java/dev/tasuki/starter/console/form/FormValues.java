package dev.tasuki.starter.console.form;

import dev.tasuki.configuration.WebUi;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The fields of a posted form or of a query. One that is missing is empty. */
public record FormValues(SortedMap<String, String> values) {
  public static final FormValues NONE = new FormValues(new TreeMap<>());

  /** Ends the name of the hidden field that has the zone of a time. */
  public static final String ZONE = "#zone";

  /** Ends the name of the hidden field that says that some check boxes were shown. */
  public static final String SHOWN = "#shown";

  public FormValues {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /**
   * Reads {@code application/x-www-form-urlencoded}.
   *
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static FormValues parse(String encoded) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String pair : encoded.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        values.putIfAbsent(decoded(parts[0]), decoded(parts[1]).replace("\r\n", "\n"));
      }
    }
    return new FormValues(values);
  }

  public String get(String name) {
    return values.getOrDefault(name, "").strip();
  }

  /** With its white space; empty if the form has no such field. */
  public Optional<String> exact(String name) {
    return Optional.ofNullable(values.get(name));
  }

  public Optional<String> find(String name) {
    return Optional.of(get(name)).filter(value -> !value.isEmpty());
  }

  /** Which of a page's forms it is. */
  public String order() {
    return get("do");
  }

  /** The command of the form; {@code USAGE_WRONG} unless it is one of those that the page takes. */
  public UserCommand command(Set<UserCommand> taken) {
    return read("do", words -> UserCommand.named(words).filter(taken::contains));
  }

  /** The same form sent twice has the same one, and counts once. */
  public String clickId() {
    return "console-" + Json.digest(values).substring("sha256:".length());
  }

  public int number(String name) {
    return read(
        name,
        text -> Optional.of(text).filter(it -> it.matches("[0-9]{1,9}")).map(Integer::valueOf));
  }

  /** The value of a field of the type date or datetime-local, in the reader's zone. */
  public Optional<Instant> moment(String name, ZoneId zone) {
    try {
      return find(name)
          .map(text -> text.matches("[0-9]{4}-.*") ? text : "")
          .map(text ->
              LocalDateTime.parse(text.contains("T") ? text : text + "T00:00")
                  .atZone(zone)
                  .toInstant());
    } catch (DateTimeException e) {
      throw wrong(name);
    }
  }

  /** The value of an {@link Input#moment}, in the zone that its form has shown. */
  public Optional<Instant> picked(String name) {
    try {
      return moment(name, find(name + ZONE).map(ZoneId::of).orElse(ZoneOffset.UTC));
    } catch (DateTimeException e) {
      throw wrong(name + ZONE);
    }
  }

  /** The values of an {@link Input#ticks} that are ticked, in the order of its boxes. */
  public List<String> ticked(String name) {
    return values.subMap(name + "#0", name + "#:").entrySet().stream()
        .sorted(Map.Entry.comparingByKey(Comparator.comparingInt(String::length)))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The value as the parser reads it; {@code USAGE_WRONG} if that gives none. */
  public <T> T read(String name, Function<String, Optional<T>> parser) {
    return parser.apply(get(name)).orElseThrow(() -> wrong(name));
  }

  public RunbookException wrong(String name) {
    return new RunbookException(
        RunbookError.USAGE_WRONG, Text.of("console.bad-value", Bounded.line(get(name), 60), name));
  }

  /** The fields that begin with a prefix and are not empty, by the rest of their names. */
  public SortedMap<String, Object> below(String prefix) {
    SortedMap<String, Object> found = new TreeMap<>();
    values.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name ->
            exact(name)
                .filter(value -> !value.isEmpty())
                .ifPresent(value -> found.put(name.substring(prefix.length()), value)));
    return found;
  }

  public FormValues with(String name, String value) {
    SortedMap<String, String> more = new TreeMap<>(values);
    more.put(name, value);
    return new FormValues(more);
  }

  public String encoded() {
    return values.entrySet().stream()
        .map(field -> WebUi.encoded(field.getKey()) + "=" + WebUi.encoded(field.getValue()))
        .collect(Collectors.joining("&"));
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("console.bad-value", Bounded.line(text, 60), "%"));
    }
  }
}
