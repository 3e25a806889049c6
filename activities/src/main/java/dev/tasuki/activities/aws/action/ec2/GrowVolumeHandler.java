package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.GrowVolume;
import dev.tasuki.catalogue.aws.procedure.GrowVolume.Input;
import dev.tasuki.catalogue.aws.procedure.GrowVolume.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Grows a volume. EC2 takes no token and allows few modifications a day, so one that is under way
 * is waited for.
 */
public final class GrowVolumeHandler extends AwsHandler<Input, Output> {
  private static final String STATE = "modificationState";

  private record VolumeCapacity(long size, long iops, long throughput) {
    static VolumeCapacity of(AwsAnswer volume) {
      return new VolumeCapacity(
          volume.number("size"), volume.number("iops"), volume.number("throughput"));
    }

    static VolumeCapacity after(AwsAnswer modification) {
      return new VolumeCapacity(
          modification.number("targetSize"),
          modification.number("targetIops"),
          modification.number("targetThroughput"));
    }

    VolumeCapacity atLeast(VolumeCapacity other) {
      return new VolumeCapacity(
          Math.max(size, other.size),
          Math.max(iops, other.iops),
          Math.max(throughput, other.throughput));
    }

    boolean covers(VolumeCapacity other) {
      return equals(atLeast(other));
    }

    String text() {
      return "%d GiB, %d IOPS, %d MiB/s".formatted(size, iops, throughput);
    }
  }

  public GrowVolumeHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    String id = input.volumeId();
    VolumeCapacity asked = new VolumeCapacity(input.sizeGiB(), input.iops(), input.throughput());
    if (asked.equals(new VolumeCapacity(0, 0, 0))) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("volume.no-change"));
    }
    // In this order a modification that ends between the two reads shows in one of them.
    Optional<AwsAnswer> last = modification(id, step);
    AwsAnswer volume =
        step.one(
            AwsCall.of("ec2", "DescribeVolumes", Map.of("volumeIds", List.of(id))), "volumes", id);
    VolumeCapacity present = VolumeCapacity.of(volume);
    Predicate<AwsAnswer> enough = one -> VolumeCapacity.after(one).atLeast(present).covers(asked);
    boolean underWay =
        last.filter(enough).filter(one -> !one.text(STATE).equals("failed")).isPresent();
    boolean made = underWay || present.covers(asked);
    VolumeCapacity before =
        Json.read(step.before("capacity", Json.write(present), made), VolumeCapacity.class);
    VolumeCapacity wanted = present.atLeast(asked);
    Optional<AwsCall> modify =
        made ? Optional.empty() : Optional.of(step.plan(request(input, present)));
    Text effect =
        made ? AwsStep.already(id) : Text.of("volume.grows", id, present.text(), wanted.text());
    return Prepared.inSteps(
        Map.of(GrowVolume.CAPACITY, before.text(), GrowVolume.TYPE, volume.text("volumeType")),
        () -> List.of(effect),
        () -> {
          modify.ifPresent(step::change);
          if (underWay || !made) {
            // For a moment EC2 may still show the modification before this one.
            step.await(
                id,
                input.within(),
                () ->
                    modification(id, step)
                        .filter(enough)
                        .filter(one ->
                            made || !last.map(AwsAnswer::fields).equals(Optional.of(one.fields())))
                        .filter(GrowVolumeHandler::usable));
          }
          return step.outcome(
              new Output(
                  step.sent(), wanted.size(), before.size(), before.iops(), before.throughput()));
        });
  }

  private static AwsCall request(Input input, VolumeCapacity present) {
    if (input.sizeGiB() > present.size() * input.atMostTimes()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("volume.too-large", input.sizeGiB(), input.atMostTimes(), present.size()));
    }
    Map<String, Object> params = new TreeMap<>(Map.of("volumeId", input.volumeId()));
    if (input.sizeGiB() > present.size()) {
      params.put("size", input.sizeGiB());
    }
    if (input.iops() > present.iops()) {
      params.put("iops", input.iops());
    }
    if (input.throughput() > present.throughput()) {
      params.put("throughput", input.throughput());
    }
    return AwsCall.of("ec2", "ModifyVolume", params);
  }

  private static Optional<AwsAnswer> modification(String id, AwsStep step) {
    return step.find(
            AwsCall.of("ec2", "DescribeVolumesModifications", Map.of("volumeIds", List.of(id))),
            "InvalidVolumeModification.NotFound")
        .flatMap(answer ->
            answer.items("volumesModifications").stream()
                .max(Comparator.comparing(one -> one.text("startTime"))));
  }

  private static boolean usable(AwsAnswer modification) {
    if (modification.text(STATE).equals("failed")) {
      throw AwsStep.failed(modification.text("volumeId"), modification.text("statusMessage"));
    }
    return Set.of("optimizing", "completed").contains(modification.text(STATE));
  }
}
