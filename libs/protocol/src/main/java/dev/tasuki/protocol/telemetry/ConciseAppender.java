package dev.tasuki.protocol.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.ConsoleAppender;
import dev.tasuki.incidents.model.RestrictedIds;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log of worker and starter, as text or JSON. An expected failure is one line without a stack
 * trace, and the repeats of any warning or error are counted.
 */
public final class ConciseAppender extends ConsoleAppender<ILoggingEvent> {
  private static final Pattern RUN = Pattern.compile("WorkflowId=[^, ]+");

  private final Repeats<Line> repeats = new Repeats<>(InstantSource.system(), this::write);

  /** An event without its exception, which could keep much memory alive. */
  private record Line(
      String logger, Level level, String text, Map<String, String> about, boolean thrown) {}

  @Override
  public void start() {
    super.start();
    repeats.start();
    Runtime.getRuntime().addShutdownHook(new Thread(repeats::close, "tasuki-log-end"));
  }

  @Override
  public void stop() {
    repeats.close();
    super.stop();
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.WARN) || event.getThrowableProxy() != null) {
      appendFailure(event);
      return;
    }
    // This line may report a recovery, after which the same warning is news again.
    repeats.forget(line -> !line.thrown() && line.logger().equals(event.getLoggerName()));
    super.append(event);
  }

  private void appendFailure(ILoggingEvent event) {
    String message = String.valueOf(event.getFormattedMessage());
    Map<String, String> about = event.getMDCPropertyMap();
    // The encoder could not tell any more, once the causes are left out.
    if (RestrictedIds.areIn(
        about + " " + message + " " + ThrowableProxyUtil.asString(event.getThrowableProxy()))) {
      return;
    }
    Optional<LoggedFailure> failure =
        event.getThrowableProxy() instanceof ThrowableProxy proxy
            ? Optional.of(LoggedFailure.of(proxy.getThrowable()))
            : Optional.empty();
    String why = failure.map(it -> ": " + it.summary()).orElse("");
    String text =
        JsonLogs.isOfIncident(message)
            ? message.lines().findFirst().orElse("")
            : (why.isEmpty() ? message : message.replaceFirst("[.:]$", "") + why);
    Line line = new Line(event.getLoggerName(), event.getLevel(), text, about, failure.isPresent());
    Optional<LoggedFailure> unexpected = failure.filter(it -> !it.isExpected());
    if (!repeats.isFirst(
        subject(event) + why + unexpected.map(it -> it.origin() + runIn(message)).orElse(""),
        line)) {
      return;
    }
    if (failure.isPresent() && unexpected.isEmpty()) {
      write(line, "");
    } else {
      super.append(event);
    }
  }

  /**
   * Temporal's SDK names the task in each message, so its failures are told apart by their
   * exceptions. Tasuki's own lines about different runs are never repeats of each other.
   */
  private static String subject(ILoggingEvent event) {
    String source = event.getLevel() + " " + event.getLoggerName() + " ";
    return event.getLoggerName().startsWith("io.temporal.") && event.getThrowableProxy() != null
        ? source
        : source
            + event.getFormattedMessage()
            + event.getMDCPropertyMap().getOrDefault("WorkflowId", "")
            + event.getMDCPropertyMap().getOrDefault("incident", "");
  }

  /** A mistake may leave a run stuck, so the log names each run that meets it. */
  private static String runIn(String message) {
    Matcher run = RUN.matcher(message);
    return run.find() ? run.group() : "";
  }

  private void write(Line line, String ending) {
    LoggingEvent event = new LoggingEvent();
    event.setLoggerContext((LoggerContext) getContext());
    event.setInstant(Instant.now());
    event.setLoggerName(line.logger());
    event.setLevel(line.level());
    event.setMessage(SdkWarnings.reworded(line.text(), line.about()) + ending);
    event.setMDCPropertyMap(line.about());
    super.append(event);
  }
}
