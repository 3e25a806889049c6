package dev.tasuki.activities.script.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.OutputChunk;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a request has printed: lines of a key and a value, each of which may be followed by lines of
 * Base64. Two marks separate it from the banners of a login shell, and show that it is complete.
 */
final class ShellAnswer {
  private static final String BEGIN = "tasuki-answer-begins";
  private static final String END = "tasuki-answer-ends";
  private static final Pattern GROUPS = Pattern.compile("[0-9 ]+");

  private record Field(String key, String value, StringBuilder base64) {}

  private final List<Field> fields = new ArrayList<>();

  private ShellAnswer(String body) {
    for (String line : body.lines().toList()) {
      String[] parts = line.split(" ", 2);
      if (parts.length == 2) {
        fields.add(new Field(parts[0], parts[1], new StringBuilder()));
      } else if (!fields.isEmpty()) {
        fields.getLast().base64().append(line);
      }
    }
  }

  /** Returns the command that prints a function's output between the marks. */
  static String framing(String function) {
    return "echo " + BEGIN + "; (" + function + ") && echo " + END + ";";
  }

  /** Whether the shell has begun to run the request. */
  static boolean isBegun(ShellResult result) {
    return result.stdout().contains(BEGIN + "\n");
  }

  /** Returns the answer, unless it is incomplete. */
  static Optional<ShellAnswer> of(ShellResult result) {
    int begin = result.stdout().indexOf(BEGIN + "\n");
    int end = result.stdout().indexOf(END + "\n", begin);
    return begin < 0 || end < 0
        ? Optional.empty()
        : Optional.of(new ShellAnswer(result.stdout().substring(begin, end)));
  }

  List<String> values(String key) {
    return fields.stream().filter(field -> field.key().equals(key)).map(Field::value).toList();
  }

  Optional<String> value(String key) {
    return values(key).stream().findFirst();
  }

  /** The Base64 after a key; empty if there is none. */
  byte[] bytes(String key) {
    try {
      return chunks(key).stream().findFirst().map(OutputChunk::bytes).orElse(new byte[0]);
    } catch (IllegalArgumentException e) {
      throw garbled();
    }
  }

  ScriptObservation observation(Charset encoding) {
    try {
      ScriptState state = state(encoding);
      return new ScriptObservation(state, stream("stdout", state), stream("stderr", state));
    } catch (IllegalArgumentException e) {
      // The cause would quote output that is not masked yet.
      throw garbled();
    }
  }

  static RunbookException garbled() {
    return new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("shell.garbled"));
  }

  private ScriptState state(Charset encoding) {
    return switch (value("state").orElse("")) {
      case "revoked" -> new ScriptState.NeverBegan();
      case "running" ->
          new ScriptState.Running(
              value("left")
                  .map(String::strip)
                  .filter(GROUPS.asMatchPredicate())
                  .map(groups -> Text.of("shell.left-behind", ShortText.of(groups, 100))));
      case "ended" -> ended(encoding);
      case "stopped" -> new ScriptState.Stopped();
      case "rebooted" -> new ScriptState.Lost(Text.of("shell.lost.rebooted"));
      case "killed" -> new ScriptState.Lost(Text.of("shell.lost.killed"));
      case "wiped" -> new ScriptState.Lost(Text.of("shell.lost.wiped"));
      default -> throw garbled();
    };
  }

  private ScriptState ended(Charset encoding) {
    byte[] outputs = bytes("outputs");
    int kept = Math.min(outputs.length, ShellLimits.OUTPUTS_BYTES);
    return new ScriptState.Ended(
        Integer.parseInt(value("code").orElse("")),
        new String(outputs, 0, kept, encoding),
        kept < outputs.length);
  }

  /** Output that could not be stored has no known size, so a gap and a notice stand for it. */
  private List<OutputChunk> stream(String name, ScriptState state) {
    List<OutputChunk> chunks = new ArrayList<>(chunks(name));
    if (state instanceof ScriptState.Ended || state instanceof ScriptState.Stopped) {
      for (String end : values(name + "-cut")) {
        String notice = "\n" + Text.of("shell.output-unstored").english() + "\n";
        chunks.add(new OutputChunk(Long.parseLong(end) + 1, notice.getBytes(UTF_8)));
      }
    }
    return chunks;
  }

  private List<OutputChunk> chunks(String key) {
    return fields.stream()
        .filter(field -> field.key().equals(key) && !field.base64().isEmpty())
        .map(field ->
            new OutputChunk(
                Long.parseLong(field.value()),
                Base64.getDecoder().decode(field.base64().toString())))
        .sorted(Comparator.comparingLong(OutputChunk::offset))
        .toList();
  }
}
