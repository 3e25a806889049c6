package dev.tasuki.runs.binding;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One thing that a step names, and what that name stands for, such as a system and its address.
 *
 * @param kind such as {@link #CLUSTER}; the text {@code asked.bound.KIND} names each for users
 * @param name empty for all of its kind, if a step does not say which one it means
 * @param target of the step
 * @param host as the step names it, for a file on one of several hosts; otherwise empty
 * @param value is stored and compared as a text, so a change of its form voids approvals
 */
public record BoundPart(String kind, String name, String target, String host, String value) {
  public static final String CLUSTER = "cluster";
  public static final String ACCOUNT = "account";
  public static final String FILE = "file";

  /** The folder of a repository that a runbook carries. Its value is the commit. */
  public static final String FOLDER = "folder";

  /** The value of a part that nobody could read when it was to be bound. It matches no other. */
  public static final String UNREAD = "unread";

  private static final int NAMED_HOSTS = 5;

  /** A part whose value is still to be found. */
  public static BoundPart named(String kind, String name, String target) {
    return new BoundPart(kind, name, target, "", UNREAD);
  }

  public BoundPart withValue(String other) {
    return new BoundPart(kind, name, target, host, other);
  }

  public BoundPart onHost(String other) {
    return new BoundPart(kind, name, target, other, value);
  }

  /** Whether both have the same name, whatever it stands for. */
  public boolean namesTheSame(BoundPart other) {
    return name.equals(other.name) && host.equals(other.host) && hasKindAndTargetOf(other);
  }

  /** Whether either names the other, alone or as one of all of its kind. */
  boolean overlaps(BoundPart other) {
    return namesTheSame(other)
        || ((name.isEmpty() || other.name.isEmpty()) && hasKindAndTargetOf(other));
  }

  private boolean hasKindAndTargetOf(BoundPart other) {
    return kind.equals(other.kind) && target.equals(other.target);
  }

  public boolean namesFile() {
    return kind.equals(FILE);
  }

  public boolean namesFolder() {
    return kind.equals(FOLDER);
  }

  public boolean unread() {
    return value.equals(UNREAD);
  }

  /** For display: one part for all hosts that agree, in which the first few are named. */
  public static List<BoundPart> folded(List<BoundPart> parts) {
    Map<BoundPart, List<String>> hosts = new LinkedHashMap<>();
    parts.forEach(it -> hosts.computeIfAbsent(it.onHost(""), _ -> new ArrayList<>()).add(it.host));
    return hosts.entrySet().stream().map(it -> it.getKey().onHost(firstOf(it.getValue()))).toList();
  }

  private static String firstOf(List<String> hosts) {
    String first = String.join(", ", hosts.subList(0, Math.min(NAMED_HOSTS, hosts.size())));
    return hosts.size() > NAMED_HOSTS ? first + " (+" + (hosts.size() - NAMED_HOSTS) + ")" : first;
  }

  /** Its kind and name, such as "the system api". */
  public Text inWords() {
    if (!namesFile()) {
      return Text.of("asked.bound." + kind, name.isEmpty() ? "*" : VisibleText.of(name));
    }
    int colon = name.indexOf(':');
    return Text.of(
        "bound.file",
        VisibleText.of(name.substring(colon + 1)),
        VisibleText.of(host.isEmpty() ? name.substring(0, colon) : host));
  }

  /** A file's digest is shortened. */
  public Text valueInWords() {
    if (unread() || (namesFile() && value.equals("missing"))) {
      return unread() ? Text.of("bound.value.unread") : Text.of("bound.value.missing");
    }
    return Text.literal(
        VisibleText.of(namesFile() ? value.replaceFirst("(sha256:\\w{12})\\w+", "$1") : value));
  }
}
