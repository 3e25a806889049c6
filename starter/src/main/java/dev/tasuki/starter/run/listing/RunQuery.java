package dev.tasuki.starter.run.listing;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.workflows.breaker.BreakerWorkflow;
import dev.tasuki.workflows.incident.IncidentRegister;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import dev.tasuki.workflows.oncall.OnCallWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.review.ReviewWorkflow;
import dev.tasuki.workflows.ring.UnitsWorkflow;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.run.memo.RunMemo;
import dev.tasuki.workflows.run.slack.ChoicesWorkflow;
import dev.tasuki.workflows.run.slack.FinalUpdateWorkflow;
import dev.tasuki.workflows.standing.StandingWorkflow;
import dev.tasuki.workflows.standing.SurveyWorkflow;
import dev.tasuki.workflows.targetcount.TargetCountWorkflow;
import io.temporal.common.SearchAttributeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Temporal visibility query for runs, using only the search attributes that the namespace has. It
 * may match too much, so runs without those attributes must be filtered by memo.
 */
public record RunQuery(NamespaceAttributes found, String text) {
  /** All runs; one that went on in a new execution is that one. */
  public static RunQuery of(NamespaceAttributes found) {
    String others =
        Stream.of(
                LockWorkflow.TYPE,
                FinalUpdateWorkflow.TYPE,
                ChoicesWorkflow.TYPE,
                SurveyWorkflow.TYPE,
                UnitsWorkflow.TYPE,
                ReviewWorkflow.TYPE,
                BreakerWorkflow.TYPE,
                SwitchesWorkflow.TYPE,
                OnCallWorkflow.TYPE,
                StandingWorkflow.TYPE,
                MemoryWorkflow.TYPE,
                IncidentWorkflow.TYPE,
                IncidentRegister.TYPE,
                TargetCountWorkflow.TYPE)
            .collect(Collectors.joining("', '", "('", "')"));
    return new RunQuery(
        found,
        "TaskQueue = '"
            + TaskQueues.DEFAULT
            + "' AND WorkflowType NOT IN "
            + others
            + " AND ExecutionStatus != 'ContinuedAsNew'");
  }

  /** Those that may be meant; what is found has still to be looked at. */
  RunQuery of(RunFilter filter) {
    RunQuery some = filter.state().map(this::in).orElse(this);
    some = filter.target().map(some::on).orElse(some);
    some = filter.runbook().map(id -> "WorkflowType = '" + id + "'").map(some::and).orElse(some);
    some = filter.person().map(some::by).orElse(some);
    // Temporal knows when the last execution of a run began, which is never before the run.
    some = filter.since().map(at -> "StartTime >= '" + at + "'").map(some::and).orElse(some);
    return filter
        .until()
        .map(at -> "(StartTime <= '" + at + "' OR ExecutionStatus = 'Running')")
        .map(some::and)
        .orElse(some);
  }

  public RunQuery open() {
    return and("ExecutionStatus = 'Running'");
  }

  /** Those that may have a temporary measure. */
  RunQuery perhapsTemporary() {
    return found.has(RunTags.KEY)
        ? and(
            "(%1$s IS NULL OR %1$s NOT IN ('%2$s'))"
                .formatted(RunTags.KEY.getName(), RunTags.NOT_TEMPORARY))
        : this;
  }

  public RunQuery in(RunState state) {
    if (state.ended() && !state.outcome()) {
      // No attribute says these: the run had no time to write one.
      return and(
          state == RunState.TERMINATED
              ? "ExecutionStatus = 'Terminated'"
              : "ExecutionStatus = 'TimedOut'");
    }
    return perhaps(RunTags.tag(state), RunAttributes.RUN_STATE, state.word());
  }

  /** Those that an attribute says to be in it; absent where the namespace has none that does. */
  Optional<RunQuery> surelyIn(RunState state) {
    List<String> saying = saying(RunTags.tag(state), RunAttributes.RUN_STATE, state.word());
    return saying.isEmpty()
        ? Optional.empty()
        : Optional.of(and("(" + String.join(" OR ", saying) + ")"));
  }

  /**
   * Those on a place.
   *
   * @param target without quotation marks
   */
  RunQuery on(String target) {
    return perhaps(RunTags.tag(RunMemo.TARGET, target), RunAttributes.TARGET, target);
  }

  /**
   * Restricts the query to the runs that a person may have requested or opened.
   *
   * @param person must not contain quotation marks
   */
  private RunQuery by(String person) {
    List<String> saying =
        saying(RunTags.tag(RunMemo.REQUESTER, person), RunAttributes.REQUESTER, person);
    if (found.has(RunTags.KEY)) {
      saying.add(tagged(RunMemo.OPENER, person));
      saying.add(tagged(RunMemo.AGENT, person));
      // A fix from release 0.4.0, which had rules 8, has no tag for its opener.
      saying.add("(" + tagged("rules", "8") + " AND " + tagged(RunMemo.MODE, "execute") + ")");
    }
    if (found.has(RunAttributes.REQUESTER) && found.has(RunAttributes.MODE)) {
      // Nor is the opener among the attributes of the first release.
      saying.add(RunAttributes.MODE.getName() + " = 'execute'");
    }
    return perhaps(saying, RunAttributes.REQUESTER);
  }

  private static String tagged(String name, String value) {
    return RunTags.KEY.getName() + " = '" + RunTags.tag(name, value) + "'";
  }

  private List<String> saying(String tag, SearchAttributeKey<String> former, String value) {
    List<String> saying = new ArrayList<>();
    if (found.has(RunTags.KEY)) {
      saying.add(RunTags.KEY.getName() + " = '" + tag + "'");
    }
    if (found.has(former)) {
      saying.add(former.getName() + " = '" + value + "'");
    }
    return saying;
  }

  /**
   * Restricts the query to runs that have this value, or that have neither tags nor the former
   * attribute.
   */
  private RunQuery perhaps(String tag, SearchAttributeKey<String> former, String value) {
    return perhaps(saying(tag, former, value), former);
  }

  private RunQuery perhaps(List<String> saying, SearchAttributeKey<String> former) {
    String silent =
        Stream.of(RunTags.KEY, former)
            .filter(found::has)
            .map(key -> key.getName() + " IS NULL")
            .collect(Collectors.joining(" AND "));
    return saying.isEmpty()
        ? this
        : and("(" + String.join(" OR ", saying) + " OR (" + silent + "))");
  }

  private RunQuery and(String condition) {
    return new RunQuery(found, text + " AND " + condition);
  }
}
