package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code people.task}: a manual task, treated like any other change. The workflow assigns it; if
 * its outcome is unknown, responders are first asked whether it was done.
 */
public final class DoTask {
  public static final String NAME = "people.task";

  /** Input: whether the task is to be taken back. */
  public static final String TAKES_BACK = "takesBack";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change(NAME, Input.class, Output.class)
          .summary("Has a person do something by hand, and waits until it is done.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.ASK)
          .timing(
              Timing.ofChange(Duration.ofSeconds(10), Duration.ZERO)
                  .lasting(Duration.ofSeconds(45), Duration.ofDays(7)))
          .inverse(Inverse.ByAction.of(NAME, "text", "who").setting(TAKES_BACK, true))
          .integration("Tasuki: its forms")
          .manual("By hand: ${input.text}")
          .build();

  private DoTask() {}

  public record Input(
      @Describe(
              value = "What is to be done, so that somebody who reads only this can do it.",
              example = "Point shop.example.com at the second provider.")
          @Targets
          @Bounds(min = "1", max = "2000")
          String text,
      @Describe(
              value = "Groups or persons of tasuki.yml, one of whom does it.",
              example = "[ \"@network\" ]")
          @Bounds(min = "1", max = "10")
          List<String> who,
      @Describe(
              value = "What has to be ticked before it counts as done.",
              example = "[ The old record is written down. ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> checklist,
      @Describe(
              value = "What is to be filled in: name to what it is.",
              example = "{ record: The new value of the record. }")
          @Preset("{}")
          @Bounds(max = "20")
          SortedMap<String, String> fields,
      @Describe(
              value = "Whether to ask where it can be seen, such as a ticket or a URL.",
              example = "true")
          @Preset("false")
          boolean proof,
      @Describe(value = "It was done, and is to be taken back.", example = "false") @Preset("false")
          boolean takesBack) {
    public Input {
      who = List.copyOf(who);
      checklist = List.copyOf(checklist);
      fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }
  }

  @TypeName("people.DoTask.Output")
  public record Output(
      @Describe(value = "Somebody did it.", example = "true") boolean changed,
      @Describe(value = "Who said that it is done.", example = "hanako") @Bounds(max = "63")
          String by,
      @Describe(value = "When.", example = "2026-11-22T08:03:10Z") Instant at,
      @Describe(value = "Where it can be seen; empty if that was not asked.", example = "OPS-1234")
          @Bounds(max = "300")
          String proof,
      @Describe(value = "What was filled in.", example = "{ record: 192.0.2.7 }")
          @Bounds(max = "20")
          SortedMap<String, String> fields) {
    public Output {
      fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }
  }
}
