package dev.tasuki.activities.hosting;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scripts that change a host or a pod of Tasuki. The runner {@code local} is meant to. */
final class ScriptDisruptions {
  static final List<Disruption> ALL =
      List.of(
          new Disruption(
              "script.run", Map.of(), Disruption.Reach.BY_VALUE, ScriptDisruptions::ofPlace));

  private static final Pattern WITH_PORT = Pattern.compile("([^:]*|\\[.*\\]):[0-9]+");

  private ScriptDisruptions() {}

  private static Optional<Text> ofPlace(PreviewedChange change) {
    if (change.text("runner").equals(LocalRunner.NAME)) {
      return Optional.empty();
    }
    String place = change.facts().path(RunScript.PLACE).asText();
    if (place.contains("/")) {
      String[] parts = place.split("/", 2);
      return ClusterDisruptions.pods(change, parts[0], pod -> pod.workload().equals(parts[1]));
    }
    Matcher withPort = WITH_PORT.matcher(place);
    boolean otherPort = withPort.matches();
    String name = (otherPort ? withPort.group(1) : place).replaceAll("[\\[\\]]", "");
    // On loopback, another port is mostly a tunnel or a container. A jump host has its own.
    boolean own =
        name.matches("localhost|127\\.[0-9.]+|::1")
            ? !otherPort && !change.facts().path(RunScript.DETAILS).asText().contains("jump: ")
            : change.hosts().stream().anyMatch(host -> host.isCalled(name));
    return own ? Optional.of(Text.of("hosting.host", name)) : Optional.empty();
  }
}
