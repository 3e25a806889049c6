package dev.tasuki.activities.aws.limit;

import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.runbook.iam.RequestText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the parameters of a change name. In doubt a text is taken for a resource. */
final class NamedTargets {
  static final Pattern EC2_ID =
      Pattern.compile("[a-z]{1,20}(?:-[a-z]{1,20}){0,3}-(?:[0-9a-f]{8}|[0-9a-f]{17})");

  private static final Pattern NAMING =
      Pattern.compile(
          ".*(id|identifier|arn|name|url|bucket|resource|cluster|service|principal|group|instance)(list|s?to[a-z]+)?|publicip");

  /** Lists that say how something is set up, not what is changed. */
  private static final Pattern SETTING =
      Pattern.compile(
          ".*(securitygroup|subnet|parameter|permission|dimension|attribute|environment|config).*|groups|rules|scalingprocesses");

  private final AwsCall call;
  private final List<RequestText> names;

  NamedTargets(AwsCall call) {
    this.call = call;
    AwsService service = AwsServices.of(call.service());
    AwsOperation operation = service.operation(call.operation());
    Map<String, Object> params = new TreeMap<>(call.params());
    operation.token().ifPresent(params::remove);
    Set<String> required = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (AwsShape.Member member : service.shape(operation.input()).members()) {
      if (member.secret() || !service.shape(member.shape()).words().isEmpty()) {
        params.remove(member.name());
      } else if (member.required()) {
        required.add(member.name());
      }
    }
    names =
        RequestText.in(params).stream()
            .filter(text -> !text.isTag() || text.field().equals("resourceid"))
            .filter(text ->
                identifies(text)
                    || NAMING.matcher(text.field()).matches()
                    || (call.service().equals("s3") && text.field().matches("(destination)?key"))
                    || (required.contains(text.toString()) && text.value().matches("[^\\s{]+")))
            .toList();
  }

  /**
   * The ids and ARNs among the inputs of a typed action. Those of a role that it passes are none.
   */
  static List<String> ofStep(Map<String, Object> inputs) {
    return RequestText.in(inputs).stream()
        .filter(text -> !text.isTag() && identifies(text) && !text.field().endsWith("role"))
        .map(RequestText::value)
        .distinct()
        .toList();
  }

  /** Whether its value alone shows that it is a resource. */
  private static boolean identifies(RequestText text) {
    return text.isArn() || EC2_ID.matcher(text.value()).matches();
  }

  List<RequestText> names() {
    return names;
  }

  /** The values of the fields with this name in lower case and singular. */
  List<String> in(String field) {
    return names.stream()
        .filter(text -> text.field().equals(field))
        .map(RequestText::value)
        .distinct()
        .toList();
  }

  /** Those that a request to S3 writes to. */
  List<String> buckets() {
    return Stream.concat(in("bucket").stream(), in("destinationbucket").stream()).toList();
  }

  /** One text for each target: each item of its lists of resources, or else the request itself. */
  List<String> counted() {
    Map<String, String> items =
        names.stream()
            .filter(
                text -> text.item().isEmpty() || !SETTING.matcher(text.path().getFirst()).matches())
            .collect(
                Collectors.groupingBy(
                    RequestText::item,
                    TreeMap::new,
                    Collectors.mapping(RequestText::value, Collectors.joining(" "))));
    String whole = Objects.requireNonNullElse(items.remove(""), "");
    if (items.isEmpty()) {
      return List.of(whole.isEmpty() ? call.toString() : target("", whole));
    }
    return items.values().stream().map(item -> target(whole, item)).distinct().toList();
  }

  /** An instance is the same target whichever service changes it. */
  private String target(String whole, String item) {
    boolean instance = item.startsWith("i-") && EC2_ID.matcher(item).matches();
    return instance ? item : String.join(" ", call.service(), whole, item);
  }
}
