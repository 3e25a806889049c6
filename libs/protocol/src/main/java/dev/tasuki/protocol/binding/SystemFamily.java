package dev.tasuki.protocol.binding;

import static dev.tasuki.configuration.systems.SystemKind.ALERTMANAGER;
import static dev.tasuki.configuration.systems.SystemKind.CODEPIPELINE;
import static dev.tasuki.configuration.systems.SystemKind.CONNECT;
import static dev.tasuki.configuration.systems.SystemKind.GITEA;
import static dev.tasuki.configuration.systems.SystemKind.GITHUB;
import static dev.tasuki.configuration.systems.SystemKind.GITLAB;
import static dev.tasuki.configuration.systems.SystemKind.HTTP;
import static dev.tasuki.configuration.systems.SystemKind.JIRA_CLOUD;
import static dev.tasuki.configuration.systems.SystemKind.JIRA_DATA_CENTER;
import static dev.tasuki.configuration.systems.SystemKind.PAGERDUTY;
import static dev.tasuki.configuration.systems.SystemKind.SES;
import static dev.tasuki.configuration.systems.SystemKind.SMTP;
import static dev.tasuki.configuration.systems.SystemKind.TWILIO;

import com.google.common.collect.ImmutableSet;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The shipped actions that change something in the systems of tasuki.yml, and how they choose one.
 */
enum SystemFamily {
  SYSTEM("http\\..*", "system", "", HTTP),
  SILENCES("alertmanager\\..*", "system", "", ALERTMANAGER),
  MAIL("mail\\..*", "system", "", SMTP, SES),
  PHONE("phone\\..*", "system", "", CONNECT, TWILIO),
  PAGER("pager\\..*", "service", "services.", PAGERDUTY),
  TRACKER("ticket\\..*", "project", "projects.", JIRA_CLOUD, JIRA_DATA_CENTER, GITHUB),
  PIPELINE(
      "(github|gitlab|codepipeline)\\..*", "project", "projects.", GITHUB, GITLAB, CODEPIPELINE),
  REPOSITORY("git\\..*|gitops\\.merge", "repository", "repositories.", GITHUB, GITLAB, GITEA);

  /** The settings that say where a request goes, and as whom. */
  private static final Set<String> ADDRESS =
      Set.of(
          "url",
          "events-url",
          "site-url",
          "host",
          "port",
          "tenant",
          "account",
          "region",
          "instance",
          "proxy",
          "user",
          "signing-name",
          "app-id",
          "installation-id");

  private final Pattern actions;
  private final String input;

  /** The mapping of a system whose entry the input names; empty if it names the system itself. */
  private final String mapping;

  private final ImmutableSet<SystemKind> kinds;

  SystemFamily(String actions, String input, String mapping, SystemKind... kinds) {
    this.actions = Pattern.compile(actions);
    this.input = input;
    this.mapping = mapping;
    this.kinds = ImmutableSet.copyOf(kinds);
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  static List<BoundPart> namedBy(String action, Map<String, ?> input, Target target) {
    return Stream.of(values())
        .filter(it -> it.actions.matcher(action).matches())
        .map(it ->
            BoundPart.named(
                it.word(), input.get(it.input) instanceof String name ? name : "", target.name()))
        .toList();
  }

  static Optional<String> valueOf(BoundPart part, NamedSystems systems, Target target) {
    return Stream.of(values())
        .filter(it -> it.word().equals(part.kind()))
        .flatMap(family ->
            systems.serving(target, family.kinds.toArray(SystemKind[]::new)).stream()
                .flatMap(system -> family.address(system, part.name()).stream()))
        .reduce((one, other) -> one + "; " + other);
  }

  /** Empty if a step that gives this name cannot mean the system. */
  private Optional<String> address(NamedSystem system, String name) {
    SortedMap<String, String> keys = new TreeMap<>(system.settings());
    system.secrets().forEach((key, secret) -> keys.put(key, secret.text()));
    Predicate<String> isMeant =
        key ->
            !mapping.isEmpty()
                && (name.isEmpty() ? key.startsWith(mapping) : key.equals(mapping + name));
    boolean meant =
        mapping.isEmpty()
            ? name.isEmpty() || name.equals(system.name())
            : keys.keySet().stream().anyMatch(isMeant);
    Predicate<String> isLogin =
        key -> system.secrets().containsKey(key) && (mapping.isEmpty() || !key.startsWith(mapping));
    keys.keySet().removeIf(isMeant.or(isLogin).or(ADDRESS::contains).negate());
    // The targets decide which of several systems is the nearest.
    if (!system.targets().isEmpty() && !(mapping.isEmpty() && name.equals(system.name()))) {
      keys.put("targets", String.join(" ", system.targets()));
    }
    return Optional.of(ConfiguredDestinations.listed(keys)).filter(_ -> meant);
  }
}
