package dev.tasuki.catalogue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.catalogue.value.DottedPaths;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the catalogue knows about taking an action back. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "inverse")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Inverse.ByAction.class, name = "action"),
  @JsonSubTypes.Type(value = Inverse.NotNeeded.class, name = "not-needed"),
  @JsonSubTypes.Type(value = Inverse.Unknown.class, name = "unknown")
})
public sealed interface Inverse {
  /**
   * Another action of the catalogue.
   *
   * @param with input of that action → name of the input of this one that it takes, with which this
   *     one really ran; both may be paths into maps, such as {@code params.name}
   * @param constants input of that action → its value, whatever this one ran with; paths likewise
   * @param asked whether unwinding holds there and asks a person, because taking this back may do
   *     harm itself
   * @param fromOutput input of that action → name of the output of this one that it takes. It is
   *     not stored if empty, so that the digests of pinned runbooks stay the same
   */
  record ByAction(
      String action,
      SortedMap<String, String> with,
      SortedMap<String, Object> constants,
      boolean asked,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> fromOutput)
      implements Inverse {
    public ByAction {
      with = Collections.unmodifiableSortedMap(new TreeMap<>(with));
      constants = Collections.unmodifiableSortedMap(new TreeMap<>(constants));
      fromOutput = Collections.unmodifiableSortedMap(new TreeMap<>(fromOutput));
    }

    /** An inverse that takes nothing from the output. */
    public ByAction(
        String action,
        SortedMap<String, String> with,
        SortedMap<String, Object> constants,
        boolean asked) {
      this(action, with, constants, asked, new TreeMap<>());
    }

    /** That does not have to be asked for and takes nothing but inputs of this one. */
    public ByAction(String action, SortedMap<String, String> with) {
      this(action, with, new TreeMap<>(), false);
    }

    /** Of another action that takes these inputs of this one under the same names. */
    public static ByAction of(String action, String... inputs) {
      SortedMap<String, String> same = new TreeMap<>();
      for (String input : inputs) {
        same.put(input, input);
      }
      return new ByAction(action, same);
    }

    /** With this value for an input of that action. */
    public ByAction setting(String input, Object value) {
      SortedMap<String, Object> more = new TreeMap<>(constants);
      more.put(input, value);
      return new ByAction(action, with, more, asked, fromOutput);
    }

    /** Returns a copy in which an input of that action takes this output of the change. */
    public ByAction takingOutput(String input, String output) {
      SortedMap<String, String> more = new TreeMap<>(fromOutput);
      more.put(input, output);
      return new ByAction(action, with, constants, asked, more);
    }

    /** With each of these two inputs in the place of the other. */
    public ByAction swapping(String one, String other) {
      SortedMap<String, String> more = new TreeMap<>(with);
      more.put(one, other);
      more.put(other, one);
      return new ByAction(action, more, constants, asked, fromOutput);
    }

    /** To be asked for. */
    public ByAction askedFor() {
      return new ByAction(action, with, constants, true, fromOutput);
    }

    /** The inputs of that action after this one has run with these inputs and given this output. */
    public SortedMap<String, Object> inputs(
        SortedMap<String, Object> ran, SortedMap<String, Object> output) {
      SortedMap<String, Object> inputs = inputs(ran);
      fromOutput.forEach((input, from) -> inputs.compute(input, (_, _) -> output.get(from)));
      return inputs;
    }

    /** The inputs of that action that are known before this one has run with these. */
    public SortedMap<String, Object> inputs(SortedMap<String, Object> ran) {
      SortedMap<String, Object> inputs = new TreeMap<>();
      constants.forEach((path, value) -> DottedPaths.put(inputs, path, value));
      with.forEach((path, from) ->
          DottedPaths.get(ran, from).ifPresent(value -> DottedPaths.put(inputs, path, value)));
      return inputs;
    }
  }

  /** Nothing remains to be taken back, and why. */
  record NotNeeded(String why) implements Inverse {}

  /** The runbook has to say it. */
  record Unknown() implements Inverse {}
}
