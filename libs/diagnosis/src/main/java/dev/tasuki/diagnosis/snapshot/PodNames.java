package dev.tasuki.diagnosis.snapshot;

/**
 * The names that Kubernetes gives to the pods of one owner. Series and events outlive their pods,
 * so the name is often all that tells the pods of {@code api} from those of {@code api-gateway}.
 *
 * @param stem the owner's name, shortened as the API server shortens it
 * @param suffix a regular expression without capturing groups, valid in Java and PromQL
 */
public record PodNames(String stem, String suffix) {
  /** The API server cuts a name to this length before it adds five random characters. */
  private static final int LONGEST_BASE = 58;

  private static final String RANDOM = "[b-df-hj-np-tv-xz24-9]{5}";

  /** A template's hash is a 32-bit number whose ten digits are written with these characters. */
  private static final String HASH_DIGIT = "[4-9bcdf]";

  private static final int SHORTEST_HASH = 5;
  private static final int LONGEST_NUMBER = 10;

  /** Takes kind and name. An unknown kind is taken to own ReplicaSets, as an Argo Rollout does. */
  public static PodNames of(String owner) {
    int slash = owner.indexOf('/');
    String name = owner.substring(slash + 1);
    return switch (owner.substring(0, slash)) {
      case "Pod" -> new PodNames(name, "");
      case "StatefulSet" -> new PodNames(name, "-[0-9]+");
      case "DaemonSet", "ReplicaSet", "Job" -> generated(name);
      case "CronJob" -> numbered(name);
      default -> withNumber(name, HASH_DIGIT, SHORTEST_HASH);
    };
  }

  /** The pods of a CronJob have the scheduled time, and those of an indexed Job their index. */
  static PodNames numbered(String name) {
    return withNumber(name, "[0-9]", 1);
  }

  private static PodNames generated(String name) {
    return name.length() < LONGEST_BASE
        ? new PodNames(name, "-" + RANDOM)
        : new PodNames(name.substring(0, LONGEST_BASE), RANDOM);
  }

  private static PodNames withNumber(String name, String digit, int shortest) {
    int room = LONGEST_BASE - name.length() - 1;
    if (room <= 0) {
      return generated(name);
    }
    String whole = digit + "{" + shortest + "," + LONGEST_NUMBER + "}-";
    String number = room > LONGEST_NUMBER ? whole : "(?:" + whole + "|" + digit + "{" + room + "})";
    return new PodNames(name, "-" + number + "[a-z0-9]{5}");
  }

  public boolean include(String pod) {
    return pod.startsWith(stem) && pod.substring(stem.length()).matches(suffix);
  }
}
