package dev.tasuki.protocol.telemetry;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.EncoderBase;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.ILoggerFactory;

/** Writes each log event as one line of JSON. It leaves out what the text log leaves out. */
public final class JsonLogs {
  private static final List<String> FIELDS =
      List.of(
          LogFields.RUN,
          LogFields.RUNBOOK,
          LogFields.TARGET,
          LogFields.STEP,
          LogFields.TRACE,
          "incident");

  /** Temporal's SDK logs the text of a refused command, which may be restricted. */
  private static final Pattern OF_AN_INCIDENT = Pattern.compile("WorkflowType=.tasuki-incident");

  private JsonLogs() {}

  /** Switches every appender of the process over. */
  public static void use(ILoggerFactory logs, String service) {
    for (Logger logger : ((LoggerContext) logs).getLoggerList()) {
      logger
          .iteratorForAppenders()
          .forEachRemaining(appender -> {
            if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
              stream.setEncoder(new Lines(service));
            }
          });
    }
  }

  static boolean isOfIncident(String message) {
    return OF_AN_INCIDENT.matcher(message).find();
  }

  private static String line(ILoggingEvent event, String service) {
    Map<String, String> about = event.getMDCPropertyMap();
    String message = String.valueOf(event.getFormattedMessage());
    String exception = ThrowableProxyUtil.asString(event.getThrowableProxy());
    if (RestrictedIds.areIn(about + " " + message + " " + exception)) {
      return "";
    }
    boolean ofIncident = isOfIncident(message);
    ObjectNode line =
        Json.mapper()
            .createObjectNode()
            .put("time", event.getInstant().toString())
            .put("level", event.getLevel().toString())
            // The starter may share its process, and so its log, with a worker.
            .put(
                "service",
                event.getLoggerName().startsWith("dev.tasuki.starter.")
                    ? "tasuki-starter"
                    : service)
            .put("logger", event.getLoggerName())
            .put("message", ofIncident ? message.lines().findFirst().orElse("") : message);
    Optional.ofNullable(about.get("WorkflowId")).ifPresent(id -> line.put(LogFields.RUN, id));
    FIELDS.stream()
        .filter(field -> !about.getOrDefault(field, "").isEmpty())
        .forEach(field -> line.put(field, about.get(field)));
    if (!exception.isEmpty() && !ofIncident) {
      line.put("exception", exception);
    }
    return line + "\n";
  }

  private static final class Lines extends EncoderBase<ILoggingEvent> {
    private final String service;

    Lines(String service) {
      this.service = service;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
      return line(event, service).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] headerBytes() {
      return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
      return new byte[0];
    }
  }
}
