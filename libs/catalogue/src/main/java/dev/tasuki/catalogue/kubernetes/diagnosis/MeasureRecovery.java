package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** {@code kubernetes.recovery}: whether the harm is gone that there was before a change. */
public final class MeasureRecovery {
  public static final ActionContract<Input, Output> CONTRACT =
      Diagnose.gathering(ActionContract.read("kubernetes.recovery", Input.class, Output.class))
          .summary(
              "Measures whether a harm is gone: by the alert's expression, else by the error rate or latency, else by a new diagnosis.")
          .timing(Timing.ofRead().lasting(Duration.ofSeconds(45), Duration.ofMinutes(2)))
          .manual("tasuki diagnose ${input.namespace}")
          .build();

  private MeasureRecovery() {}

  public record Input(
      @SameAs(Diagnose.Input.class) String namespace,
      @SameAs(Diagnose.Input.class) String of,
      @Describe(
              value = "A time before the change, when the harm was there.",
              example = "2026-11-22T08:00:00Z")
          Instant since,
      @Describe(
              value = "The name of the alert, for a run that no alert has started; empty for none.",
              example = "HighRequestLatency")
          @Preset("")
          @Bounds(max = "200")
          String alert) {}

  @TypeName("kubernetes.MeasureRecovery.Output")
  public record Output(
      @Describe(value = "It was measured that the harm is gone.", example = "true") boolean gone,
      @Describe(
              value =
                  "It was measured that the harm is still there. If neither is true, it could not be measured.",
              example = "false")
          boolean remains,
      @Describe(value = "`alert`, `errors`, `latency` or `diagnosis`.", example = "latency")
          @Bounds(max = "16")
          String by,
      @Describe(value = "The value at `since`; empty if there is none.", example = "2.1s")
          @Bounds(max = "32")
          String before,
      @Describe(value = "The present value; empty if there is none.", example = "30ms")
          @Bounds(max = "32")
          String after,
      @Describe(
              value = "The result, to be shown as it is.",
              example = "{ en: The latency of Deployment/api has gone from 2.1s to 30ms. }")
          @BothLanguages
          Text summary,
      @Describe(
              value = "The series that was compared, up to now.",
              example = "[ { signal: latency, object: Deployment/api } ]")
          @Bounds(max = "1")
          List<KeptSeries> series) {
    public Output {
      series = List.copyOf(series);
    }
  }
}
