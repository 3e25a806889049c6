package dev.tasuki.e2e.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** What the root POM names is what runs, whatever a BOM behind it says. */
final class VersionsTest {
  private static final Pattern PROPERTY = Pattern.compile("\\$\\{(.+)}");

  /**
   * {@code …/GROUP/ARTIFACT/VERSION/ARTIFACT-VERSION.jar}, as a local repository has it, wherever
   * that is.
   */
  private static final Pattern JAR = Pattern.compile("(.+)/([^/]+)/([^/]+)/\\2-\\3\\.jar");

  /** Libraries that share the group of a named one, and have version numbers of their own. */
  private static final Set<String> RELEASED_APART =
      Set.of("angus-activation", "content-type", "failureaccess", "lang-tag", "listenablefuture");

  @Test
  void everyJarOfAGroupThatThePomNamesHasItsVersion() throws Exception {
    SortedMap<String, String> named = named();
    assertThat(named).containsKeys("software.amazon.awssdk", "io.temporal", "dev.cel");

    SortedMap<String, String> others = new TreeMap<>();
    SortedMap<String, String> seen = new TreeMap<>();
    for (MatchResult jar : jars()) {
      named.forEach((group, ofGroup) -> {
        String wanted = named.getOrDefault(group + ":" + jar.group(2), ofGroup);
        if (jar.group(1).endsWith("/" + group.replace('.', '/'))
            && !RELEASED_APART.contains(jar.group(2))) {
          seen.put(group, wanted);
          if (!wanted.equals(jar.group(3))) {
            others.put(group + ":" + jar.group(2), jar.group(3) + " instead of " + wanted);
          }
        }
      });
    }

    assertThat(others).isEmpty();
    assertThat(seen).containsKeys("software.amazon.awssdk", "io.temporal", "io.fabric8");
  }

  /** Worker, starter, sandbox and command line in one. */
  private static List<MatchResult> jars() {
    String path =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return Stream.of(path.split(File.pathSeparator))
        .map(JAR::matcher)
        .filter(Matcher::matches)
        .map(Matcher::toMatchResult)
        .toList();
  }

  /** Version by group and by artifact, of what the root POM manages by a version property. */
  private static SortedMap<String, String> named() throws Exception {
    Path home = Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();
    Element project =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(home.resolve("pom.xml").toFile())
            .getDocumentElement();
    Element management = (Element) project.getElementsByTagName("dependencyManagement").item(0);
    NodeList dependencies = management.getElementsByTagName("dependency");
    SortedMap<String, String> named = new TreeMap<>();
    for (int i = 0; i < dependencies.getLength(); i++) {
      Element dependency = (Element) dependencies.item(i);
      Matcher property = PROPERTY.matcher(text(dependency, "version"));
      String group = text(dependency, "groupId");
      if (property.matches() && !group.equals("dev.tasuki")) {
        String version = text(project, property.group(1));
        named.put(group, version);
        named.put(group + ":" + text(dependency, "artifactId"), version);
      }
    }
    return named;
  }

  private static String text(Element within, String name) {
    return within.getElementsByTagName(name).item(0).getTextContent().strip();
  }
}
