package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.TasukiConfiguration.Temporal;
import dev.tasuki.runs.view.RunAttribute;
import java.util.regex.Pattern;

/** The lines of Temporal's own command line that prepare a namespace, ready for a shell. */
public final class OperatorLines {
  /** Half of what users look back at is older than Temporal's own three days. */
  private static final String RETENTION = " --retention 720h";

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._:/@-]+");

  private final Temporal place;

  public OperatorLines(Temporal place) {
    this.place = place;
  }

  /** Makes the namespace. */
  public String create() {
    return "temporal operator namespace create" + where() + RETENTION;
  }

  /** Has it keep closed runs for longer. */
  public String keepLonger() {
    return "temporal operator namespace update" + where() + RETENTION;
  }

  public String add(RunAttribute attribute) {
    return "temporal operator search-attribute create%s --name %s --type %s"
        .formatted(where(), attribute.word(), attribute.type());
  }

  /** Takes one away, such as one that nobody uses any more. */
  public String remove(String attribute) {
    return "temporal operator search-attribute remove%s --name %s"
        .formatted(where(), quoted(attribute));
  }

  private String where() {
    return " --address %s --namespace %s"
        .formatted(quoted(place.address()), quoted(place.namespace()));
  }

  private static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
