package dev.tasuki.runbook.parse;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The words and keys of the language. */
public final class Keywords {
  public static final SortedMap<String, TargetKind> TARGETS =
      of(TargetKind.values(), TargetKind::word);
  public static final SortedMap<String, OnFailure> ON_FAILURE =
      of(OnFailure.values(), OnFailure::word);
  public static final SortedMap<String, OnTimeout> ON_TIMEOUT =
      of(OnTimeout.values(), OnTimeout::word);
  public static final SortedMap<String, OnDenied> ON_DENIED = of(OnDenied.values(), OnDenied::word);
  public static final SortedMap<String, FinishOutcome> OUTCOMES =
      of(FinishOutcome.values(), FinishOutcome::word);
  public static final SortedMap<String, TriggerStart> STARTS =
      of(TriggerStart.values(), TriggerStart::word);
  public static final SortedMap<String, ParameterType> TYPES =
      of(ParameterType.values(), ParameterType::word);
  public static final List<PhaseName> PHASES =
      List.of(
          PhaseName.PREFLIGHT,
          PhaseName.DECIDE,
          PhaseName.PROTECT,
          PhaseName.ACT,
          PhaseName.VERIFY);
  public static final SortedMap<String, ChildMode> CHILD_MODES =
      of(ChildMode.values(), ChildMode::word);
  public static final SortedMap<String, String> REPLACED =
      of(new String[] {"shipped"}, word -> word);
  public static final SortedMap<String, Risk> RISKS = of(Risk.values(), Risk::word);

  /** The source that no alert comes from. */
  public static final SortedMap<String, Schedule.Overlap> OVERLAPS =
      of(Schedule.Overlap.values(), Schedule.Overlap::word);

  public static final String SCHEDULE = "schedule";

  /** A queue only carries the alerts of others; CloudWatch's are carried by others. */
  public static final List<String> SOURCES =
      Stream.concat(
              AlertSettings.SOURCES.stream().filter(source -> !source.equals("sqs")),
              Stream.of("cloudwatch", Trigger.ANY_SOURCE, SCHEDULE))
          .toList();

  private Keywords() {}

  private static <E> SortedMap<String, E> of(E[] values, Function<E, String> word) {
    SortedMap<String, E> words = new TreeMap<>();
    Arrays.stream(values).forEach(value -> words.put(word.apply(value), value));
    return Collections.unmodifiableSortedMap(words);
  }
}
