package dev.tasuki.activities.aws.action.eks;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster.Output;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts an update of EKS, or finds it under way, and waits for its end.
 *
 * @param place the parameters by which EKS lists the updates of the resource
 * @param resource the cluster, node group or add-on as it is now
 * @param present its version
 * @param reached whether that is the one asked for
 * @param wanted the version that is asked for, as the parameters of an update name it
 */
record EksUpdate(
    AwsStep step,
    String name,
    Map<String, String> place,
    AwsAnswer resource,
    String present,
    boolean reached,
    String wanted) {
  private static final String STATUS = "update.status";

  Prepared<Output> by(AwsCall request, List<Text> warnings, Duration within) {
    return by(request, Map.of(), warnings, within);
  }

  /** As above, where the approval also rests on values that the request passes on. */
  Prepared<Output> by(
      AwsCall request, Map<String, String> passedOn, List<Text> warnings, Duration within) {
    String status = resource.text("status");
    // A resource can show the new version while its update runs, and after that has failed.
    boolean done = reached && !status.equals("UPDATE_FAILED");
    Optional<String> earlier =
        step.sent() || !status.equals("ACTIVE")
            ? newest()
                .filter(update ->
                    update.text(STATUS).equals("InProgress")
                        || (done && step.sent() && update.text(STATUS).equals("Successful")))
                .map(update -> update.text("update.id"))
            : Optional.empty();
    String before = step.before("version", present, reached);
    Map<String, String> facts = new TreeMap<>(passedOn);
    facts.put(UpdateCluster.CREATED, resource.text("createdAt"));
    facts.put(UpdateCluster.VERSION, before);
    if (earlier.isPresent()) {
      return Prepared.inSteps(
          facts,
          () -> List.of(AwsStep.already(name)),
          () -> step.outcome(await(earlier.get(), before, within)));
    }
    if (done && !step.sent()) {
      return Prepared.nothing(
          facts, List.of(AwsStep.already(name)), new Output(false, before, ""), false);
    }
    AwsCall start = step.plan(request.with("clientRequestToken", step.call().token()));
    Text effect = Text.of("eks.updates", name, present, wanted);
    return Prepared.change(
        facts,
        Stream.concat(Stream.of(effect), warnings.stream()).toList(),
        () -> await(step.change(start).text("update.id"), before, within));
  }

  private Optional<AwsAnswer> newest() {
    return step.readAll(AwsCall.of("eks", "ListUpdates", place)).texts("updateIds").stream()
        .flatMap(id -> describe(id).stream())
        .filter(update -> update.texts("update.params.value").contains(wanted))
        .max(Comparator.comparing(update -> Instant.parse(update.text("update.createdAt"))));
  }

  private Optional<AwsAnswer> describe(String id) {
    return step.find(
        AwsCall.of("eks", "DescribeUpdate", place).with("updateId", id),
        "ResourceNotFoundException");
  }

  private Output await(String id, String before, Duration within) {
    String what = name + " (" + id + ")";
    AwsAnswer end =
        step.await(
            what,
            within,
            () ->
                describe(id)
                    .filter(update ->
                        Set.of("Successful", "Failed", "Cancelled").contains(update.text(STATUS))));
    if (!end.text(STATUS).equals("Successful")) {
      Stream<String> errors =
          end.items("update.errors").stream()
              .map(error ->
                  error.text("errorCode")
                      + " "
                      + error.text("errorMessage")
                      + " "
                      + error.texts("resourceIds"));
      throw AwsStep.failed(
          what,
          Stream.concat(Stream.of(end.text(STATUS)), errors).collect(Collectors.joining(", ")));
    }
    return new Output(step.sent(), before, id);
  }
}
