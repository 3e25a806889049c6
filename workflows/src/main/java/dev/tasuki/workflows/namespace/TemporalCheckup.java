package dev.tasuki.workflows.namespace;

import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.protocol.doctor.OperatorLines;
import dev.tasuki.values.message.Messages;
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
  private final Messages messages;

  public TemporalCheckup(Namespace namespace, Locale language) {
    this.namespace = namespace;
    this.attributes = new AttributesCheckup(namespace, language);
    this.messages = messages(language);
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
      return List.of(refused(namespace.place(), e.getStatus(), messages));
    }
    found.addAll(attributes.look());
    return found;
  }

  /** Why a worker or starter cannot work: what Temporal answered, or that it did not. */
  public static Diagnosis refused(TemporalSettings place, Status status, Locale language) {
    return refused(place, status, messages(language));
  }

  private static Diagnosis refused(TemporalSettings place, Status status, Messages messages) {
    Optional<ConnectionFailures.Explanation> known = ConnectionFailures.of(status);
    if (known.isPresent()) {
      return Diagnosis.broken(
          NamespaceAttributes.isClosed(status) ? NAMESPACE : ADDRESS,
          known.get().problem().in(messages.language()),
          known.get().fix().in(messages.language()));
    }
    return switch (status.getCode()) {
      case NOT_FOUND ->
          Diagnosis.broken(
              NAMESPACE,
              messages.text("namespace.none", place.address(), place.namespace()),
              messages.text("namespace.none.fix", new OperatorLines(place).create()));
      case DEADLINE_EXCEEDED ->
          Diagnosis.broken(
                  ADDRESS,
                  messages.text("temporal.timed-out", place.address()),
                  messages.text("temporal.timed-out.fix"))
              .afterTimeout();
      default ->
          Diagnosis.broken(
              ADDRESS,
              messages.text("temporal.away", place.address(), status.getCode()),
              messages.text(awayFix(place, status)));
    };
  }

  /** A server that requires TLS accepts a connection without it, and closes it without a word. */
  private static String awayFix(TemporalSettings place, Status status) {
    boolean closed =
        !(status.getCause() instanceof ConnectException)
            && !(status.getCause() instanceof UnknownHostException);
    return closed && place.access().tls().isEmpty() ? "temporal.closed.fix" : "temporal.away.fix";
  }

  private Diagnosis kept(Duration retention) {
    TemporalSettings place = namespace.place();
    return retention.isZero() || retention.compareTo(LEAST) >= 0
        ? Diagnosis.good(
            ADDRESS,
            messages.text(
                "temporal.good", place.address(), place.namespace(), DurationText.write(retention)))
        : Diagnosis.degraded(
            NAMESPACE,
            messages.text("namespace.forgets", place.namespace(), DurationText.write(retention)),
            new OperatorLines(place).keepLonger());
  }

  static Messages messages(Locale language) {
    return Messages.of(TemporalCheckup.class, language);
  }
}
