package dev.tasuki.workflows.run.slack;

import dev.tasuki.protocol.activity.Announcement;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Tells Slack how a run ended, after the run, where Slack did not take it at once. */
@WorkflowInterface
public interface FinalUpdateWorkflow {
  String TYPE = "tasuki-last-news";

  static String idOf(String firstRunId) {
    return TYPE + ":" + firstRunId;
  }

  @WorkflowMethod(name = TYPE)
  void run(Announcement last);
}
