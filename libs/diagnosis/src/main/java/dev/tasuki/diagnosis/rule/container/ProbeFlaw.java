package dev.tasuki.diagnosis.rule.container;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Why a probe fails. */
public enum ProbeFlaw {
  PORT,
  PROTOCOL,
  PATH,
  TIMING,
  /** The probe works: the program answers that it is not healthy. */
  NONE,
  UNKNOWN;

  private static final Pattern OTHER_PROTOCOL =
      Pattern.compile(
          "malformed HTTP|HTTP response to HTTPS client|does not look like a TLS handshake|HTTP request to an HTTPS server|does not implement the grpc health protocol|server preface|frame too large");
  private static final Pattern STATUS = Pattern.compile("statuscode: ([0-9]{3})");
  private static final Pattern TOO_SLOW =
      Pattern.compile("(?i)timeout|timed out|deadline exceeded");

  /** A liveness probe that allows less than this for a start is short for most runtimes. */
  private static final long SHORT_START_SECONDS = 30;

  /** As the field {@code reason} of a cause has it. */
  public String word() {
    return switch (this) {
      case NONE -> "unhealthy";
      case UNKNOWN -> "";
      case PORT, PROTOCOL, PATH, TIMING -> name().toLowerCase(Locale.ROOT);
    };
  }

  /** Such a probe would fail even if all that the program needs were well. */
  public static boolean isOfTheProbe(String reason) {
    return Stream.of(PORT, PROTOCOL, PATH).anyMatch(flaw -> flaw.word().equals(reason));
  }

  /**
   * By the probe's settings and what the kubelet says.
   *
   * @param kind {@code liveness}, {@code readiness} or {@code startup}
   */
  static ProbeFlaw of(Container container, String kind, List<String> said) {
    JsonNode probe = container.spec().path(kind + "Probe");
    String latest = said.isEmpty() ? "" : said.getFirst();
    Optional<String> status = ApiFields.group(STATUS, latest);
    if (said.stream().anyMatch(OTHER_PROTOCOL.asPredicate())) {
      return PROTOCOL;
    }
    if (status.isPresent() || latest.contains("NOT_SERVING")) {
      return status.filter(code -> code.startsWith("4")).isPresent() ? PATH : NONE;
    }
    if (probesAnUndeclaredPort(container, probe)) {
      return PORT;
    }
    if (probe.has("httpGet") && isProbedByGrpc(container, probe.at("/httpGet/port"))) {
      return PROTOCOL;
    }
    return !kind.equals("readiness") && killsWhileStarting(container, kind, latest)
        ? TIMING
        : UNKNOWN;
  }

  static boolean probesAnUndeclaredPort(Container container, JsonNode probe) {
    List<String> declared = container.spec().findValuesAsText("containerPort");
    JsonNode port = probe.findPath("port");
    return port.isNumber() && !declared.isEmpty() && !declared.contains(port.asText());
  }

  private static boolean isProbedByGrpc(Container container, JsonNode port) {
    return container.spec().findValues("grpc").stream()
        .anyMatch(other -> other.path("port").equals(port));
  }

  /** Each run ends as soon as the probe may end it, before the program has answered once. */
  private static boolean killsWhileStarting(Container container, String kind, String said) {
    if (kind.equals("liveness") && container.spec().has("startupProbe")) {
      return false;
    }
    long allowed = container.patience(kind).toSeconds();
    boolean atOnce = container.lastRun().toSeconds() <= allowed + 45;
    return atOnce
        && (allowed < SHORT_START_SECONDS
            || said.contains("refused")
            || TOO_SLOW.matcher(said).find());
  }
}
