package dev.tasuki.incidents.model;

import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An authorized request to open an incident. The starter signs it if it comes from a user.
 *
 * @param owners the groups that own the targets, to which {@code @owner} resolves
 * @param person the requester; {@link IncidentRecord#ofRun} for a run
 * @param clickId the idempotency key, per person
 * @param announce whether Slack is configured, or a webhook that may be notified
 * @param version the version of the workflow behaviour, fixed for the incident's lifetime
 * @param firstPeople a name that can be paged → its first member when the incident was opened
 * @param pagerTells whether the pager can be queried for acknowledgements
 */
@SignedAs("IncidentOrigin")
public record IncidentOrigin(
    IncidentOpening opening,
    IncidentRules rules,
    List<String> owners,
    Person person,
    String clickId,
    Instant at,
    boolean announce,
    int version,
    SortedMap<String, String> firstPeople,
    boolean pagerTells) {
  /** Since this version, the rules say which periods are calendar days. */
  public static final int CALENDAR_DAYS = 2;

  /** Since this version, log entries have keyed texts, which the report's signature covers. */
  public static final int KEYED_TEXTS = 2;

  /** Since this version, the facts that users and a drill note are posted in the channel. */
  public static final int POSTED_FACTS = 2;

  /** Since this version, the log entry of a notice that failed has a key too. */
  public static final int KEYED_FAILURES = 3;

  /** Since 1, a restricted incident takes none of the numbers that are given in order. */
  public static final int VERSION = KEYED_FAILURES;

  /**
   * The key in {@link #firstPeople} of the responder to page when a page's recipients resolve to
   * nobody.
   */
  public static final String LAST_RESORT = "";

  public IncidentOrigin {
    owners = List.copyOf(owners);
    firstPeople = Collections.unmodifiableSortedMap(new TreeMap<>(firstPeople));
  }
}
