package dev.tasuki.starter.run;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.run.RunbookVersion;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.starter.text.MarkdownText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.CurrentDetails;
import dev.tasuki.workflows.run.LargeRuns;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.SearchAttributes;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a run's workflow options, including its search attributes and its summary in the Temporal
 * Web UI.
 */
final class RunOptions {
  private static final int SUMMARY = 200;

  private RunOptions() {}

  /**
   * No run timeouts: a run parked for months must not die of one.
   *
   * @param attributes that the namespace has
   */
  static WorkflowOptions of(
      RunbookDefinition runbook,
      StartRecord start,
      SearchAttributes attributes,
      ConsoleLinks console,
      Locale language) {
    String link = CurrentDetails.link(console, start.workflowId(), language).orElse("");
    return WorkflowOptions.newBuilder()
        .setWorkflowId(start.workflowId())
        .setTaskQueue(TaskQueues.DEFAULT)
        .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL)
        .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
        .setStaticSummary(
            Bounded.line(Target.after(runbook.title(), start.target().name()), SUMMARY))
        .setWorkflowTaskTimeout(LargeRuns.taskTimeout(runbook))
        .setStaticDetails((details(runbook, start, language) + "\n\n" + link).strip())
        .setTypedSearchAttributes(attributes)
        .setMemo(RunMemo.of(runbook, start))
        .build();
  }

  /** By the summary and the details, what stands in their place while they are encrypted. */
  static Map<String, String> publicForms(
      String runbook, WorkflowOptions options, ConsoleLinks console, Locale language) {
    StringBuilder details = new StringBuilder();
    CurrentDetails.link(console, options.getWorkflowId(), language)
        .ifPresent(link -> paragraph(details, link));
    details.append(Text.of("temporal-ui.details.encrypted").in(language));
    return Map.of(
        options.getStaticSummary(), runbook, options.getStaticDetails(), details.toString());
  }

  private static String details(RunbookDefinition runbook, StartRecord start, Locale language) {
    StringBuilder details = new StringBuilder();
    runbook.summary().ifPresent(text -> paragraph(details, MarkdownText.of(text, 2_000)));
    if (start.target().isPlace()) {
      paragraph(details, label("target", language) + MarkdownText.of(start.target().name(), 200));
    }
    paragraph(
        details, label("requester", language) + MarkdownText.of(start.requester().name(), 200));
    paragraph(details, label("mode", language) + start.mode().word());
    if (!start.reason().isEmpty()) {
      boolean scheduled = start.requester().equals(StartRules.scheduler(runbook.id()));
      paragraph(
          details,
          label(scheduled ? "schedule" : "reason", language)
              + MarkdownText.of(start.reason(), 1_000));
    }
    start
        .bundle()
        .ifPresent(bundle ->
            paragraph(
                details,
                label("bundle", language)
                    + MarkdownText.of(RunbookVersion.of(bundle).in(language), 200)));
    start.alert().ifPresent(alert -> alert(details, alert, language));
    return details.append(Text.of("temporal-ui.details.status").in(language)).toString();
  }

  private static void alert(StringBuilder details, AlertOrigin alert, Locale language) {
    String text = label("alert", language) + MarkdownText.of(alert.name(), 200);
    if (!alert.summary().isEmpty()) {
      text += ": " + MarkdownText.of(alert.summary(), 500);
    }
    Optional<String> link = MarkdownText.link(alert.link());
    paragraph(details, link.isPresent() ? text + " " + link.get() : text);
  }

  private static String label(String key, Locale language) {
    return "**" + Text.of("temporal-ui.details." + key).in(language) + "** ";
  }

  private static void paragraph(StringBuilder details, String text) {
    details.append(text).append("\n\n");
  }
}
