package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What starts a runbook without a person. {@code alert} is visible in its expressions.
 *
 * @param source such as {@code alertmanager}
 * @param schedule only of the source {@code schedule}
 * @param otherwise whether it takes only what starts no other runbook
 * @param target template of the target's name; absent only for runbooks without a target
 * @param with parameter name → JSON value whose strings are templates
 */
public record Trigger(
    String source,
    Expression when,
    Optional<Template> target,
    SortedMap<String, Object> with,
    TriggerStart start,
    Optional<Schedule> schedule,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean otherwise) {
  /** The source of an alert in a test that names none. */
  public static final String SERVED = "alertmanager";

  /** The source of a trigger that hears the alerts of every source. */
  public static final String ANY_SOURCE = "any";

  public Trigger {
    with = Collections.unmodifiableSortedMap(new TreeMap<>(with));
  }
}
