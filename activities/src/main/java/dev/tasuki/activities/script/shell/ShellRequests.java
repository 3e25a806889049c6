package dev.tasuki.activities.script.shell;

import static dev.tasuki.activities.script.shell.ShellProgram.quote;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the programs that {@link ShellPlace} sends, from the shell files beside this class. */
final class ShellRequests {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,99}");

  /** The name of a reservation's folder: its name and its ticket. */
  static final Pattern FOLDER = Pattern.compile("(" + NAME + ")\\.([A-Za-z0-9]{6})");

  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private static final Pattern OUTPUT = Pattern.compile("[\\w-]+");

  /** Linux starts no program with a longer {@code NAME=value}. */
  private static final int LONGEST_VARIABLE = 128 * 1024 - 1;

  /** The most files that one pattern or folder may stand for. */
  static final int MOST_CALLED = 1000;

  private static final String PROCESSES = functions("processes.sh");
  private static final String FOLDERS = functions("folders.sh");
  private static final String OBSERVE = functions("observe.sh");
  private static final String SUPERVISOR = functions("supervisor.sh");
  private static final String FILES = functions("files.sh");
  private static final String ARCHIVES = functions("archives.sh");
  private static final String ERASER = functions("eraser.sh");
  private static final String LAUNCH = functions("launch.sh");

  /** It replaces functions of the other files, and so comes after them. */
  private static final String MACOS = functions("macos.sh");

  private final Optional<String> stateDirectory;
  private final ShellLimits limits;
  private final Charset encoding;

  ShellRequests(Optional<String> stateDirectory, ShellLimits limits, Charset encoding) {
    this.encoding = encoding;
    this.stateDirectory = stateDirectory;
    this.limits = limits;
  }

  byte[] reserve(String name) {
    return request("reserve", new ShellProgram().set("_prefix", checked(NAME, name) + "."));
  }

  byte[] check(String interpreter) {
    return request("check", new ShellProgram().set("_interpreter", interpreter));
  }

  byte[] sumCalled(List<String> paths) {
    String words =
        paths.stream()
            .map(path -> quote(withoutNul("path", path)))
            .collect(Collectors.joining(" "));
    return request("sum_called " + words, new ShellProgram(FILES).set("_most", MOST_CALLED));
  }

  byte[] list(String prefix) {
    return request("list", new ShellProgram().set("_prefix", checked(NAME, prefix)));
  }

  byte[] start(Reservation reservation, ScriptLaunch script) {
    ShellProgram supervision =
        about(reservation, PROCESSES, SUPERVISOR, MACOS)
            .set(
                "_segment",
                script.role() == ScriptLaunch.Role.PREVIEW
                    ? FileReference.MOST_BYTES + 1
                    : limits.tailBytes())
            .set("_awaited", script.role() == ScriptLaunch.Role.PREVIEWED_CHANGE ? "yes" : "")
            .set("_limit", script.timeLimit())
            .set("_text", withoutNul("script", script.text()))
            .set("_launch", launch(script))
            .add("supervise \"$1\"");
    return request(
        "start",
        about(reservation)
            .set("_interpreter", script.interpreter().getFirst())
            .set("_carried", script.files().containsKey(ScriptLaunch.FOLDER) ? "yes" : "")
            .set("_detached", supervision.text()));
  }

  byte[] startEraser(Reservation reservation, ScriptLaunch.Erasure erasure) {
    ShellProgram eraser =
        about(reservation, PROCESSES, FOLDERS, OBSERVE, ERASER, MACOS)
            .set("_patience", limits.patience())
            .set("_returns", erasure == ScriptLaunch.Erasure.AFTER_A_WAIT ? "yes" : "")
            .add("erase_in_time \"$1\"");
    return request("start_eraser", about(reservation).set("_detached", eraser.text()));
  }

  byte[] observe(Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait) {
    return request(
        "observe",
        about(reservation, PROCESSES, OBSERVE)
            .set("_stdout", stdoutOffset)
            .set("_stderr", stderrOffset)
            .set("_outputs", ShellLimits.OUTPUTS_BYTES + 1L)
            .set("_wait", wait));
  }

  /** With the last piece, the place compares the file with its digest. */
  byte[] receivePiece(
      Reservation reservation,
      String variable,
      FileReference file,
      int number,
      byte[] piece,
      boolean last) {
    return request(
        "receive_piece",
        aboutPiece(reservation, number)
            .set("_variable", checked(VARIABLE, variable))
            .set("_name", file.name())
            .set("_digest", last ? file.digest().substring("sha256:".length()) : "")
            .setLarge("_data", Base64.getEncoder().encodeToString(piece)));
  }

  byte[] sendPiece(Reservation reservation, ReturnedFile file, int number) {
    String kind = file.secret() ? "secret" : "file";
    return request(
        "send_piece",
        aboutPiece(reservation, number)
            .set("_output", checked(OUTPUT, file.output()))
            .set("_path", withoutNul(file.output(), file.path()))
            .set("_kind", file.isOwn() ? "own" : kind)
            .set("_most", file.mostBytes()));
  }

  private ShellProgram aboutPiece(Reservation reservation, int number) {
    return about(reservation, FILES)
        .set("_piece", FileTransfers.PIECE_BYTES)
        .set("_number", number);
  }

  byte[] unpack(Reservation reservation, CarriedFile archive) {
    String key = archive.key().orElse("");
    return request(
        "unpack",
        about(reservation, FILES, ARCHIVES)
            .set("_variable", ScriptLaunch.FOLDER)
            .set("_name", archive.reference().name())
            .set("_digest", archive.reference().digest().substring("sha256:".length()))
            .set("_key", key)
            .set("_id", Hashing.sha256().hashString(key, UTF_8).toString()));
  }

  byte[] stop(Reservation reservation) {
    return request("stop", about(reservation, PROCESSES, OBSERVE));
  }

  byte[] cleanUp(Reservation reservation) {
    return request("clean_up", about(reservation));
  }

  /** The script's variables are set last, so that they affect nothing but the script. */
  private static String launch(ScriptLaunch script) {
    ShellProgram launch = new ShellProgram(PROCESSES, LAUNCH, MACOS).add("prepare \"$@\"");
    script
        .files()
        .forEach((name, file) ->
            launch.add(
                "export %s=\"$1\"%s"
                    .formatted(
                        checked(VARIABLE, name),
                        quote("/given/" + name + "/" + file.reference().name()))));
    if (script.files().containsKey(ScriptLaunch.FOLDER)) {
      // The request has entered the copy, and the variable names that instead of the archive.
      launch.add(ScriptLaunch.FOLDER + "=$PWD");
    }
    script.variables().forEach((name, value) -> launch.add(export(name, value)));
    script.secrets().forEach((name, value) -> launch.add(export(name, value)));
    String interpreter =
        script.interpreter().stream().map(ShellProgram::quote).collect(Collectors.joining(" "));
    return launch.add("exec " + withoutNul("interpreter", interpreter) + " \"$1/script\"").text();
  }

  private static String export(String name, String value) {
    String assignment = checked(VARIABLE, name) + "=" + withoutNul(name, value);
    if (assignment.getBytes(UTF_8).length > LONGEST_VARIABLE) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("shell.value-long", name));
    }
    return "export " + quote(assignment);
  }

  private ShellProgram about(Reservation reservation, String... functions) {
    return new ShellProgram(functions)
        .set("_folder", checked(FOLDER, reservation.name() + "." + reservation.ticket()))
        .set("_head", limits.headBytes())
        .set("_tail", limits.tailBytes())
        .set("_grace", limits.grace());
  }

  private byte[] request(String function, ShellProgram program) {
    return program
        .add(FOLDERS)
        .add(MACOS)
        .set("_configured", stateDirectory.orElse(""))
        .add(ShellAnswer.framing(function))
        .text()
        .getBytes(encoding);
  }

  private static String checked(Pattern pattern, String name) {
    if (!pattern.matcher(name).matches()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of("shell.name-invalid", ShortText.of(name, 100), pattern.pattern()));
    }
    return name;
  }

  /** A shell would drop the character silently. */
  private static String withoutNul(String name, String value) {
    if (value.indexOf('\0') >= 0) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("shell.value-nul", name));
    }
    return value;
  }

  private static String functions(String file) {
    return ShellProgram.resource(ShellRequests.class, file);
  }
}
