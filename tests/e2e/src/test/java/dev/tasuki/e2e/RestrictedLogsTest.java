package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.telemetry.JsonLogs;
import dev.tasuki.values.json.Json;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What worker and starter write by their own {@code logback.xml}. */
final class RestrictedLogsTest {
  private static final List<String> RESTRICTED =
      List.of(
          "tasuki-incident:INC-2026-R482913",
          "#inc-2026-r482913",
          "key-contain:prod-a:0f3ak27q5d",
          "tasuki-review:key-contain:prod-a:0f3ak27q5d:revoke",
          "/api/v1/runs/key-contain%3Aprod-a%3A0f3ak27q5d/decisions");
  private static final List<String> OTHERS =
      List.of(
          "tasuki-incident:INC-2026-0142",
          "node-replace:prod-a:7f3ak27q5d",
          "sha256:0" + "abcdef2".repeat(9),
          "a lock with spaces");

  private final LoggerContext context = new LoggerContext();
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource({
    "worker, ROOT, WorkflowId",
    "worker, io.temporal.internal.sync.WorkflowExecutionHandler, WorkflowId",
    "starter, ROOT, incident"
  })
  void nothingIsWrittenAboutWhatIsRestrictedAndAllElseAsItIs(
      String module, String name, String work) throws JoranException {
    context.setMDCAdapter(new LogbackMDCAdapter());
    Logger log = configure(context, module, name, written);

    RESTRICTED.forEach(id -> assertThat(logged(log, work, id)).as(id).isEmpty());
    assertThat(RESTRICTED).allMatch(RestrictedIds::areIn);
    assertThat(OTHERS).noneMatch(RestrictedIds::areIn);
    for (String id : OTHERS) {
      assertThat(logged(log, work, id).lines().filter(line -> !line.startsWith("\t")))
          .satisfiesExactly(
              line -> assertThat(line).matches("[0-9]{4}-\\S+ ERROR \\S+ in\ta message: " + id),
              line -> assertThat(line).matches("[0-9]{4}-\\S+ ERROR \\S+ in a cause"),
              line -> assertThat(line).isEqualTo("java.lang.IllegalStateException: " + id),
              line -> assertThat(line).matches("[0-9]{4}-\\S+ ERROR \\S+ on its thread"));
    }

    // A new appender, for which the same errors are no repeats.
    context.reset();
    configure(context, module, name, written);
    JsonLogs.use(context, module);
    RESTRICTED.forEach(id -> assertThat(logged(log, work, id)).as(id).isEmpty());
    for (String id : OTHERS) {
      assertThat(logged(log, work, id).lines().map(line -> Json.read(line, JsonNode.class)))
          .satisfiesExactly(
              line -> assertThat(line.path("message").asText()).isEqualTo("in\ta message: " + id),
              line -> assertThat(line.path("exception").asText()).contains(id),
              line ->
                  assertThat(line.path(work.replace("WorkflowId", "run")).asText()).isEqualTo(id));
    }
    log.warn("WorkflowType='tasuki-incident'\nhush", new IllegalStateException("hush"));
    assertThat(written.toString(UTF_8)).contains("WorkflowType").doesNotContain("hush");
  }

  static Logger configure(
      LoggerContext context, String module, String name, ByteArrayOutputStream written)
      throws JoranException {
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(
        Path.of(
                System.getProperty("tasuki.home", "../.."),
                module,
                "src/main/resources/logback.xml")
            .toFile());
    Logger log = context.getLogger(name);
    ((OutputStreamAppender<?>) log.iteratorForAppenders().next()).setOutputStream(written);
    return log;
  }

  private String logged(Logger log, String work, String id) {
    written.reset();
    log.error("in\ta message: {}", id);
    log.error("in a cause", new IllegalStateException(id));
    context.getMDCAdapter().put(work, id);
    log.error("on its thread");
    context.getMDCAdapter().clear();
    return written.toString(UTF_8);
  }
}
