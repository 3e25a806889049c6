package dev.tasuki.activities.aws.action.efs;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.aws.CopyAccessPoint;
import dev.tasuki.catalogue.aws.CopyAccessPoint.Input;
import dev.tasuki.catalogue.aws.CopyAccessPoint.Output;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** EFS refuses a token that it knows, so the copy of a lost attempt is looked up by its token. */
public final class CopyAccessPointHandler extends AwsHandler<Input, Output> {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String ID = "accessPointId";

  public CopyAccessPointHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    AwsAnswer original = read(step, input.accessPoint());
    Map<String, String> system = Map.of("fileSystemId", original.text("fileSystemId"));
    Optional<AwsAnswer> made =
        step
            .readAll(AwsCall.of("efs", "DescribeAccessPoints", system))
            .items("accessPoints")
            .stream()
            .filter(one -> step.call().made(one.text("clientToken")))
            .findFirst();
    // Without creationInfo, since EFS would make an empty folder for a mistyped path.
    Map<String, Object> request = new TreeMap<>(system);
    request.put("clientToken", step.call().token());
    request.put("rootDirectory", Map.of("path", input.path()));
    original.find("posixUser").ifPresent(user -> request.put("posixUser", user));
    AwsCall create = step.plan(AwsCall.of("efs", "CreateAccessPoint", request));
    String user =
        request.containsKey("posixUser")
            ? original.number("posixUser.uid") + ":" + original.number("posixUser.gid")
            : "";
    return Prepared.change(
        Map.of(CopyAccessPoint.USER, user),
        List.of(
            Text.of(
                user.isEmpty() ? "access-point.created" : "access-point.created-as",
                original.text("fileSystemId"),
                input.path(),
                user)),
        () -> {
          String id = made.orElseGet(() -> step.change(create)).text(ID);
          step.await(
              id,
              PATIENCE,
              () ->
                  Optional.of(read(step, id))
                      .filter(one -> one.text("lifeCycleState").equals("available")));
          return new Output(id);
        });
  }

  private static AwsAnswer read(AwsStep step, String id) {
    return step.one(AwsCall.of("efs", "DescribeAccessPoints", Map.of(ID, id)), "accessPoints", id);
  }
}
