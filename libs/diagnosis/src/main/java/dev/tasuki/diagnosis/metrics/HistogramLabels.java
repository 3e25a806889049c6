package dev.tasuki.diagnosis.metrics;

import dev.tasuki.values.message.ShortText;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the labels of a workload's own histogram mean, by the conventions for their names. */
public final class HistogramLabels {
  /** Tasuki adds it from the names of the pods. */
  public static final String REPLICA_SET = "tasuki_replica_set";

  private static final Pattern TARGET =
      Pattern.compile(
          "(exported_)?(job|instance|namespace|pod|container|node|host|hostname|pid|replica|app|chart)"
              + "|(tasuki|prometheus|kubernetes|k8s|pod|helm|otel|controller_revision)(_.*)?|.*_io_(?!version).*");
  private static final Pattern ROUTE =
      Pattern.compile(
          "(.*_)?(route|path|uri|url|handler|endpoint|view|action|controller|operation|op|rpc|procedure|command|cmd|query|task|target)(_name|_template)?|g?rpc_method");
  private static final Pattern VERB =
      Pattern.compile("(.*_)?(method|verb|service|server|resource|table)");
  private static final Pattern OUTCOME =
      Pattern.compile(
          "(.*_)?(status|code|outcome|result|success|error|exception|cached?|hit)(_.*)?");
  private static final Pattern RELEASE =
      Pattern.compile(
          "(?!.*(api|http|protocol|tls|client|schema|sdk))(.*_)?(version|release|revision|build|commit|sha|image)(_id|_tag)?");

  private HistogramLabels() {}

  /** It says where the series was scraped, and nothing about the requests. */
  public static boolean isOfTheTarget(String label) {
    return TARGET.matcher(label).matches();
  }

  public static boolean namesARoute(String label) {
    return ROUTE.matcher(label).matches();
  }

  /** Requests that differ in it do different work, so their times cannot be compared. */
  public static boolean namesTheWork(String label) {
    return namesARoute(label) || VERB.matcher(label).matches();
  }

  /** A refusal or a cache hit is always faster than the other answers. */
  public static boolean namesAnOutcome(String label) {
    return OUTCOME.matcher(label).matches();
  }

  public static boolean namesARelease(String label) {
    return label.equals(REPLICA_SET) || RELEASE.matcher(label).matches();
  }

  /** As in a query, so that users can look the series up. */
  public static String shown(Map<String, String> labels) {
    return ShortText.of(
        new TreeMap<>(labels)
            .entrySet().stream()
                .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                .collect(Collectors.joining(", ")),
        240);
  }
}
