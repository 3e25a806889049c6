package dev.tasuki.activities.aws.limit;

import com.google.common.collect.Lists;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.Wildcards;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a change that names a resource with a protected tag. */
final class ProtectedTags {
  /** The most values that a filter of EC2 takes. */
  private static final int FILTER_VALUES = 200;

  /** What AWS appends to a name in an ARN. */
  private static final Pattern APPENDED =
      Pattern.compile("(:\\*|/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$");

  private final Account account;
  private final AwsCall change;
  private final NamedTargets named;
  private final LimitLookups lookups;

  ProtectedTags(Account account, AwsCall change, NamedTargets named, LimitLookups lookups) {
    this.account = account;
    this.change = change;
    this.named = named;
    this.lookups = lookups;
  }

  /** {@code names} are those of the request, and those of its step. */
  void check(List<String> names) {
    if (account.limits().protectedTags().isEmpty()) {
      return;
    }
    if (change.toString().matches("dynamodb (BatchWriteItem|.*Execute.*)")) {
      throw new RunbookException(RunbookError.TARGET_UNTOUCHABLE, Text.of("limit.tables", change));
    }
    if (names.isEmpty()) {
      return;
    }
    List<String> ids =
        names.stream()
            .map(name -> name.contains(":ec2:") ? last(name) : name)
            .filter(NamedTargets.EC2_ID.asMatchPredicate())
            .distinct()
            .toList();
    Lists.partition(ids, FILTER_VALUES).forEach(some -> described("ec2", "resource-id", some));
    switch (change.service()) {
      case "ec2" -> requireIds();
      case "autoscaling" -> groups();
      case "iam" -> principals(names);
      case "s3" ->
          named
              .buckets()
              .forEach(bucket ->
                  refuseIfTagged(
                      bucket,
                      lookups
                          .read(AwsCall.of("s3", "GetBucketTagging", Map.of("bucket", bucket)))
                          .items("tagSet")));
      default -> anyResource(names);
    }
  }

  private void requireIds() {
    boolean byName =
        Stream.of("groupname", "keyname", "launchtemplatename", "publicip")
            .anyMatch(field -> !named.in(field).isEmpty());
    if (byName && !change.operation().matches("(Create|Import|Run)(?!LaunchTemplateVersion).*")) {
      throw new RunbookException(RunbookError.TARGET_UNTOUCHABLE, Text.of("limit.by-name", change));
    }
  }

  private void described(String service, String filter, List<String> values) {
    lookups
        .read(
            AwsCall.of(
                service,
                "DescribeTags",
                Map.of("filters", List.of(Map.of("name", filter, "values", values)))))
        .items("tags")
        .forEach(tag -> refuseIfTagged(tag.text("resourceId"), List.of(tag)));
  }

  /** A group also protects its instances. */
  private void groups() {
    Set<String> groups = new TreeSet<>(named.in("autoscalinggroupname"));
    groups.addAll(named.in("resourceid"));
    if (groups.isEmpty() && !named.in("instanceid").isEmpty()) {
      groups.addAll(
          lookups
              .read(
                  AwsCall.of(
                      "autoscaling",
                      "DescribeAutoScalingInstances",
                      Map.of("instanceIds", named.in("instanceid"))))
              .texts("autoScalingInstances.autoScalingGroupName"));
    }
    groups.forEach(group ->
        described(
            "autoscaling",
            "auto-scaling-group",
            List.of(group.replaceFirst("^arn:.*:autoScalingGroupName/", ""))));
  }

  private void principals(List<String> names) {
    named
        .in("rolename")
        .forEach(role ->
            refuseIfTagged(
                role,
                lookups
                    .read(AwsCall.of("iam", "ListRoleTags", Map.of("roleName", role)))
                    .items("tags")));
    named
        .in("username")
        .forEach(user ->
            refuseIfTagged(
                user,
                lookups
                    .read(AwsCall.of("iam", "ListUserTags", Map.of("userName", user)))
                    .items("tags")));
    if (named.in("rolename").isEmpty() && named.in("username").isEmpty()) {
      anyResource(names);
    }
  }

  /** Lists what is protected, since a name alone seldom gives the whole ARN. */
  private void anyResource(List<String> names) {
    String prefix = AwsServices.of(change.service()).metadata().iamPrefix();
    String region = GlobalServices.home(change, account.partition()).orElse("");
    for (String key : account.limits().protectedTags().keySet()) {
      AwsCall tagged =
          AwsCall.of(
              GlobalServices.TAGGING,
              "GetResources",
              Map.of("tagFilters", List.of(Map.of("key", key))));
      for (AwsAnswer resource :
          lookups.read(tagged.inRegion(region)).items("resourceTagMappingList")) {
        String arn = resource.text("resourceARN");
        if (names.stream().anyMatch(name -> means(name, prefix, arn))) {
          refuseIfTagged(arn, resource.items("tags"));
        }
      }
    }
  }

  /** Whether a name in a request to the service with this prefix may mean the resource. */
  static boolean means(String written, String prefix, String resource) {
    String name = written.toLowerCase(Locale.ROOT);
    String whole = resource.toLowerCase(Locale.ROOT);
    String plain =
        whole.contains(":secret:")
            ? whole.replaceFirst("-\\w{6}$", "")
            : APPENDED.matcher(whole).replaceFirst("");
    if (name.startsWith("arn:")) {
      return name.equals(plain)
          || (name + "/").startsWith(whole + "/")
          || name.startsWith(plain + ":");
    }
    String bare =
        switch (prefix) {
          case "sqs", "route53" -> last(name);
          case "lambda" -> name.replaceFirst(".*:function:", "").replaceFirst(":.*", "");
          default -> name.replaceFirst("^/", "");
        };
    return whole.contains(":" + prefix + ":")
        && Stream.of(whole, plain)
            .anyMatch(arn -> arn.endsWith(":" + bare) || arn.endsWith("/" + bare));
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private void refuseIfTagged(String resource, List<AwsAnswer> tags) {
    account
        .limits()
        .protectedTags()
        .forEach((key, value) -> {
          if (tags.stream()
              .anyMatch(tag ->
                  key.equalsIgnoreCase(tag.text("key"))
                      && Wildcards.fits(value, tag.text("value")))) {
            throw new RunbookException(
                RunbookError.TARGET_UNTOUCHABLE,
                Text.of("limit.tagged", change, resource, key, account.name()));
          }
        });
  }
}
