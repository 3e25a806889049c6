package dev.tasuki.workflows.namespace;

import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.protocol.doctor.OperatorLines;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.workflows.namespace.connection.ConnectionFailures;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Whether Temporal answers, and its namespace is as runs need it. */
public final class TemporalCheckup implements Checkup {
  private static final String ADDRESS = "temporal.address";
  static final String NAMESPACE = "temporal.namespace";

  /**
   * The minimum retention: loop detection looks this far back for runs that may have caused an
   * alert.
   */
  private static final Duration LEAST = Duration.ofDays(1);

  private final Namespace namespace;
  private final AttributesCheckup attributes;
  private final Locale language;

  public TemporalCheckup(Namespace namespace, Locale language) {
    this.namespace = namespace;
    this.attributes = new AttributesCheckup(namespace, language);
    this.language = language;
  }

  @Override
  public String part() {
    return ADDRESS;
  }

  @Override
  public Condition unseen() {
    return Condition.BROKEN;
  }

  @Override
  public List<Diagnosis> look() {
    List<Diagnosis> found = new ArrayList<>();
    try {
      found.add(kept(namespace.retention()));
    } catch (StatusRuntimeException e) {
      return List.of(refused(namespace.place(), e.getStatus(), language));
    }
    found.addAll(attributes.look());
    return List.copyOf(found);
  }

  /** Why a worker or starter cannot work: what Temporal answered, or that it did not. */
  public static Diagnosis refused(TemporalSettings place, Status status, Locale language) {
    Optional<ConnectionFailures.Explanation> known = ConnectionFailures.of(status);
    if (known.isPresent()) {
      return Diagnosis.broken(
          NamespaceAttributes.isClosed(status) ? NAMESPACE : ADDRESS,
          known.get().problem().in(language),
          known.get().fix().in(language));
    }
    return switch (status.getCode()) {
      case NOT_FOUND ->
          Diagnosis.broken(
              NAMESPACE,
              Text.of("checkup.namespace.none", place.address(), place.namespace()).in(language),
              Text.of("checkup.namespace.none.fix", new OperatorLines(place).create())
                  .in(language));
      case DEADLINE_EXCEEDED ->
          Diagnosis.broken(
                  ADDRESS,
                  Text.of("checkup.temporal.timed-out", place.address()).in(language),
                  Text.of("checkup.temporal.timed-out.fix").in(language))
              .afterTimeout();
      default ->
          Diagnosis.broken(
              ADDRESS,
              Text.of("checkup.temporal.away", place.address(), status.getCode()).in(language),
              Text.of(awayFix(place, status)).in(language));
    };
  }

  /** A server that requires TLS accepts a connection without it, and closes it without a word. */
  private static String awayFix(TemporalSettings place, Status status) {
    if (place.database().isPresent()) {
      return "checkup.temporal.embedded.fix";
    }
    boolean closed =
        !(status.getCause() instanceof ConnectException)
            && !(status.getCause() instanceof UnknownHostException);
    return closed && place.access().tls().isEmpty()
        ? "checkup.temporal.closed.fix"
        : "checkup.temporal.away.fix";
  }

  private Diagnosis kept(Duration retention) {
    TemporalSettings place = namespace.place();
    return retention.isZero() || retention.compareTo(LEAST) >= 0
        ? Diagnosis.good(
            ADDRESS,
            Text.of(
                    "checkup.temporal.good",
                    place.address(),
                    place.namespace(),
                    DurationText.write(retention))
                .in(language))
        : Diagnosis.degraded(
            NAMESPACE,
            Text.of("checkup.namespace.forgets", place.namespace(), DurationText.write(retention))
                .in(language),
            new OperatorLines(place).keepLonger());
  }
}
