package dev.tasuki.workflows.run.memo;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What Temporal keeps beside a run without being able to search by it: all that a listing shows,
 * whatever search attributes the namespace has.
 */
public final class RunMemo {
  /** Digest of the pinned definition. */
  public static final String DIGEST = "definitionDigest";

  /** The reviewed bundle that was in force; absent where there was none. */
  public static final String BUNDLE = "bundle";

  /** When the run was asked for, ISO 8601: Temporal knows only when its last execution began. */
  public static final String STARTED = "started";

  /** Name of the cluster or account. */
  public static final String TARGET = "target";

  public static final String MODE = "mode";
  public static final String REQUESTER = "requester";

  /** The member who opened a fix. Release 0.4.0 did not write it. */
  public static final String OPENER = "opener";

  /** The AI agent that started the run, also if a member is its requester. */
  public static final String AGENT = "agent";

  public static final String ENVIRONMENT = "environment";

  /** The run's state; kept up to date only where no search attribute says it. */
  public static final String STATE = "state";

  /**
   * {@code true} or {@code false}, said beside the state of a run that is done, if its runbook says
   * it.
   */
  public static final String VERIFIED = "verified";

  /** What the last state of a run alone would hide, such as {@code incomplete}. */
  public static final String CAVEAT = "caveat";

  /**
   * What users have to do, a list of {@link Waiting}. It holds while the run waits or is held;
   * absent in a run that an earlier release began.
   */
  public static final String WAITING = "waiting";

  /**
   * A {@link RunLine}, which holds while the run waits or is held. Only a run with a lock or a
   * temporary measure needs it, and one that release 0.4.0 or earlier began has none.
   */
  public static final String LINE = "line";

  /** Digest of the identity of the run's alert, by which the alert's end finds the run. */
  public static final String ALERT = "alert";

  /** When that alert began, ISO 8601. */
  public static final String ALERT_SINCE = "alertSince";

  /** The incident that the run tells how it goes. */
  public static final String INCIDENT = "incident";

  /**
   * What the run is about: the values of its required parameters, and of some that name an object.
   */
  public static final String SUBJECT = "subject";

  /** The id of the diagnosis whose fix the run is. */
  public static final String FIX_OF = "fixOf";

  /** The id of the triage that has started the diagnosis. */
  public static final String TRIAGE = "triage";

  /** The only group that may know of the run. */
  public static final String RESTRICTED = IncidentWorkflow.RESTRICTED;

  /** The temporary measure that the run is there to end; only of a run in mode execute. */
  public static final String TEMPORARY = "temporary";

  /** The group that owns the target of such a run, or else its runbook. */
  public static final String OWNER = "owner";

  private static final int MEASURE_CHARACTERS = 300;
  private static final int LONGEST_NAME = 120;

  private RunMemo() {}

  public static Map<String, Object> of(RunbookDefinition runbook, StartRecord start) {
    Map<String, Object> memo = new TreeMap<>();
    memo.put(DIGEST, start.definitionDigest());
    memo.put(STARTED, start.at().toString());
    memo.put(TARGET, start.target().name());
    memo.put(MODE, start.mode().word());
    memo.put(REQUESTER, start.requester().name());
    memo.put(ENVIRONMENT, start.target().environment());
    start
        .occasion()
        .filter(it -> it.severity().isPresent())
        .ifPresent(it -> memo.put(INCIDENT, it.incident()));
    memo.putAll(IncidentWorkflow.memoOf(start.occasion().flatMap(Occasion::restrictedTo)));
    start.origin().ifPresent(origin -> memo.put(FIX_OF, origin.diagnosis()));
    start.origin().ifPresent(origin -> memo.put(OPENER, origin.openedBy().name()));
    start.agent().ifPresent(agent -> memo.put(AGENT, agent));
    start.occasion().flatMap(Occasion::triage).ifPresent(triage -> memo.put(TRIAGE, triage.run()));
    Optional.of(subject(runbook, start))
        .filter(it -> !it.isEmpty())
        .ifPresent(it -> memo.put(SUBJECT, it));
    start.bundle().ifPresent(bundle -> memo.put(BUNDLE, bundle));
    start
        .alert()
        .ifPresent(alert -> {
          memo.put(ALERT, Json.digestOfText(alert.identity()));
          memo.put(ALERT_SINCE, alert.since().toString());
        });
    String measure =
        Text.literal(measure(runbook, start)).oneLine().cut(MEASURE_CHARACTERS).english();
    if (!measure.isBlank()) {
      memo.put(TEMPORARY, measure);
      memo.put(OWNER, start.target().owner().isEmpty() ? runbook.owner() : start.target().owner());
    }
    return memo;
  }

  private static String subject(RunbookDefinition runbook, StartRecord start) {
    return Text.literal(
            runbook.parameters().stream()
                .filter(one -> one.required() || one.name().equals("workload"))
                .map(one ->
                    start.parameters().get(one.name()) instanceof String value
                            && value.length() <= LONGEST_NAME
                        ? value
                        : "")
                .filter(value -> !value.isEmpty())
                .limit(3)
                .collect(Collectors.joining(" ")))
        .oneLine()
        .english();
  }

  /** Empty for a run that has no temporary measure to end. */
  private static String measure(RunbookDefinition runbook, StartRecord start) {
    if (runbook.temporary().isEmpty() || start.mode() != Mode.EXECUTE) {
      return "";
    }
    try {
      Bindings parameters =
          Bindings.of(Map.of("params", ParameterValues.bind(runbook, start.parameters())));
      return Expressions.report(runbook.temporary().orElseThrow(), parameters);
    } catch (RunbookException e) {
      // A text without a value must not keep the run from starting, or from being listed.
      return runbook.title() + " (" + e.error().id() + ")";
    }
  }
}
