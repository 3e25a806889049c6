package dev.tasuki.workflows.run;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.RunState;
import io.temporal.common.SearchAttributeKey;
import io.temporal.common.SearchAttributes;
import java.util.List;

/**
 * The search attributes of runs of the first release: ten keywords, all that a namespace on an SQL
 * database holds. Runs that began with them keep them, and so do new ones where a namespace has
 * these and not yet {@link RunTags#KEY}.
 */
public final class RunAttributes {
  public static final SearchAttributeKey<String> RUNBOOK_ID = key("RunbookId");
  public static final SearchAttributeKey<String> CATEGORY = key("Category");
  public static final SearchAttributeKey<String> TARGET = key("Target");
  public static final SearchAttributeKey<String> ACCOUNT = key("Account");
  public static final SearchAttributeKey<String> MODE = key("Mode");
  public static final SearchAttributeKey<String> RUN_STATE = key("RunState");
  public static final SearchAttributeKey<String> SEVERITY = key("Severity");
  public static final SearchAttributeKey<String> INCIDENT_ID = key("IncidentId");
  public static final SearchAttributeKey<String> REQUESTER = key("Requester");
  public static final SearchAttributeKey<String> ENVIRONMENT = key("Environment");

  public static final List<SearchAttributeKey<String>> ALL =
      List.of(
          RUNBOOK_ID,
          CATEGORY,
          TARGET,
          ACCOUNT,
          MODE,
          RUN_STATE,
          SEVERITY,
          INCIDENT_ID,
          REQUESTER,
          ENVIRONMENT);

  private static final int LONGEST = 255;

  private RunAttributes() {}

  /**
   * Those of a run that begins.
   *
   * @param severity of the alert; empty where there is none
   */
  public static SearchAttributes of(RunbookDefinition runbook, StartRecord start, String severity) {
    Target target = start.target();
    SearchAttributes.Builder attributes = SearchAttributes.newBuilder();
    set(attributes, RUNBOOK_ID, runbook.id());
    set(attributes, CATEGORY, runbook.category());
    set(attributes, TARGET, target.name());
    set(attributes, ACCOUNT, target.account());
    set(attributes, MODE, start.mode().word());
    set(attributes, RUN_STATE, RunState.RUNNING.word());
    set(attributes, SEVERITY, severity);
    set(
        attributes,
        INCIDENT_ID,
        start
            .occasion()
            .filter(it -> it.restrictedTo().isEmpty())
            .map(Occasion::incident)
            .orElse(""));
    set(attributes, REQUESTER, start.requester().name());
    set(attributes, ENVIRONMENT, target.environment());
    return attributes.build();
  }

  private static void set(
      SearchAttributes.Builder attributes, SearchAttributeKey<String> key, String value) {
    String line = TerminalText.line(value);
    if (!line.isEmpty()) {
      attributes.set(
          key,
          line.codePointCount(0, line.length()) <= LONGEST
              ? line
              : line.substring(0, line.offsetByCodePoints(0, LONGEST)));
    }
  }

  private static SearchAttributeKey<String> key(String name) {
    return SearchAttributeKey.forKeyword(name);
  }
}
