package dev.tasuki.runbook.trigger;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from the labels of an alert the URL or address that a probe has tried. */
final class ProbeTarget {
  private static final int LONGEST = 500;
  private static final List<String> LABELS = List.of("url", "httpurl", "instance", "target");

  private static final Pattern PROBER =
      Pattern.compile("blackbox|probe|synthetic|uptime|httpcheck|tcpcheck");

  /** The kubelet's probes of containers are reported with the address of the node. */
  private static final Pattern OF_CONTAINERS = Pattern.compile("(liveness|readiness|startup)probe");

  /** Leaves out the user, the password and the query, since the result enters a run. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?<scheme>[A-Za-z][A-Za-z0-9+]*://|)(?:[^/?#]*@)?"
              + "(?<host>[A-Za-z0-9][-A-Za-z0-9.]*|\\[[0-9A-Fa-f:]+])(?<port>:[0-9]{1,5}|)"
              + "(?<path>/[-A-Za-z0-9/._~%]*|(?=[?#]|$))");

  /** An alert with this port is about the blackbox exporter itself. */
  private static final String EXPORTER_PORT = ":9115";

  private ProbeTarget() {}

  /** Empty if the alert is not from a probe. */
  static String of(ObjectLabels labels, boolean scraped) {
    String names =
        AlertFailure.plain(
            labels.first("alertname") + labels.first("job") + labels.first("service"));
    if (labels.reportedByNode() || OF_CONTAINERS.matcher(names).find()) {
      return "";
    }
    boolean ofProber = PROBER.matcher(names).find();
    // A pod's own metrics have its address as their instance, and may have a URL that it calls.
    boolean ofPod = !labels.own("pod").isEmpty() || !labels.first("podname").isEmpty();
    // In Prometheus, the "url" of any other alert may be that of a dashboard.
    List<String> candidates = ofProber || !scraped ? LABELS : List.of("instance");
    String url = ofProber || !ofPod ? first(labels, candidates, true) : "";
    return url.isEmpty() && ofProber && !ofPod ? first(labels, candidates, false) : url;
  }

  private static String first(ObjectLabels labels, List<String> candidates, boolean withScheme) {
    for (String label : candidates) {
      Matcher parts = ADDRESS.matcher(labels.first(label));
      if (parts.lookingAt()
          && parts.group("scheme").isEmpty() != withScheme
          && !parts.group("port").equals(EXPORTER_PORT)) {
        String url =
            parts.group("scheme") + parts.group("host") + parts.group("port") + parts.group("path");
        return url.substring(0, Math.min(url.length(), LONGEST));
      }
    }
    return "";
  }
}
