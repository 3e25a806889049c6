package dev.tasuki.starter.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.starter.alert.AlertSimulation.TriedAlert;
import dev.tasuki.starter.alert.AlertSimulation.TriggerResult;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.source.AlertBatch;
import dev.tasuki.starter.alert.source.AlertSources;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Behind {@code tasuki alerts test}: {@code FILE CONFIGURATION SOURCE INTEGRATION text|json}. The
 * integration is empty if none is configured. Ends with 0 if something would start.
 */
public final class AlertSimulationApplication {
  private static final int LONGEST_LINE = 2_000;

  private final PrintStream out;
  private final Locale language;

  AlertSimulationApplication(PrintStream out, Locale language) {
    this.out = out;
    this.language = language;
  }

  public static void main(String[] arguments) throws IOException {
    InternalErrors.exitOnUncaught(System.err);
    System.setProperty("logback.configurationFile", "dev/tasuki/protocol/doctor/logback.xml");
    System.exit(
        new AlertSimulationApplication(
                new PrintStream(System.out, true, UTF_8), TerminalLanguage.of(System.getenv()))
            .run(arguments));
  }

  private record TrialReport(List<TriedAlert> alerts, List<String> problems) {}

  int run(String... arguments) throws IOException {
    // The command line has read the same file, and told what is wrong with it.
    TasukiConfiguration configuration =
        ConfigurationReader.read(Path.of(arguments[1]), new TreeMap<>(System.getenv()))
            .configuration()
            .orElseThrow();
    boolean configured = !arguments[3].isEmpty();
    Integration integration =
        configuration
            .alerts()
            .getOrDefault(
                arguments[3],
                new Integration("", arguments[2], List.of(), List.of(), "", AlertSettings.NONE));
    List<TriedAlert> alerts = new ArrayList<>();
    List<Text> problems = new ArrayList<>();
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(configuration, Duration.ofDays(1))) {
      AlertBatch batch =
          new AlertSources()
              .named(integration.source())
              .read(
                  new AlertDelivery(
                      integration,
                      Map.of(),
                      ByteString.copyFrom(Files.readAllBytes(Path.of(arguments[0]))),
                      Instant.now()));
      AlertSimulation simulation =
          new AlertSimulation(
              runbooks, new WantedRuns(configuration, runbooks), integration, configured);
      batch.alerts().forEach(alert -> alerts.add(simulation.of(alert)));
      problems.addAll(batch.unreadable());
      runbooks.leftOut().forEach(file -> problems.add(Text.literal(file.line())));
    } catch (RunbookException e) {
      problems.add(CauseText.message(e));
    }
    if (arguments[4].equals("json")) {
      out.println(Json.write(new TrialReport(alerts, Text.inEnglish(problems))));
    } else {
      alerts.forEach(this::print);
      problems.forEach(problem -> line("", problem.in(language)));
      line(
          "",
          text(
              configured ? "alerting.test.configured" : "alerting.test.unconfigured",
              integration.name(),
              integration.source()));
    }
    return alerts.stream()
            .flatMap(alert -> alert.triggers().stream())
            .anyMatch(TriggerResult::starts)
        ? 0
        : 1;
  }

  private void print(TriedAlert tried) {
    line("", tried.alert().get("name") + " (" + tried.status() + ")");
    for (String field :
        List.of(
            "source",
            "severity",
            "account",
            "region",
            "cluster",
            "resources",
            "labels",
            "failure",
            "object")) {
      String value = Json.write(tried.alert().getOrDefault(field, ""));
      if (value.length() > 2) {
        line("  ", "alert." + field + " = " + value);
      }
    }
    out.println();
    if (tried.triggers().isEmpty()) {
      line("  ", text("alerting.test." + tried.status()));
    }
    for (TriggerResult one : tried.triggers()) {
      line(
          "  ",
          text(
              one.starts() ? "alerting.test.starts" : "alerting.test.nothing",
              one.runbook(),
              one.trigger(),
              one.target(),
              one.mode(),
              one.outcome()));
      one.parameters().forEach((name, value) -> line("      ", name + " = " + value));
      one.reasons().forEach(reason -> line("      ", reason.in(language)));
    }
    out.println();
  }

  private String text(String key, Object... values) {
    return Text.of(key, values).in(language);
  }

  private void line(String indent, String text) {
    out.println(indent + Bounded.line(text, LONGEST_LINE));
  }
}
