package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Makes the result of a preview from all that its script has written. It runs once the script has
 * ended, so it masks for every secret that the run has learned until then.
 */
public final class PreviewReader {
  private static final List<String> NAMES =
      List.of(
          "summary",
          "added",
          "changed",
          "destroyed",
          "losses",
          "nothing",
          "forecast",
          "file",
          "open-file");

  private final Map<String, String> outputs;
  private final SecretMask mask;

  /** Reads the content of {@code $TASUKI_OUTPUT}. */
  public PreviewReader(String outputFile, SecretMask mask) {
    this.outputs =
        new OutputFile(outputFile.getBytes(UTF_8), Map.of(), FileReference.MOST_BYTES).texts();
    this.mask = mask;
  }

  /**
   * The step's result, which notes what was masked or left out.
   *
   * @param keepText stores the whole masked text, and returns its reference
   * @param keepFile does the same for the file that the script has named
   * @throws RunbookException {@code TARGET_INVALID} for a wrong output
   */
  public ActionAnswer answer(
      byte[] stdout,
      Charset encoding,
      Function<byte[], String> keepText,
      Function<ReturnedFile, String> keepFile) {
    checkNames();
    AlterationLog log = new AlterationLog();
    Preview preview = log.during(() -> preview(masked(stdout, encoding), keepText, keepFile));
    Optional<Text> contradiction = preview.contradiction();
    if (contradiction.isPresent()) {
      throw OutputFile.invalid(contradiction.get());
    }
    SortedMap<String, Object> result = Json.tree(preview);
    return new ActionAnswer(result, false).withAlterations(log.in(result));
  }

  private void checkNames() {
    for (String name : outputs.keySet()) {
      if (!NAMES.contains(name)) {
        throw OutputFile.invalid(
            Text.of("script-output.preview.unknown", line(name), String.join(", ", NAMES)));
      }
    }
    if (outputs.containsKey("file") && outputs.containsKey("open-file")) {
      throw OutputFile.invalid(Text.of("script-output.preview.two-files"));
    }
  }

  private Preview preview(
      String text, Function<byte[], String> keepText, Function<ReturnedFile, String> keepFile) {
    byte[] whole = text.getBytes(UTF_8);
    if (whole.length > FileReference.MOST_BYTES) {
      throw incomplete(Text.of("shell.own.large", FileReference.MOST_MIB));
    }
    boolean truncated = whole.length > Preview.LONGEST_TEXT;
    if (truncated) {
      AlterationLog.field(Alteration.Kind.SHORTENED, "text");
    }
    List<String> losses =
        hidden(outputs.getOrDefault("losses", "")).lines().filter(it -> !it.isBlank()).toList();
    return new Preview(
        line(outputs.getOrDefault("summary", "")),
        count("added"),
        count("changed"),
        count("destroyed"),
        AlterationLog.incompleteIf(
            losses.size() > Preview.MOST_LOSSES,
            losses.stream().limit(Preview.MOST_LOSSES).map(this::line).toList()),
        Math.max(0, losses.size() - Preview.MOST_LOSSES),
        flag("nothing"),
        flag("forecast"),
        truncated ? firstLines(whole) : text,
        truncated,
        keepText.apply(whole),
        file("file", true).or(() -> file("open-file", false)).map(keepFile));
  }

  /** Fails a preview whose output cannot be kept in full. */
  public static RunbookException incomplete(Text why) {
    return OutputFile.invalid(Text.of("script-output.preview.incomplete", why));
  }

  private String masked(byte[] stdout, Charset encoding) {
    MaskedLines lines = new MaskedLines(stdout.length);
    lines.decodeAs(encoding);
    lines.accept(0, stdout);
    String text =
        lines.release(mask, true).stream()
            .map(line -> line.terminated() ? line.text() + "\n" : line.text())
            .collect(Collectors.joining());
    lines.alteration().ifPresent(kind -> AlterationLog.field(kind, "text"));
    return text;
  }

  /** Part of a line could pass for a whole one, such as the name of another resource. */
  private static String firstLines(byte[] whole) {
    String head = new String(whole, 0, Preview.LONGEST_TEXT, UTF_8);
    return head.substring(0, head.lastIndexOf('\n') + 1);
  }

  private Optional<Long> count(String name) {
    Optional<String> written = Optional.ofNullable(outputs.get(name)).map(this::line);
    if (written.isPresent() && !written.get().matches("[0-9]{1,18}")) {
      throw OutputFile.invalid(Text.of("script-output.preview.count", name, written.get()));
    }
    return written.map(Long::valueOf);
  }

  private boolean flag(String name) {
    String written = line(outputs.getOrDefault(name, "false"));
    if (!written.matches("(?i)true|false")) {
      throw OutputFile.invalid(Text.of("script-output.preview.flag", name, written));
    }
    return Boolean.parseBoolean(written);
  }

  private Optional<ReturnedFile> file(String name, boolean secret) {
    return Optional.ofNullable(outputs.get(name)).map(path -> new ReturnedFile(name, path, secret));
  }

  private String line(String text) {
    String line = hidden(text).replaceAll("\\s+", " ").strip();
    // Joining the lines may have put a credential beside its name.
    return ShortText.of(hidden(line), Preview.LONGEST_LINE);
  }

  /** Colours are removed first, since one may stand within a secret. */
  private String hidden(String text) {
    return OutputFile.hidden(
        text.lines().map(OutputLine::printable).collect(Collectors.joining("\n")), mask);
  }
}
