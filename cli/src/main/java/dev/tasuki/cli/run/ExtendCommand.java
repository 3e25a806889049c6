package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.TimedChange;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "extend",
    description = "Lets a timed change stay longer, within the approved bound.")
public final class ExtendCommand extends TimedChangeCommand {
  @Option(
      names = "--by",
      paramLabel = "DURATION",
      description =
          "How much longer, such as 30m. Default: the gate's time, or what the bound leaves.")
  @Nullable String by;

  @Override
  WayOn wayOn() {
    return WayOn.EXTEND;
  }

  @Override
  SortedMap<String, Object> fields() {
    SortedMap<String, Object> fields = new TreeMap<>();
    if (by != null) {
      fields.put(TimedChange.BY, by);
    }
    return fields;
  }
}
