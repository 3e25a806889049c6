package dev.tasuki.configuration.alert;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.runs.breaker.StormLimits;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Optional;

/** Reads {@code storms}: how much alerts may start. */
public final class StormsReader {
  private static final int MOST_RUNS = 100;
  private static final int LONGEST_LOOP = 20;
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(1);

  private StormsReader() {}

  public static Storms storms(Binder in) {
    StormLimits general = limits(in, StormLimits.DEFAULT);
    return new Storms(
        general,
        in.named(
            "runbooks",
            Text.of("noun.runbook"),
            name -> Text.of("subject.storms", name),
            (_, own) -> limits(own, general)));
  }

  private static StormLimits limits(Binder in, StormLimits defaults) {
    return new StormLimits(
        number(in, "runs-per-hour", MOST_RUNS).orElse(defaults.runsPerHour()),
        duration(in, "cooldown", SHORTEST).orElse(defaults.cooldown()),
        number(in, "loop-after", LONGEST_LOOP).orElse(defaults.loopAfter()),
        duration(in, "settle", Duration.ZERO).orElse(defaults.settle()));
  }

  private static Optional<Integer> number(Binder in, String key, int most) {
    Text hint = Text.of("write.whole", 1, most);
    return in.value(key, ValueForms.number(6, 1, most, Text.of("noun.number", key), hint));
  }

  public static Optional<Duration> duration(Binder in, String key, Duration shortest) {
    Optional<Duration> duration = in.yaml().duration(key);
    if (duration.filter(d -> d.compareTo(shortest) < 0 || d.compareTo(LONGEST) > 0).isPresent()) {
      in.refuse(
          in.yaml().find(key).orElseThrow().place(),
          Text.of("setting.out-of-bounds", key),
          Text.of("write.duration", DurationText.write(shortest), "24h"));
    }
    return duration;
  }
}
