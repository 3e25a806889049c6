package dev.tasuki.activities.systems.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.WholeMatch;
import dev.tasuki.values.yaml.YamlSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;

/**
 * Evaluates the routes of an Alertmanager, to find the alerts that a time interval mutes.
 *
 * <p>Its API does not say this in time. Versions before 0.28 have no {@code mutedBy}. Later ones
 * fill it only in the list of groups, and only after a group's {@code group_wait}. All versions
 * publish their loaded configuration in a normalized form.
 */
record RoutingTree(JsonNode root, Map<String, TimeIntervals> intervals) {
  private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
  private static final Pattern MATCHER =
      Pattern.compile("(?:" + QUOTED + "|([^=!]+))(=~|!~|!=|=)" + QUOTED);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

  /** From the answer of {@code /api/v2/status}. */
  static RoutingTree ofStatus(JsonNode status) {
    String text = status.at("/config/original").asText();
    if (text.isBlank()) {
      throw unreadable("config.original");
    }
    if (!text.contains("time_intervals")) {
      return new RoutingTree(Json.mapper().createObjectNode(), Map.of());
    }
    JsonNode config =
        Json.mapper()
            .valueToTree(
                new Load(
                        YamlSettings.forLength(text.length())
                            .setCodePointLimit(Integer.MAX_VALUE)
                            .build())
                    .loadFromString(text));
    Map<String, TimeIntervals> intervals = new HashMap<>();
    for (String section : List.of("mute_time_intervals", "time_intervals")) {
      for (JsonNode one : config.path(section)) {
        intervals.put(one.path("name").asText(), new TimeIntervals(one.path("time_intervals")));
      }
    }
    return new RoutingTree(config.path("route"), intervals);
  }

  /** Whether every route that the alert takes is muted, so that nobody is notified of it. */
  boolean mute(JsonNode labels, Instant now) {
    return taken(root, labels).stream().allMatch(route -> isMuted(route, now));
  }

  private static List<JsonNode> taken(JsonNode route, JsonNode labels) {
    List<JsonNode> taken = new ArrayList<>();
    for (JsonNode child : route.path("routes")) {
      if (matches(child, labels)) {
        taken.addAll(taken(child, labels));
        if (!child.path("continue").asBoolean()) {
          break;
        }
      }
    }
    return taken.isEmpty() ? List.of(route) : taken;
  }

  /** A route does not inherit the time intervals of its parent. */
  private boolean isMuted(JsonNode route, Instant now) {
    JsonNode active = route.path("active_time_intervals");
    return anyContains(route.path("mute_time_intervals"), now)
        || (!active.isEmpty() && !anyContains(active, now));
  }

  private boolean anyContains(JsonNode names, Instant now) {
    return names
        .valueStream()
        .map(JsonNode::asText)
        .anyMatch(name ->
            Optional.ofNullable(intervals.get(name))
                .orElseThrow(() -> unreadable(name))
                .contain(now));
  }

  private static boolean matches(JsonNode route, JsonNode labels) {
    return route
            .path("match")
            .propertyStream()
            .allMatch(one -> one.getValue().asText().equals(labels.path(one.getKey()).asText()))
        && route
            .path("match_re")
            .propertyStream()
            .allMatch(one ->
                WholeMatch.fits(one.getValue().asText(""), labels.path(one.getKey()).asText()))
        && route.path("matchers").valueStream().allMatch(one -> holds(one.asText(), labels));
  }

  private static boolean holds(String matcher, JsonNode labels) {
    Matcher parts = MATCHER.matcher(matcher);
    if (!parts.matches()) {
      throw unreadable(matcher);
    }
    String actual =
        labels.path(parts.group(1) == null ? parts.group(2) : unescaped(parts.group(1))).asText();
    String operator = parts.group(3);
    String wanted = unescaped(parts.group(4));
    boolean fits = operator.endsWith("~") ? WholeMatch.fits(wanted, actual) : wanted.equals(actual);
    return fits != operator.startsWith("!");
  }

  private static String unescaped(String quoted) {
    return ESCAPE.matcher(quoted).replaceAll(escape -> escape.group(1).equals("n") ? "\n" : "$1");
  }

  static RunbookException unreadable(String part) {
    return new RunbookException(
        RunbookError.TARGET_INVALID,
        Text.of("poll.setting-unknown", OutsideText.line(Masks.over(part), 100)));
  }
}
