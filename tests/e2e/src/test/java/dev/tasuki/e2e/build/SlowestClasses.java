package dev.tasuki.e2e.build;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * Prints the ten test classes that took longest, of all modules; the build's last tests are over.
 */
public final class SlowestClasses {
  private static final int SHOWN = 10;

  private SlowestClasses() {}

  private record Took(String name, double seconds) {}

  /**
   * Reads what Surefire and Failsafe reported.
   *
   * @param arguments the checkout
   */
  public static void main(String[] arguments) throws Exception {
    List<Took> all = new ArrayList<>();
    try (Stream<Path> modules =
        Files.find(Path.of(arguments[0]), 2, (path, attributes) -> attributes.isDirectory())) {
      for (Path module : modules.toList()) {
        all.addAll(reported(module.resolve("target/surefire-reports")));
        all.addAll(reported(module.resolve("target/failsafe-reports")));
      }
    }
    System.out.println("The slowest test classes, in seconds:");
    all.stream()
        .sorted(Comparator.comparingDouble(Took::seconds).reversed())
        .limit(SHOWN)
        .forEach(one -> System.out.printf("%7.1f  %s%n", one.seconds(), one.name()));
  }

  private static List<Took> reported(Path folder)
      throws IOException, ParserConfigurationException, SAXException {
    List<Took> took = new ArrayList<>();
    if (!Files.isDirectory(folder)) {
      return took;
    }
    try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
      for (Path report : reports) {
        Element suite =
            DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        took.add(
            new Took(suite.getAttribute("name"), Double.parseDouble(suite.getAttribute("time"))));
      }
    }
    return took;
  }
}
