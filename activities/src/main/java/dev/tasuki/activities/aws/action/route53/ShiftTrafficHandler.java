package dev.tasuki.activities.aws.action.route53;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.ShiftTraffic;
import dev.tasuki.catalogue.aws.procedure.ShiftTraffic.Input;
import dev.tasuki.catalogue.aws.procedure.ShiftTraffic.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Sets weights step by step. The records say which step it has reached. */
public final class ShiftTrafficHandler extends AwsHandler<Input, Output> {
  private static final String WEIGHT = "weight";
  private static final Duration PATIENCE = Duration.ofHours(12);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(15);

  /**
   * How long a change usually takes to reach all name servers. Used if the id of the change was
   * lost.
   */
  private static final Duration SPREADING = Duration.ofSeconds(60);

  public ShiftTrafficHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    WeightSteps.check(input);
    SortedMap<String, AwsAnswer> records = records(input, step);
    Map<String, Long> present = new TreeMap<>();
    Map<String, Object> rest = new TreeMap<>();
    records.forEach((set, record) -> {
      Map<String, Object> fields = new TreeMap<>(record.fields());
      if (input.to().containsKey(set) && fields.remove(WEIGHT) != null) {
        present.put(set, record.number(WEIGHT));
      }
      rest.put(set, fields);
    });
    for (String set : input.to().keySet()) {
      if (!present.containsKey(set)) {
        throw AwsStep.missing(input.name() + " " + input.type() + " " + set);
      }
    }
    List<Map<String, Long>> ahead = WeightSteps.after(present, input);
    List<AwsCall> batches = new ArrayList<>();
    List<Text> effects = new ArrayList<>();
    Map<String, Long> last = present;
    for (Map<String, Long> next : ahead) {
      batches.add(step.plan(batch(input, records, last, next)));
      effects.add(Text.of("weights.move", input.name(), last, next));
      last = next;
    }
    firing(input, step).map(ShiftTrafficHandler::stoppedBy).ifPresent(effects::add);
    return Prepared.inSteps(
        Map.of(ShiftTraffic.RECORDS, rest),
        () -> ahead.isEmpty() ? List.of(AwsStep.already(input.name())) : effects,
        () -> {
          Duration hold = input.atOnce() ? Duration.ZERO : input.hold();
          // Nobody knows for how long a step that was reached before has been watched.
          boolean resumed =
              !present.equals(input.from()) && (ahead.isEmpty() ? step.sent() : !input.atOnce());
          watch(input, step, present, resumed ? hold.plus(SPREADING) : Duration.ZERO);
          for (int i = 0; i < ahead.size(); i++) {
            String id = step.change(batches.get(i)).text("changeInfo.id");
            AwsCall change =
                AwsCall.of(
                    "route53", "GetChange", Map.of("id", id.substring(id.lastIndexOf('/') + 1)));
            step.await(
                id,
                PATIENCE,
                () ->
                    Optional.of(step.read(change).text("changeInfo.status"))
                        .filter("INSYNC"::equals));
            watch(input, step, ahead.get(i), hold);
          }
          return step.outcome(new Output(step.sent()));
        });
  }

  /** By set identifier. A name has at most 100 weighted records of a type, and a page has 300. */
  private static SortedMap<String, AwsAnswer> records(Input input, AwsStep step) {
    String name =
        input.name().toLowerCase(Locale.ROOT).replaceFirst("\\.?$", ".").replace("*", "\\052");
    SortedMap<String, AwsAnswer> records = new TreeMap<>();
    step
        .read(
            AwsCall.of(
                "route53",
                "ListResourceRecordSets",
                Map.of(
                    "hostedZoneId",
                    input.zoneId(),
                    "startRecordName",
                    name,
                    "startRecordType",
                    input.type())))
        .items("resourceRecordSets")
        .stream()
        .filter(one -> one.text("name").equals(name) && one.text("type").equals(input.type()))
        .forEach(one -> records.put(one.text("setIdentifier"), one));
    return records;
  }

  /** Unlike an UPSERT, a DELETE fails if the record differs, and the whole batch with it. */
  private static AwsCall batch(
      Input input, Map<String, AwsAnswer> records, Map<String, Long> from, Map<String, Long> to) {
    return AwsCall.of("route53", "ChangeResourceRecordSets", Map.of("hostedZoneId", input.zoneId()))
        .with(
            "changeBatch",
            Map.of(
                "changes",
                Stream.concat(changes("DELETE", records, from), changes("CREATE", records, to))
                    .toList()));
  }

  private static Stream<Map<String, Object>> changes(
      String action, Map<String, AwsAnswer> records, Map<String, Long> weights) {
    return records.entrySet().stream()
        .filter(one -> weights.containsKey(one.getKey()))
        .map(one -> {
          Map<String, Object> fields = new TreeMap<>(one.getValue().fields());
          fields.put(WEIGHT, weights.get(one.getKey()));
          return Map.of("action", action, "resourceRecordSet", fields);
        });
  }

  private static void watch(Input input, AwsStep step, Map<String, Long> weights, Duration hold) {
    step.say(Text.of("weights.holding", weights));
    Instant end = step.now().plus(hold);
    while (true) {
      Optional<String> alarm = firing(input, step);
      if (alarm.isPresent()) {
        throw new RunbookException(RunbookError.ASSERT_FAILED, stoppedBy(alarm.get()));
      }
      Duration left = Duration.between(step.now(), end);
      if (!left.isPositive()) {
        return;
      }
      step.pause(Collections.min(List.of(left, BETWEEN_LOOKS)));
    }
  }

  private static Text stoppedBy(String alarm) {
    return Text.of("weights.alarm", alarm);
  }

  /** An alarm that does not exist would never fire, so it is an error. */
  private static Optional<String> firing(Input input, AwsStep step) {
    if (input.alarms().isEmpty()) {
      return Optional.empty();
    }
    AwsAnswer answer =
        step.readAll(
            AwsCall.of(
                "cloudwatch",
                "DescribeAlarms",
                Map.of(
                    "alarmNames",
                    input.alarms(),
                    "alarmTypes",
                    List.of("MetricAlarm", "CompositeAlarm"))));
    Map<String, String> states = new TreeMap<>();
    Stream.of("metricAlarms", "compositeAlarms")
        .flatMap(kind -> answer.items(kind).stream())
        .forEach(one -> states.put(one.text("alarmName"), one.text("stateValue")));
    for (String alarm : input.alarms()) {
      if (!states.containsKey(alarm)) {
        throw AwsStep.missing(alarm);
      }
    }
    return input.alarms().stream().filter(alarm -> "ALARM".equals(states.get(alarm))).findFirst();
  }
}
