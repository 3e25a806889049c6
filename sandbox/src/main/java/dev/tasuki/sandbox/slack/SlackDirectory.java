package dev.tasuki.sandbox.slack;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What Slack knows of users and user groups. Thread-safe. */
public final class SlackDirectory {
  private final Map<String, Map<String, Object>> users = new HashMap<>();
  private final Map<String, List<String>> groups = new TreeMap<>();
  private String organization = "";

  SlackDirectory(FakeSlack.Options options) {
    options
        .users()
        .forEach(user ->
            users.put(
                user.id(),
                new TreeMap<>(
                    Map.of(
                        "id",
                        user.id(),
                        "team_id",
                        options.team(),
                        "name",
                        user.name(),
                        "deleted",
                        false))));
  }

  /** Sets a field of {@code users.info}, such as {@code locale} or {@code is_restricted}. */
  public synchronized void set(String user, String field, Object value) {
    Objects.requireNonNull(users.get(user), user).put(field, value);
  }

  /** Makes the workspace one of an Enterprise Grid organization. */
  public synchronized void joinGrid(String id) {
    organization = id;
  }

  /** Makes a user one of a Grid organization, with a home workspace and perhaps others. */
  public synchronized void inGrid(String user, String id, String home, String... others) {
    List<String> teams = Stream.concat(Stream.of(home), Stream.of(others)).toList();
    set(user, "team_id", home);
    set(user, "enterprise_user", Map.of("id", user, "enterprise_id", id, "teams", teams));
  }

  synchronized Optional<String> organization() {
    return Optional.of(organization).filter(id -> !id.isEmpty());
  }

  /** What the clicks of a Grid's user name as {@code user.team_id}, wherever they are made. */
  synchronized Optional<String> home(String user) {
    return Optional.ofNullable(users.get(user))
        .filter(fields -> fields.containsKey("enterprise_user"))
        .map(fields -> String.valueOf(fields.get("team_id")));
  }

  public synchronized void group(String id, String... members) {
    groups.put(id, List.of(members));
  }

  synchronized Optional<Map<String, Object>> user(String id, boolean withLocale) {
    Optional<Map<String, Object>> user = Optional.ofNullable(users.get(id)).map(TreeMap::new);
    user.filter(_ -> !withLocale).ifPresent(fields -> fields.remove("locale"));
    return user;
  }

  synchronized List<Map<String, Object>> groups(boolean withUsers) {
    return groups.entrySet().stream()
        .map(group ->
            Map.<String, Object>of(
                "id", group.getKey(), "users", withUsers ? group.getValue() : List.of()))
        .toList();
  }
}
