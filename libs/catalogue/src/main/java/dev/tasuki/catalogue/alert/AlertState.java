package dev.tasuki.catalogue.alert;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code alert.state}: the alert that started the run fires until its sender says that it is
 * resolved, since the sender need not be the Alertmanager that is asked.
 */
public final class AlertState {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("alert.state", Input.class, Output.class)
          .summary("Says whether the alert that started the run, or another, still fires.")
          .integration("the source of the alert: read")
          .manual("amtool alert query LABEL=VALUE")
          .build();

  private AlertState() {}

  public record Input(
      @Describe(
              value =
                  "Labels that an alert must have, each with its value; left out: the alert that started the run. A run that none started has to say.",
              example = "{ alertname: KubeNodeNotReady, node: n1 }")
          @Preset("{}")
          @Bounds(max = "20")
          Map<String, String> matchers,
      @Describe(
              value =
                  "The system, as tasuki.yml names it; empty for the one that serves the target.",
              example = "main")
          @Preset("")
          @Bounds(pattern = "[-a-z0-9]{0,63}")
          String system) {
    public Input {
      matchers = Collections.unmodifiableSortedMap(new TreeMap<>(matchers));
    }
  }

  @TypeName("alert.AlertState.Output")
  public record Output(
      @Describe(
              value =
                  "One of them fires. The alert that started the run, meant by its `alertname` alone or without matchers, fires until its sender says that it is resolved, even if Alertmanager does not list it.",
              example = "false")
          boolean firing,
      @Describe(value = "How many of them fire.", example = "0") long count,
      @Describe(
              value = "Since when the oldest fires; the epoch if none does.",
              example = "2026-11-22T08:00:00Z")
          Instant since,
      @Describe(value = "All that fire are silenced.", example = "false") boolean silenced,
      @Describe(
              value =
                  "None is listed, but no sender has said that it is resolved: it may fire in another system.",
              example = "false")
          boolean unconfirmed) {}
}
