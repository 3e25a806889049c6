package dev.tasuki.workflows.run;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import io.temporal.common.SearchAttributeKey;
import io.temporal.common.SearchAttributes;
import java.util.ArrayList;
import java.util.List;

/**
 * The search tags of a run. The start input fixes how the run and its children are indexed, because
 * a replay sees a history's search attributes under their current names.
 *
 * @param searchable whether the namespace had {@link RunAttribute#TAGS} at the start. If not, only
 *     the memo has the run's state, since setting an unknown attribute blocks the workflow
 * @param again whether the run sets its initial state although the start already did. Only starts
 *     that releases up to 0.6.0 have stored say so
 * @param fixed the tags that never change
 */
public record RunTags(boolean searchable, boolean again, List<String> fixed) {
  public static final SearchAttributeKey<List<String>> KEY =
      SearchAttributeKey.forKeywordList(RunAttribute.TAGS.word());

  /**
   * Marks the runs that the list of temporary measures can skip. It is a denial because a run
   * without the tag, such as one of an earlier release, may have a measure.
   */
  public static final String NOT_TEMPORARY = "temporary:no";

  private static final String STATE = "state";

  /** Characters of one tag: what every database takes. */
  private static final int LONGEST = 255;

  /**
   * The maximum total length of all tags. Temporal allows 2 KiB, and a character may take three
   * bytes.
   */
  private static final int ALL = 600;

  public RunTags {
    fixed = List.copyOf(fixed);
  }

  /**
   * Those of a run that begins.
   *
   * @param severity of the alert; empty where there is none
   */
  public static RunTags of(
      boolean searchable, RunbookDefinition runbook, StartRecord start, String severity) {
    Target target = start.target();
    List<String> tags = new ArrayList<>();
    add(tags, "target", target.name());
    add(tags, "mode", start.mode().word());
    add(tags, "environment", target.environment());
    add(tags, "requester", start.requester().name());
    start.origin().ifPresent(origin -> add(tags, "opener", origin.openedBy().name()));
    start.agent().ifPresent(agent -> add(tags, "agent", agent));
    add(tags, "category", runbook.category());
    add(tags, "account", target.account());
    add(tags, "severity", severity);
    // Whoever lists workflows reads search attributes.
    start
        .occasion()
        .filter(occasion -> occasion.restrictedTo().isEmpty())
        .ifPresent(occasion -> {
          add(tags, "incident", occasion.incident());
          add(tags, "drill", occasion.drill() ? "yes" : "");
        });
    if (runbook.temporary().isEmpty() && !Outline.of(runbook).isTimed()) {
      tags.add(NOT_TEMPORARY);
    }
    return new RunTags(searchable, false, tags);
  }

  /** Those of a run that this one starts. */
  RunTags ofChild(RunbookDefinition runbook, StartRecord start) {
    return of(searchable, runbook, start, "");
  }

  /** With {@code rules:N}, which only the worker knows, once the run has begun. */
  RunTags following(RunMemory memory) {
    List<String> tags = new ArrayList<>(fixed);
    tags.add(tag("rules", String.valueOf(RuleChange.rulesOf(memory))));
    return new RunTags(searchable, again, tags);
  }

  private static void add(List<String> tags, String name, String value) {
    String tag = tag(name, value);
    int before = tags.stream().mapToInt(String::length).sum();
    if (!value.isBlank() && before + tag.length() <= ALL) {
      tags.add(tag);
    }
  }

  /** A tag as runs carry it: on one line, and cut where it is long. */
  public static String tag(String name, String value) {
    String tag = name + ":" + TerminalText.line(value);
    return tag.codePointCount(0, tag.length()) <= LONGEST
        ? tag
        : tag.substring(0, tag.offsetByCodePoints(0, LONGEST));
  }

  public static String tag(RunState state) {
    return tag(STATE, state.word());
  }

  /** All tags of the run in this state. */
  public List<String> in(RunState state) {
    List<String> tags = new ArrayList<>(List.of(tag(state)));
    tags.addAll(fixed);
    return tags;
  }

  /** What Temporal is given when an execution begins; nothing where it would refuse it. */
  public SearchAttributes attributes(RunState state) {
    return searchable
        ? SearchAttributes.newBuilder().set(KEY, in(state)).build()
        : SearchAttributes.EMPTY;
  }
}
