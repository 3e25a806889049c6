package dev.tasuki.catalogue.aws.operation;

import java.util.List;
import java.util.Optional;

/**
 * What AWS says of one operation. Fields are named as in runbooks; a path has dots.
 *
 * @param name such as {@code DescribeDBClusters}
 * @param sdkMethod of the client, such as {@code describeDBClusters}
 * @param sdkRequest simple name of the class, such as {@code DescribeDbClustersRequest}
 * @param command of the AWS CLI, such as {@code describe-db-clusters}
 * @param input and {@code output}: names of structures, which may have no members
 * @param token the parameter that takes an idempotency token; a runbook cannot give it
 * @param streams it sends or answers a stream, so {@code aws.call} refuses it
 * @param errors its error codes; EC2 lists none
 * @param access its level in the service authorization reference: List, Read, Write, Permissions
 *     management or Tagging; empty where that does not know it
 * @param iam the actions that a policy has to allow
 */
public record AwsOperation(
    String name,
    String sdkMethod,
    String sdkRequest,
    String command,
    String input,
    String output,
    Optional<String> token,
    boolean streams,
    Optional<Paging> paging,
    List<Waiter> waiters,
    List<String> errors,
    Optional<String> access,
    List<IamAction> iam) {

  /**
   * How the next page is asked for.
   *
   * @param inputTokens parameters, each set to what the output token at the same position holds
   * @param outputTokens paths in the answer
   * @param limit the parameter for the size of a page
   * @param more path of a boolean in the answer that says whether pages follow
   * @param results paths of what is joined over the pages
   */
  public record Paging(
      List<String> inputTokens,
      List<String> outputTokens,
      Optional<String> limit,
      Optional<String> more,
      List<String> results) {}

  /**
   * A waiter that repeats this operation.
   *
   * @param name such as {@code DBInstanceAvailable}; the SDK's method is {@code waitUntil} and this
   */
  public record Waiter(String name, int delaySeconds, int attempts, List<Acceptor> acceptors) {}

  /**
   * One condition of a waiter, as botocore writes it.
   *
   * @param state success, failure or retry
   * @param matcher path, pathAll, pathAny, status or error
   * @param argument JMESPath, with the names of the API
   */
  public record Acceptor(
      String state, String matcher, Optional<String> argument, Object expected) {}

  /**
   * One action of IAM policies.
   *
   * @param action such as {@code eks:UpdateAddon}
   * @param access its level; empty where the reference lacks the action, whose name is then guessed
   * @param resources empty where only {@code *} can be allowed
   * @param dependent other actions that some calls need, such as {@code iam:PassRole}
   */
  public record IamAction(
      String action,
      Optional<String> access,
      List<ResourceType> resources,
      List<String> dependent) {}

  /**
   * A resource type to which an IAM action can be restricted.
   *
   * @param arn such as {@code arn:${Partition}:eks:${Region}:${Account}:cluster/${ClusterName}}
   */
  public record ResourceType(String name, String arn, boolean required) {}
}
