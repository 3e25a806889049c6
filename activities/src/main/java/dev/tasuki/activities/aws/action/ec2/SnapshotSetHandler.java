package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.SnapshotSet;
import dev.tasuki.catalogue.aws.procedure.SnapshotSet.Input;
import dev.tasuki.catalogue.aws.procedure.SnapshotSet.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Takes one set of snapshots for a step. Only a set that failed is taken anew, when a person
 * retries.
 */
public final class SnapshotSetHandler extends AwsHandler<Input, Output> {
  private static final String SNAPSHOTS = "snapshots";

  public SnapshotSetHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    String id = input.instanceId();
    List<AwsAnswer> earlier = earlier(input, step);
    // Once they are begun the instance may go, as a Spot instance does.
    List<String> volumes =
        (earlier.isEmpty()
                ? step
                    .one(
                        AwsCall.of("ec2", "DescribeInstances", Map.of("instanceIds", List.of(id))),
                        "reservations.instances",
                        id)
                    .texts("blockDeviceMappings.ebs.volumeId")
                    .stream()
                : earlier.stream().map(one -> one.text("volumeId")))
            .sorted()
            .toList();
    if (volumes.isEmpty()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("snapshot.no-volume", id));
    }
    Optional<AwsCall> create =
        earlier.isEmpty() ? Optional.of(step.plan(request(input, step))) : Optional.empty();
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of("snapshots.takes", String.join(", ", volumes)));
    if (input.lockDays() > 0) {
      effects.add(Text.of("snapshots.locked", input.lockDays()));
    }
    return Prepared.change(
        Map.of(SnapshotSet.VOLUMES, volumes),
        effects,
        () ->
            finish(
                input,
                step,
                create.map(call -> step.change(call).items(SNAPSHOTS)).orElse(earlier)));
  }

  private static String description(Input input) {
    return input.incident() + " " + input.instanceId();
  }

  private static AwsCall request(Input input, AwsStep step) {
    Map<String, String> tags =
        Map.of(AwsTags.STEP, step.call().token(), "tasuki:incident", input.incident());
    return AwsCall.of("ec2", "CreateSnapshots", Map.of("description", description(input)))
        .with("instanceSpecification", Map.of("instanceId", input.instanceId()))
        .with(
            "tagSpecifications",
            List.of(Map.of("resourceType", "snapshot", "tags", AwsTags.written(tags))));
  }

  private static List<AwsAnswer> earlier(Input input, AwsStep step) {
    AwsCall tagged =
        AwsCall.of(
                "ec2",
                "DescribeSnapshots",
                AwsTags.filter("tag:" + AwsTags.STEP, List.of(step.mark() + "*")))
            .with("ownerIds", List.of("self"));
    List<AwsAnswer> found = step.readAll(tagged).items(SNAPSHOTS);
    if (!found.stream()
        .map(one -> one.text("snapshotId"))
        .toList()
        .containsAll(step.notes().texts(step.call().token()))) {
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("snapshot.not-shown"));
    }
    Map<String, List<AwsAnswer>> sets =
        found.stream()
            .filter(one -> one.text("description").equals(description(input)))
            .collect(
                Collectors.groupingBy(
                    one -> AwsTags.read(one, "tags").getOrDefault(AwsTags.STEP, "")));
    return sets.getOrDefault(
        step.call().token(),
        sets.values().stream()
            .filter(set -> set.stream().noneMatch(SnapshotSetHandler::failed))
            .findFirst()
            .orElse(List.of()));
  }

  private static Output finish(Input input, AwsStep step, List<AwsAnswer> set) {
    Map<String, String> byVolume = new TreeMap<>();
    set.forEach(one -> byVolume.put(one.text("volumeId"), one.text("snapshotId")));
    List<String> ids = List.copyOf(byVolume.values());
    step.note(step.call().token(), ids);
    await(input, step, ids, false);
    if (input.lockDays() > 0) {
      lock(input, step, ids);
    }
    if (input.awaitCompletion()) {
      await(input, step, ids, true);
    }
    return new Output(byVolume);
  }

  private static void await(Input input, AwsStep step, List<String> ids, boolean complete) {
    AwsCall describe = AwsCall.of("ec2", "DescribeSnapshots", Map.of("snapshotIds", ids));
    step.await(
        String.join(", ", ids),
        input.within(),
        () -> {
          List<AwsAnswer> shown =
              step.find(describe, "InvalidSnapshot.NotFound")
                  .map(answer -> answer.items(SNAPSHOTS))
                  .orElse(List.of());
          for (AwsAnswer one : shown) {
            if (failed(one)) {
              throw AwsStep.failed(one.text("snapshotId"), one.text("stateMessage"));
            }
          }
          long ready =
              shown.stream()
                  .filter(one -> !complete || one.text("state").equals("completed"))
                  .count();
          return Optional.of(ready).filter(count -> count == ids.size());
        });
  }

  private static void lock(Input input, AwsStep step, List<String> ids) {
    List<String> locked =
        step
            .readAll(AwsCall.of("ec2", "DescribeLockedSnapshots", Map.of("snapshotIds", ids)))
            .items(SNAPSHOTS)
            .stream()
            .filter(one -> !one.text("lockState").equals("expired"))
            .map(one -> one.text("snapshotId"))
            .toList();
    for (String id : ids) {
      if (!locked.contains(id)) {
        step.change(
            AwsCall.of(
                "ec2",
                "LockSnapshot",
                Map.of(
                    "snapshotId", id, "lockMode", "governance", "lockDuration", input.lockDays())));
      }
    }
  }

  private static boolean failed(AwsAnswer snapshot) {
    return snapshot.text("state").equals("error");
  }
}
