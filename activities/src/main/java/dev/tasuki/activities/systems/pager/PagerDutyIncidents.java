package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads incidents by PagerDuty's REST API. */
public record PagerDutyIncidents(SystemClient client) {
  /** The key in {@code tasuki.yml} that this needs. */
  public static final String API_KEY = "api-key";

  private static final int PAGE = 100;
  private static final int SERVICES = 25;
  private static final int MOST_ENTRIES = 1_000;

  /** Of an incident key, or the key of one of its alerts. */
  public Optional<SystemAnswer> newest(String key) {
    return get("/incidents")
        .query("incident_key", key)
        .query("date_range", "all")
        .query("sort_by", "created_at:desc")
        .query("limit", 1)
        .read()
        .list("/incidents")
        .stream()
        .findFirst();
  }

  /** A user of PagerDuty; the mail address is empty where it is not given out. */
  public record User(String name, String mail) {}

  /** Who has acknowledged or resolved a page of this key, in any service, that was sent since. */
  public List<User> answered(String key, Instant since) {
    return get("/incidents")
        .query("incident_key", key)
        .query("date_range", "all")
        .query("sort_by", "created_at:desc")
        .query("limit", SERVICES)
        .read()
        .list("/incidents")
        .stream()
        .filter(incident -> !incident.text("/status").equals("triggered"))
        .filter(incident -> !incident.instant("/created_at").isBefore(since))
        .flatMap(incident -> log(incident.id("/id")).stream())
        .filter(entry -> entry.text("/type").matches("(acknowledge|resolve)_log_entry"))
        .filter(entry -> entry.text("/agent/type").matches("user(_reference)?"))
        .map(entry -> entry.id("/agent/id"))
        .distinct()
        .map(id -> get("/users/{}", id).read())
        .map(user -> new User(user.line("/user/name", 100), user.text("/user/email")))
        .toList();
  }

  /** Oldest first. The incident itself forgets its acknowledgements when it is resolved. */
  List<SystemAnswer> log(String id) {
    List<SystemAnswer> entries = new ArrayList<>();
    boolean more = true;
    for (int offset = 0; more && offset < MOST_ENTRIES; offset += PAGE) {
      SystemAnswer page =
          get("/incidents/{}/log_entries", id).query("limit", PAGE).query("offset", offset).read();
      entries.addAll(page.list("/log_entries"));
      more = page.text("/more").equals("true");
    }
    entries.sort(Comparator.comparing(entry -> entry.instant("/created_at")));
    return entries;
  }

  SystemRequest get(String path, Object... values) {
    return client
        .request("GET", path, values)
        .header("Authorization", "Token token=" + client.secret(API_KEY))
        .header("Accept", "application/vnd.pagerduty+json;version=2");
  }
}
