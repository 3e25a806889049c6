package dev.tasuki.catalogue.aws.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** An AWS service: its API model and the reviewed classification of its operations. Thread-safe. */
public final class AwsService {
  private final String name;
  private final ModelFile model;
  private final ReviewedTable table;
  private final Metadata metadata;
  private final Map<String, AwsOperation> operations = new ConcurrentHashMap<>();
  private final Map<String, AwsShape> shapes = new ConcurrentHashMap<>();

  /**
   * How the service is reached.
   *
   * @param uid by which AWS's documentation knows it, such as {@code ec2-2016-11-15}
   * @param sdkPackage such as {@code software.amazon.awssdk.services.ec2}
   * @param sdkClient simple name of the interface, such as {@code Ec2Client}
   * @param command of the AWS CLI, such as {@code s3api}
   */
  public record Metadata(
      String title,
      String uid,
      String sdkPackage,
      String sdkClient,
      String command,
      String iamPrefix) {}

  AwsService(String name) {
    this.name = name;
    model = new ModelFile(name);
    table = ReviewedTable.of(name);
    metadata = model.metadata();
  }

  /** As in runbooks, such as {@code sso-admin}. */
  public String name() {
    return name;
  }

  public Metadata metadata() {
    return metadata;
  }

  /** All that the SDK has, sorted; also those that are refused. */
  public List<String> operationNames() {
    return model.operationNames();
  }

  public Optional<AwsOperation> findOperation(String operation) {
    return model.hasOperation(operation) ? Optional.of(operation(operation)) : Optional.empty();
  }

  /** One of {@link #operationNames}. */
  public AwsOperation operation(String operation) {
    return operations.computeIfAbsent(operation, model::operation);
  }

  /** A shape that an operation or a member names. */
  public AwsShape shape(String shape) {
    return shapes.computeIfAbsent(shape, _ -> table.withSecrets(shape, model.shape(shape)));
  }

  /** The operations that the reviewed table names, sorted. */
  public List<String> reviewedNames() {
    return table.rows().keySet().stream().filter(model::hasOperation).toList();
  }

  Optional<AwsOperation.IamAction> iamAction(String action) {
    return model.action(action);
  }

  /** What is judged of one of {@link #operationNames}. */
  public ReviewedRow row(String operation) {
    return table.row(operation(operation));
  }
}
