package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.aws.operation.AwsOperation.IamAction;
import dev.tasuki.catalogue.aws.operation.AwsOperation.ResourceType;
import dev.tasuki.configuration.targets.Wildcards;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills ARN formats from request parameters. Uncertain parts stay wildcards, since too narrow a
 * policy would fail an approved change.
 *
 * @param region may be {@code *}
 */
public record ResourceArns(String partition, String region, String account) {
  static final List<String> ANY = List.of("*");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");
  private static final Pattern PLAIN = Pattern.compile("[\\w.@+=,*/#-]+");
  private static final Pattern ARN = Pattern.compile("arn:(?:[\\w*-]*:){4}[\\w.@+=,*/#:-]+");
  private static final int MOST_TYPES = 10;
  private static final int MOST_ARNS = 200;

  /** These also touch resources of the same type that no parameter names. */
  private static final Pattern WIDE =
      Pattern.compile(
          "apigateway:.*|organizations:.*|.*:(Copy|Restore|Import|Switchover|Promote|Replace|Batch).*|.*(Replica(?!tion)|Global).*");

  /** Service and placeholder → the fields that give it, where they are named otherwise. */
  private static final Map<String, String> FIELDS =
      Map.ofEntries(
          Map.entry("autoscaling GroupFriendlyName", "autoscalinggroupname"),
          Map.entry("cloudtrail TrailName", "trailname|name"),
          Map.entry("ec2 SecurityGroupId", "securitygroupid|groupid"),
          Map.entry("ec2 NaclId", "networkaclid"),
          Map.entry("eks ClusterName", "clustername|cluster|name"),
          Map.entry("events RuleName", "rule|name"),
          Map.entry("iam GroupNameWithPath", "groupname"),
          Map.entry("iam RoleNameWithPath", "rolename"),
          Map.entry("iam UserNameWithPath", "username|user"),
          Map.entry("rds DbClusterInstanceName", "dbclusteridentifier"),
          Map.entry("rds DbInstanceName", "dbinstanceidentifier"),
          Map.entry("route53 hostedzone", "hostedzoneid|zoneid"),
          Map.entry("s3 BucketName", "bucket|destinationbucket|copysource"),
          Map.entry("sqs QueueName", "queuename|queueurl"));

  /** The resources on which an action is needed for these parameters. */
  public List<String> of(IamAction action, List<RequestText> params) {
    List<RequestText> texts = params.stream().filter(text -> !text.isTag()).toList();
    if (action.action().matches("ec2:(Create|Delete)Tags")) {
      List<String> ids = values("resource", texts);
      return ids.isEmpty() || !ids.stream().allMatch(PLAIN.asMatchPredicate())
          ? ANY
          : ids.stream()
              .map(id -> "arn:%s:ec2:%s:*:*/%s".formatted(partition, region, id))
              .toList();
    }
    boolean lists =
        action.access().equals(Optional.of("List"))
            && !action.action().matches("(s3|iam|eks|route53):.*");
    if (lists || WIDE.matcher(action.action()).matches()) {
      return ANY;
    }
    SortedSet<String> named = new TreeSet<>();
    SortedSet<String> others = new TreeSet<>();
    for (ResourceType type : action.resources()) {
      List<String> arns = named(type, texts);
      named.addAll(arns);
      if (arns.isEmpty()) {
        others.add(open(type.arn()));
      }
    }
    if (named.isEmpty() || others.size() > MOST_TYPES) {
      return ANY;
    }
    named.addAll(others);
    return List.copyOf(named);
  }

  private List<String> named(ResourceType type, List<RequestText> texts) {
    String service = type.arn().split(":", -1)[2];
    String kind = type.name().toLowerCase(Locale.ROOT).replaceAll("[ -]|/.*", "");
    // Images, subnets and documents may belong to another account.
    String owner = service.equals("ec2") || service.equals("ssm") ? "*" : account;
    String format =
        type.arn()
            .replace("${Region}", region)
            .replace("${Account}", owner)
            .replace("${Partition}", partition);
    List<String> given = values(kind + "arn|resourcearn|arn", texts);
    List<String> arns = List.of(format);
    for (String placeholder :
        PLACEHOLDER.matcher(format).results().map(found -> found.group(1)).toList()) {
      List<String> values = values(fields(service, kind, placeholder), texts);
      given =
          Stream.concat(given.stream(), values.stream().filter(value -> value.startsWith("arn:")))
              .toList();
      List<String> names =
          values.stream().flatMap(value -> spelled(service, placeholder, value)).toList();
      if (!names.isEmpty()
          && !values.contains("*")
          && names.stream().allMatch(PLAIN.asMatchPredicate())
          && arns.size() * names.size() <= MOST_ARNS) {
        arns =
            arns.stream()
                .flatMap(
                    arn -> names.stream().map(name -> arn.replace("${" + placeholder + "}", name)))
                .toList();
      } else if (!values.stream().allMatch(value -> value.startsWith("arn:")) && !given.isEmpty()) {
        return List.of();
      }
    }
    if (!given.stream().allMatch(ARN.asMatchPredicate())) {
      return List.of();
    }
    return Stream.concat(
            arns.stream().filter(arn -> !arn.equals(format)).map(this::open),
            given.stream().filter(arn -> Wildcards.fits(open(type.arn()), arn)))
        .flatMap(arn -> withSuffixes(service, arn))
        .toList();
  }

  private static String fields(String service, String kind, String placeholder) {
    String field = placeholder.toLowerCase(Locale.ROOT);
    if (field.equals("id") || field.equals("resourceid")) {
      return FIELDS.getOrDefault(service + " " + kind, kind + "id");
    }
    // A version or a bare name is seldom what the parameter of that name means.
    String usual =
        field.matches("(?!version).+(id|name)")
            ? field + "|" + field.replaceFirst("name$", "")
            : "";
    return FIELDS.getOrDefault(service + " " + placeholder, usual);
  }

  /**
   * The values of a top-level field and of fields named after it, such as {@code
   * newDBInstanceIdentifier}.
   */
  private static List<String> values(String fields, List<RequestText> texts) {
    List<String> names = List.of(fields.split("\\|", -1));
    if (texts.stream().noneMatch(text -> text.path().size() == 1 && names.contains(text.field()))) {
      return List.of();
    }
    return texts.stream()
        .filter(text ->
            text.field().endsWith(names.getFirst())
                || (names.contains(text.field())
                    && (text.path().size() == 1 || text.field().endsWith("id"))))
        .map(RequestText::value)
        .distinct()
        .toList();
  }

  /** The forms that a resource name takes in an ARN. */
  private static Stream<String> spelled(String service, String placeholder, String value) {
    if (value.startsWith("arn:")) {
      return Stream.of(value);
    }
    if (placeholder.endsWith("WithPath")) {
      return Stream.of(value, "*/" + value);
    }
    return Stream.of(
        switch (service) {
          case "rds", "elasticache", "memorydb" -> value.toLowerCase(Locale.ROOT);
          case "route53", "sqs" -> value.substring(value.lastIndexOf('/') + 1);
          case "s3" -> value.replaceFirst("^/?([^/]+)/.*", "$1");
          case "kms" -> value.startsWith("alias/") ? "*" : value;
          default -> value;
        });
  }

  private static Stream<String> withSuffixes(String service, String arn) {
    return switch (service) {
      case "lambda", "logs" -> Stream.of(arn, arn + ":*");
      case "secretsmanager" -> Stream.of(arn, arn + "-??????");
      default -> Stream.of(arn);
    };
  }

  private String open(String format) {
    String arn = format.replace("${Partition}", partition).replaceAll("\\$\\{[^}]*}", "*");
    // IAM takes no wildcard for the service.
    return arn.startsWith("arn:" + partition + ":*") ? "*" : arn;
  }
}
