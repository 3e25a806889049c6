package dev.tasuki.runs.signed;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.altered.Alteration;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The alert that a run answers to.
 *
 * @param integration configured name of where it came in
 * @param identity the source's own fingerprint
 * @param name such as {@code KubeNodeNotReady}; at most 200 characters
 * @param summary for users, bounded to 500 characters, never evaluated
 * @param link back to the source; empty if it gave none
 * @param since when this episode began
 * @param proposed whether the run only diagnoses, and offers users to carry the runbook out
 * @param altered the parameters of the run that come from a masked or shortened field
 */
public record AlertOrigin(
    String integration,
    String identity,
    String name,
    String summary,
    String link,
    Instant since,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean proposed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Alteration> altered) {
  public AlertOrigin {
    altered = Collections.unmodifiableSortedMap(new TreeMap<>(altered));
  }

  /** Of a run whose parameters are all real. */
  public AlertOrigin(
      String integration,
      String identity,
      String name,
      String summary,
      String link,
      Instant since,
      boolean proposed) {
    this(integration, identity, name, summary, link, since, proposed, new TreeMap<>());
  }

  /** Of a run that proposes nothing. */
  public AlertOrigin(
      String integration,
      String identity,
      String name,
      String summary,
      String link,
      Instant since) {
    this(integration, identity, name, summary, link, since, false);
  }

  /** Its name, with its summary if that says more. */
  public String inWords() {
    return summary.isBlank() || summary.equals(name) ? name : name + ": " + summary;
  }
}
