package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.isTrue;
import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;
import static dev.tasuki.catalogue.aws.state.AnswerFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.aws.state.ComposedRequest.Call;
import dev.tasuki.catalogue.aws.state.ReadAuditRecording.Input;
import dev.tasuki.catalogue.aws.state.ReadAuditRecording.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks a CloudTrail trail and an AWS Config recorder for faults that stop them recording. */
final class AuditRecording {
  private static final Call SETTINGS = new Call("settings", "cloudtrail", "GetTrail");
  private static final Call STATUS = new Call("status", "cloudtrail", "GetTrailStatus");
  private static final Call SELECTORS = new Call("selectors", "cloudtrail", "GetEventSelectors");
  private static final Call RECORDERS =
      new Call("recorders", "config", "DescribeConfigurationRecorderStatus");
  private static final Call CHANNELS = new Call("channels", "config", "DescribeDeliveryChannels");
  static final List<ComposedRequest> REQUESTS =
      List.of(SETTINGS, STATUS, SELECTORS, RECORDERS, CHANNELS);

  private final Input input;
  private final AwsReads aws;
  private final SortedMap<String, Text> faults = new TreeMap<>();
  private final List<Instant> stops = new ArrayList<>();
  private String bucket = "";
  private boolean validates = true;
  private String deliveryError = "";
  private TrailSelectors selectors = new TrailSelectors(MissingNode.getInstance());

  private AuditRecording(Input input, AwsReads aws) {
    this.input = input;
    this.aws = aws;
  }

  static Output read(Input input, AwsReads aws) {
    return new AuditRecording(input, aws).checkAll();
  }

  private Output checkAll() {
    if (!input.trail().isEmpty() && checkSettings()) {
      checkStatus();
      checkSelectors();
    }
    String recorder = input.recorder().isEmpty() ? "" : checkRecorder();
    Text inWords =
        faults.values().stream()
            .reduce((one, other) -> Text.of("aws-state.audit.and", one, other))
            .orElse(Text.EMPTY);
    return new Output(
        List.copyOf(faults.keySet()),
        inWords,
        stops.stream().filter(Instant.EPOCH::isBefore).toList(),
        recorder,
        bucket,
        validates,
        deliveryError,
        selectors.withManagementEvents(input.trail()));
  }

  /** False if the trail does not exist. */
  private boolean checkSettings() {
    JsonNode trail;
    try {
      trail = aws.call(SETTINGS, input.region(), Map.of("name", input.trail())).path("trail");
    } catch (RuntimeException e) {
      if (aws.lastingRefusal(e) == RunbookError.TARGET_NOT_FOUND) {
        faults.put("trail-deleted", Text.of("aws-state.audit.trail-deleted"));
        return false;
      }
      faults.put("trail-unreadable", Text.of("aws-state.audit.trail-unreadable"));
      return true;
    }
    bucket = text(trail, "s3BucketName");
    validates = isTrue(trail, "logFileValidationEnabled");
    boolean everywhere =
        isTrue(trail, "isMultiRegionTrail") && isTrue(trail, "includeGlobalServiceEvents");
    if (!input.bucket().isEmpty() && !input.bucket().equals(bucket)) {
      faults.put("wrong-bucket", Text.of("aws-state.audit.wrong-bucket"));
    }
    if (input.baseline() && !validates) {
      faults.put("no-validation", Text.of("aws-state.audit.no-validation"));
    }
    if (input.baseline() && !everywhere) {
      faults.put("one-region", Text.of("aws-state.audit.one-region"));
    }
    return true;
  }

  private void checkStatus() {
    JsonNode status = aws.call(STATUS, input.region(), Map.of("name", input.trail()));
    if (!isTrue(status, "isLogging")) {
      faults.put("trail-stopped", Text.of("aws-state.audit.trail-stopped"));
      stops.add(time(status, "stopLoggingTime"));
    }
    deliveryError = ShortText.of(text(status, "latestDeliveryError"), 300);
    if (!deliveryError.isEmpty()) {
      faults.put("delivery-fails", Text.of("aws-state.audit.delivery-fails", deliveryError));
    }
  }

  private void checkSelectors() {
    selectors =
        new TrailSelectors(aws.call(SELECTORS, input.region(), Map.of("trailName", input.trail())));
    if (input.baseline() && !selectors.recordWrites()) {
      faults.put("no-management-events", Text.of("aws-state.audit.no-management-events"));
    }
  }

  /** Returns the recorder's name. */
  private String checkRecorder() {
    List<JsonNode> named =
        items(aws.call(RECORDERS, input.region(), Map.of()), "configurationRecordersStatus")
            .filter(one -> List.of(text(one, "name"), "*").contains(input.recorder()))
            .toList();
    if (named.isEmpty()) {
      faults.put("recorder-deleted", Text.of("aws-state.audit.recorder-deleted"));
    }
    for (JsonNode one : named) {
      if (!isTrue(one, "recording")) {
        faults.put("recorder-stopped", Text.of("aws-state.audit.recorder-stopped"));
        stops.add(time(one, "lastStopTime"));
      }
    }
    if (aws.call(CHANNELS, input.region(), Map.of()).path("deliveryChannels").isEmpty()) {
      faults.put("channel-deleted", Text.of("aws-state.audit.channel-deleted"));
    }
    return named.isEmpty() ? input.recorder() : text(named.getFirst(), "name");
  }
}
