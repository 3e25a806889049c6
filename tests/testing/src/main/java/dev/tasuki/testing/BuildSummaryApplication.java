package dev.tasuki.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * Ends a build with each failed test and its log, the test classes that cost most, and the numbers
 * of tests. It runs as a source file, also after a failed compilation, so it uses only the JDK.
 */
public final class BuildSummaryApplication {
  private static final int SLOWEST_CLASSES = 10;
  private static final int LOG_LINES = 200;

  private record Timing(String name, double seconds, double cpuSeconds) {}

  private final PrintStream out;
  private final List<Timing> classes = new ArrayList<>();
  private int passed;
  private int failed;
  private int skipped;

  BuildSummaryApplication(PrintStream out) {
    this.out = out;
  }

  /** Takes the folder of the checkout, and the time when the build began. */
  public static void main(String[] arguments) throws IOException, ParserConfigurationException {
    new BuildSummaryApplication(new PrintStream(System.out, true, UTF_8))
        .print(reports(Path.of(arguments[0]), Instant.parse(arguments[1])));
  }

  /** The XML reports that Surefire and Failsafe have written for the modules since then. */
  static List<Path> reports(Path checkout, Instant began) throws IOException {
    List<Path> reports = new ArrayList<>();
    Matcher module =
        Pattern.compile("<module>(.+)</module>")
            .matcher(Files.readString(checkout.resolve("pom.xml")));
    while (module.find()) {
      for (String plugin : List.of("surefire", "failsafe")) {
        Path folder = checkout.resolve(module.group(1) + "/target/" + plugin + "-reports");
        if (Files.isDirectory(folder)) {
          try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
            files.forEach(reports::add);
          }
        }
      }
    }
    reports.removeIf(report -> report.toFile().lastModified() < began.toEpochMilli());
    return reports;
  }

  void print(List<Path> reports) throws IOException, ParserConfigurationException {
    DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
    for (Path report : reports) {
      try {
        add(report, parser.parse(report.toFile()).getDocumentElement());
      } catch (SAXException e) {
        out.printf("The tests of %s are not counted: %s%n", report, e.getMessage());
      }
    }
    if (classes.isEmpty()) {
      out.println("No test has run.");
      return;
    }
    out.println("The test classes that cost most, in CPU seconds and in seconds:");
    classes.stream()
        .sorted(
            Comparator.comparingDouble(Timing::cpuSeconds)
                .thenComparingDouble(Timing::seconds)
                .reversed())
        .limit(SLOWEST_CLASSES)
        .forEach(
            one -> out.printf("%7.1f %7.1f  %s%n", one.cpuSeconds(), one.seconds(), one.name()));
    out.printf("Tests of all modules: %d passed, %d failed, %d skipped%n", passed, failed, skipped);
  }

  private void add(Path report, Element suite) throws IOException {
    String name = suite.getAttribute("name");
    Path cpu = report.resolveSibling("../cpu-seconds/" + name);
    boolean measured =
        cpu.toFile().length() > 0
            && !suite.getAttribute("skipped").equals(suite.getAttribute("tests"));
    classes.add(
        new Timing(
            name,
            Double.parseDouble(suite.getAttribute("time")),
            measured ? Double.parseDouble(Files.readString(cpu)) : 0));
    for (Element test : elements(suite, "testcase")) {
      if (!elements(test, "failure", "error").isEmpty()) {
        failed++;
        printFailure(test, report.resolveSibling(name + "-output.txt"));
      } else if (!elements(test, "skipped").isEmpty()) {
        skipped++;
      } else {
        passed++;
      }
    }
  }

  private void printFailure(Element test, Path logOfClass) {
    out.printf("FAILED %s %s%n", test.getAttribute("classname"), test.getAttribute("name"));
    elements(test, "failure", "error").forEach(one -> out.println(one.getTextContent().strip()));
    for (Element log : elements(test, "system-out", "system-err")) {
      List<String> lines = log.getTextContent().lines().toList();
      int omitted = Math.max(0, lines.size() - LOG_LINES);
      out.printf("Its %s, from line %d:%n", log.getTagName(), omitted + 1);
      lines.stream().skip(omitted).forEach(line -> out.println("  " + line));
    }
    if (Files.exists(logOfClass)) {
      out.println("The whole log of its class is " + logOfClass);
    }
    out.println();
  }

  private static List<Element> elements(Element parent, String... names) {
    return Stream.of(names)
        .map(parent::getElementsByTagName)
        .flatMap(nodes -> IntStream.range(0, nodes.getLength()).mapToObj(nodes::item))
        .map(Element.class::cast)
        .toList();
  }
}
