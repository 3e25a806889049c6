package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.aws.operation.AwsOperation.IamAction;
import dev.tasuki.catalogue.aws.operation.AwsOperation.ResourceType;
import dev.tasuki.configuration.targets.Account;
import java.util.List;
import java.util.Map;

/**
 * Narrows the two kinds of rights that are too strong for {@code *}, where a runbook takes its
 * resource as a parameter: those on the objects of buckets, and changes of roles and users.
 */
record NamedScope(Account account) {
  /** The resources in place of {@code *}. */
  List<String> of(IamAction action) {
    List<String> types = action.resources().stream().map(ResourceType::name).toList();
    if (action.action().startsWith("s3:") && types.contains("object")) {
      return orAny(account.limits().buckets()).stream().map(this::objects).toList();
    }
    if (action.action().startsWith("iam:")
        && !action.access().orElse("").matches("List|Read")
        && !types.isEmpty()
        && List.of("role", "user").containsAll(types)) {
      return types.stream()
          .flatMap(type ->
              orAny(account.limits().principals()).stream()
                  .flatMap(name -> withPath(name).stream())
                  .map(name -> principal(type + "/" + name)))
          .toList();
    }
    return ResourceArns.ANY;
  }

  /** The ARN of a bucket names no account, so only a condition keeps those of others out. */
  Map<String, Object> condition(String action, List<String> arns) {
    return action.startsWith("s3:GetObject") && arns.equals(List.of(objects("*")))
        ? Map.of("StringEquals", Map.of("aws:ResourceAccount", List.of(account.id())))
        : Map.of();
  }

  String principal(String resource) {
    return "arn:%s:iam::%s:%s".formatted(account.partition(), account.id(), resource);
  }

  private String objects(String bucket) {
    return "arn:%s:s3:::%s/*".formatted(account.partition(), bucket);
  }

  private static List<String> withPath(String name) {
    return name.startsWith("*") ? List.of(name) : List.of(name, "*/" + name);
  }

  private static List<String> orAny(List<String> names) {
    return names.isEmpty() ? ResourceArns.ANY : names;
  }
}
