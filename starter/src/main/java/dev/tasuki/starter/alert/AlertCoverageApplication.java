package dev.tasuki.starter.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runbook.library.ServiceFolder;
import dev.tasuki.starter.alert.AlertCoverage.Covered;
import dev.tasuki.starter.alert.rules.RuleSet;
import dev.tasuki.starter.alert.rules.SamplePost;
import dev.tasuki.starter.alert.source.AlertSources;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.TerminalLanguage;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Behind {@code tasuki alerts coverage}: {@code CONFIGURATION INTEGRATION text|json LABELS INPUT…}.
 * The integration may be empty, and the labels are a JSON object. Ends with 1 if something could
 * not be read.
 */
public final class AlertCoverageApplication {
  private final PrintStream out;
  private final Locale language;
  private final List<String> problems = new ArrayList<>();

  AlertCoverageApplication(PrintStream out, Locale language) {
    this.out = out;
    this.language = language;
  }

  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    System.setProperty("logback.configurationFile", "dev/tasuki/protocol/doctor/logback.xml");
    System.exit(
        new AlertCoverageApplication(
                new PrintStream(System.out, true, UTF_8), TerminalLanguage.of(System.getenv()))
            .run(arguments));
  }

  private record Report(List<Covered> rules, Map<String, Long> totals, List<String> problems) {}

  int run(String... arguments) {
    // The command line has read the same file, and told what is wrong with it.
    TasukiConfiguration configuration =
        ConfigurationReader.read(Path.of(arguments[0]), new TreeMap<>(System.getenv()))
            .configuration()
            .orElseThrow();
    Outbound outbound = Outbound.of(configuration.outbound(), Secrets.of(System.getenv()));
    AlertCoverage coverage = new AlertCoverage(new AlertSources(outbound), language);
    Map<String, String> labels = new TreeMap<>();
    Json.read(arguments[3], JsonNode.class)
        .forEachEntry((name, value) -> labels.put(name, value.asText()));
    boolean configured = !configuration.alerts().isEmpty();
    RuleSet rules = new RuleSet(labels, configured ? Map.of() : Map.of("cluster", "my-cluster"));
    for (String input : List.of(arguments).subList(4, arguments.length)) {
      // A URL may hold a password.
      String shown = input.replaceFirst("//[^/]*@", "//");
      try {
        if (!read(input, rules, outbound)) {
          problems.add(coverage.text("alerting.coverage.empty", shown));
        }
      } catch (IOException
          | UncheckedIOException
          | YamlEngineException
          | IllegalArgumentException e) {
        problems.add(
            coverage.text(
                "alerting.coverage.unread",
                shown,
                Bounded.line(
                    e.toString().replaceAll("\\b(\\w+\\.){2,}(?=[A-Z])|//[^/\\s]*@", ""), 300)));
      }
    }
    List<Covered> covered = new ArrayList<>();
    try (LibraryRunbooks runbooks = LibraryRunbooks.load(configuration, Duration.ofDays(1))) {
      WantedRuns wanted = new WantedRuns(configuration, runbooks);
      for (SamplePost post : rules.posts()) {
        List<Integration> fitting =
            configuration.alerts().values().stream()
                .filter(one ->
                    arguments[1].isEmpty()
                        ? post.sender().reaches(one.source())
                        : one.name().equals(arguments[1]))
                .toList();
        if ((configured || !arguments[1].isEmpty()) && fitting.size() != 1) {
          problems.add(
              coverage.text(
                  "alerting.coverage.integration",
                  post.sender().name().toLowerCase(Locale.ROOT),
                  fitting.size(),
                  String.join(", ", configuration.alerts().keySet())));
          continue;
        }
        Integration integration =
            configured
                ? fitting.getFirst()
                : new Integration(
                    "", post.sender().format(), List.of(), List.of(), "", AlertSettings.NONE);
        covered.add(
            coverage.of(post, new AlertSimulation(runbooks, wanted, integration, configured)));
      }
      runbooks.leftOut().forEach(file -> problems.add(file.line()));
    }
    Map<String, Long> totals = new TreeMap<>();
    AlertCoverage.ANSWERS.forEach(answer ->
        totals.put(answer, covered.stream().filter(one -> one.answer().equals(answer)).count()));
    Report report = new Report(covered, totals, problems.stream().distinct().toList());
    if (arguments[2].equals("json")) {
      out.println(Json.write(report));
    } else {
      print(report, coverage, configured);
    }
    return problems.isEmpty()
            && !covered.stream().map(Covered::answer).toList().contains("unreadable")
        ? 0
        : 1;
  }

  private static boolean read(String input, RuleSet rules, Outbound outbound) throws IOException {
    if (input.matches("https?://.+")) {
      return rules.addServer(
          outbound.http(Duration.ofSeconds(10)),
          input,
          System.getenv().getOrDefault("TASUKI_PROMETHEUS_TOKEN", ""));
    }
    if (input.equals("-")) {
      return rules.add(RuleSet.text(System.in));
    }
    boolean found = false;
    Path path = Path.of(input);
    for (Path file : Files.isDirectory(path) ? ServiceFolder.files(path) : List.of(path)) {
      try (InputStream in = Files.newInputStream(file)) {
        found |= rules.add(RuleSet.text(in));
      } catch (YamlEngineException e) {
        throw new IOException(file.getFileName() + ": " + e.getMessage(), e);
      }
    }
    return found;
  }

  private void print(Report report, AlertCoverage coverage, boolean configured) {
    for (Covered one : report.rules()) {
      line(
          "",
          one.rule()
              + (one.severity().isEmpty() ? "" : " (" + one.severity() + ")")
              + ": "
              + coverage.text("alerting.coverage.is." + one.answer()));
      for (var start : one.starts()) {
        // The made-up names show which parameters the alert fills.
        List<String> values =
            start.parameters().entrySet().stream()
                .filter(value ->
                    Json.tree(one.object()).entrySet().stream()
                        .anyMatch(field ->
                            !field.getKey().equals("kind")
                                && String.valueOf(value.getValue())
                                    .endsWith(String.valueOf(field.getValue()))))
                .map(value -> value.getKey() + "=" + value.getValue())
                .toList();
        line("    ", start.runbook() + " (" + start.mode() + ") " + String.join(" ", values));
      }
      one.advice().forEach(advice -> line("    ", advice));
      if (!one.assumed().isEmpty() && !one.answer().equals("monitoring")) {
        line("    ", coverage.text("alerting.coverage.assumed", String.join(", ", one.assumed())));
      }
    }
    if (!report.rules().isEmpty()) {
      out.println();
      for (String answer : AlertCoverage.ANSWERS) {
        out.printf(
            "%5d  %s%n",
            report.totals().getOrDefault(answer, 0L),
            coverage.text("alerting.coverage.is." + answer));
      }
      line(
          "",
          coverage.text(
              configured ? "alerting.coverage.configured" : "alerting.coverage.unconfigured"));
    }
    report.problems().forEach(problem -> line("", problem));
  }

  private void line(String indent, String text) {
    out.println(indent + Bounded.line(text, 1_000));
  }
}
