package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of {@code script.preview}, and the input {@code preview} of {@code script.run}. Its
 * texts are masked, and only users read them.
 */
@TypeName("script.Preview")
public record Preview(
    @Describe(
            value = "The change in one line; empty if the script gave none.",
            example = "1 to add, 0 to change, 1 to destroy")
        @Bounds(max = "" + LONGEST_LINE)
        String summary,
    @Describe(value = "How many things are added; absent if unknown.", example = "1")
        Optional<Long> added,
    @Describe(value = "How many things are changed; absent if unknown.", example = "0")
        Optional<Long> changed,
    @Describe(
            value = "How many things are destroyed or replaced; absent if unknown.",
            example = "1")
        Optional<Long> destroyed,
    @Describe(
            value = "The first lines that name what is destroyed or replaced.",
            example = "[ aws_db_instance.orders ]")
        @Bounds(max = "" + MOST_LOSSES)
        List<String> losses,
    @Describe(value = "How many more such lines the script wrote.", example = "0") long moreLosses,
    @Describe(value = "There is nothing to do.", example = "false") boolean nothing,
    @Describe(value = "The change may do other things than the text shows.", example = "false")
        boolean forecast,
    @Describe(
            value = "The first lines of the standard output, masked.",
            example = "-/+ aws_db_instance.orders")
        @Bounds(max = "" + LONGEST_TEXT)
        String text,
    @Describe(value = "`whole` has more than `text`.", example = "false") boolean truncated,
    @Describe(
            value = "A file of the run with the whole standard output, masked.",
            example =
                "file:preview.txt/3/sha256:2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae")
        @Bounds(max = "256")
        String whole,
    @Describe(
            value = "The file that `script.run` gets as `$TASUKI_PREVIEW`, such as a saved plan.",
            example =
                "file:plan/3/sha256:2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae")
        @Bounds(max = "256")
        Optional<String> file) {
  /** The most characters of the summary, and of each loss. */
  public static final int LONGEST_LINE = 200;

  public static final int MOST_LOSSES = 20;

  /** The most bytes of {@link #text}. */
  public static final int LONGEST_TEXT = 8_000;

  /** The variable in which {@code script.run} gets the path of {@link #file}. */
  public static final String VARIABLE = "TASUKI_PREVIEW";

  /** The name of the file {@link #whole}. */
  public static final String WHOLE_NAME = "preview.txt";

  public Preview {
    losses = List.copyOf(losses);
  }

  /** Why nobody could rely on this preview; empty if its statements agree. */
  public Optional<Text> contradiction() {
    if (nothing
        && (!losses.isEmpty()
            || Stream.of(added, changed, destroyed)
                .flatMap(Optional::stream)
                .anyMatch(it -> it != 0))) {
      return Optional.of(Text.of("script-output.preview.something"));
    }
    if (!losses.isEmpty() && destroyed.equals(Optional.of(0L))) {
      return Optional.of(Text.of("script-output.preview.losses"));
    }
    return Optional.empty();
  }
}
