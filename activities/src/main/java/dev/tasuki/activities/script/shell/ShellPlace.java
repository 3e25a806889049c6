package dev.tasuki.activities.script.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs scripts through a {@link RemoteShell}. Apart from files, each method is one request. All
 * state is at the place: {@code folders.sh} describes it.
 */
public final class ShellPlace implements ScriptPlace {
  private static final Logger LOG = LoggerFactory.getLogger(ShellPlace.class);
  private static final Duration REQUEST_TIME = Duration.ofSeconds(30);
  private static final int LONGEST_DETAIL = 300;

  private final RemoteShell shell;
  private final Supplier<PlaceDescription> description;
  private final Optional<String> stateDirectory;
  private final ShellLimits limits;
  private final ShellRequests requests;
  private final FileTransfers transfers;
  private final Charset encoding;

  public ShellPlace(
      RemoteShell shell, Supplier<PlaceDescription> description, Optional<String> stateDirectory) {
    this(shell, description, stateDirectory, ShellLimits.DEFAULT);
  }

  public ShellPlace(
      RemoteShell shell,
      Supplier<PlaceDescription> description,
      Optional<String> stateDirectory,
      ShellLimits limits) {
    this(shell, description, stateDirectory, limits, UTF_8);
  }

  public ShellPlace(
      RemoteShell shell,
      Supplier<PlaceDescription> description,
      Optional<String> stateDirectory,
      ShellLimits limits,
      Charset encoding) {
    this.encoding = encoding;
    this.shell = shell;
    this.description = description;
    this.stateDirectory = stateDirectory;
    this.limits = limits;
    this.requests = new ShellRequests(stateDirectory, limits, encoding);
    this.transfers = new FileTransfers(requests, request -> ask(request, Duration.ZERO));
  }

  @Override
  public PlaceDescription describe() {
    return description.get();
  }

  /** Asks the shell which tool it lacks for a script, if any. It creates nothing. */
  public Optional<Text> askForTools(String interpreter) {
    ShellResult result = shell.run(requests.check(interpreter), REQUEST_TIME, () -> {});
    return ShellAnswer.of(result).flatMap(answer -> answer.value("refused")).map(this::refusal);
  }

  @Override
  public List<String> digests(List<String> paths, Optional<Reservation> reservation) {
    List<String> sums = ask(requests.sumCalled(paths), Duration.ZERO).values("sum");
    if (sums.size() != paths.size()
        || !sums.stream().allMatch(it -> it.matches("missing|sha256:[0-9a-f]{64}"))) {
      throw ShellAnswer.garbled();
    }
    return sums;
  }

  @Override
  public Reservation reserve(String name, Duration timeLimit) {
    return reservations(ask(requests.reserve(name), Duration.ZERO)).stream()
        .filter(reservation -> reservation.name().equals(name))
        .findFirst()
        .orElseThrow(ShellAnswer::garbled);
  }

  @Override
  public void start(Reservation reservation, ScriptLaunch script, Runnable fence) {
    if (script.erasure() != ScriptLaunch.Erasure.NEVER) {
      ask(requests.startEraser(reservation, script.erasure()), Duration.ZERO);
    }
    script
        .files()
        .forEach((variable, file) -> {
          if (variable.equals(ScriptLaunch.FOLDER)) {
            unpack(reservation, file);
          } else {
            transfers.send(reservation, variable, file);
          }
        });
    ShellResult result = shell.run(requests.start(reservation, script), REQUEST_TIME, fence);
    // A shell's errors may quote this request, with its secrets, so they are not passed on.
    Optional<ShellAnswer> answer = ShellAnswer.of(result);
    if (answer.isEmpty()) {
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN, Text.of("shell.start-unconfirmed", result.exitStatus()));
    }
    checkAccepted(answer.get());
  }

  /** Sends the archive only if the place does not have it unaltered. */
  private void unpack(Reservation reservation, CarriedFile archive) {
    byte[] request = requests.unpack(reservation, archive);
    if (ask(request, Duration.ZERO).value("archive").isEmpty()) {
      return;
    }
    transfers.send(reservation, ScriptLaunch.FOLDER, archive);
    if (ask(request, Duration.ZERO).value("archive").isPresent()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("shell.file.differs", archive.reference().name()));
    }
  }

  @Override
  public ScriptObservation observe(
      Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait) {
    try {
      return ask(requests.observe(reservation, stdoutOffset, stderrOffset, wait), wait)
          .observation(encoding);
    } catch (RunbookException e) {
      rethrowUnlessGone(e);
      return new ScriptObservation(new ScriptState.Lost(e.text()));
    }
  }

  @Override
  public void fetch(Reservation reservation, ReturnedFile file, Consumer<byte[]> pieces) {
    transfers.fetch(reservation, file, pieces);
  }

  @Override
  public boolean stop(Reservation reservation) {
    try {
      return ask(requests.stop(reservation), limits.grace()).values("stop").contains("confirmed");
    } catch (RunbookException e) {
      rethrowUnlessGone(e);
      // A pod that was deleted by force may still be running.
      return false;
    }
  }

  @Override
  public List<Reservation> find(String prefix) {
    return reservations(ask(requests.list(prefix), Duration.ZERO));
  }

  @Override
  public void cleanUp(Reservation reservation) {
    try {
      reservations(ask(requests.cleanUp(reservation), Duration.ZERO)).forEach(this::replaceEraser);
    } catch (RunbookException e) {
      rethrowUnlessGone(e);
    }
  }

  /** The folder is another script's, so a failure must not fail this one's cleanup. */
  private void replaceEraser(Reservation other) {
    try {
      ask(requests.startEraser(other, ScriptLaunch.Erasure.AFTER_A_WAIT), Duration.ZERO);
    } catch (RunbookException e) {
      LOG.warn("The files of {} stay until a later cleanup: {}", other.name(), e.getMessage());
    }
  }

  @Override
  public void close() {
    shell.close();
  }

  /** Sends a request that can be repeated, so that a lost answer is only a transient error. */
  private ShellAnswer ask(byte[] request, Duration wait) {
    ShellResult result;
    try {
      result = shell.run(request, REQUEST_TIME.plus(wait), () -> {});
    } catch (RunbookException e) {
      throw e.error() == RunbookError.OUTCOME_UNKNOWN
          ? new RunbookException(RunbookError.TARGET_TRANSIENT, e.text(), e)
          : e;
    }
    ShellAnswer answer = ShellAnswer.of(result).orElseThrow(() -> unanswered(result));
    checkAccepted(answer);
    return answer;
  }

  private static RunbookException unanswered(ShellResult result) {
    int status = result.exitStatus();
    // A shell exits with 2 if its input is cut, and with more than 127 if it is killed.
    if (ShellAnswer.isBegun(result) || status < 0 || status == 2 || status > 127) {
      return new RunbookException(
          RunbookError.TARGET_TRANSIENT,
          Text.of("shell.interrupted", status, detail(result.stderr())));
    }
    String said = result.stderr().isBlank() ? result.stdout() : result.stderr();
    return new RunbookException(
        RunbookError.TARGET_DENIED, Text.of("shell.not-run", status, detail(said)));
  }

  private void checkAccepted(ShellAnswer answer) {
    Optional<String> refusal = answer.value("refused");
    if (refusal.isPresent()) {
      throw new RunbookException(
          refusal.get().startsWith("called ")
              ? RunbookError.FILE_UNPINNED
              : RunbookError.TARGET_INVALID,
          refusal(refusal.get()));
    }
  }

  private Text refusal(String reason) {
    List<String> words = List.of(reason.split(" ", 2));
    return switch (words.getFirst()) {
      case "tool" -> Text.of("shell.tool-missing", detail(words.getLast()));
      case "interpreter" -> Text.of("shell.interpreter-missing", detail(words.getLast()));
      case "called" ->
          Text.of("bound.unreadable", detail(words.getLast()), ShellRequests.MOST_CALLED);
      case "file-unwritten" -> Text.of("shell.file.unwritten", detail(words.getLast()));
      case "file-differs" -> Text.of("shell.file.differs", detail(words.getLast()));
      case "file-missing" -> Text.of("shell.file.missing", detail(words.getLast()));
      case "file-expired" ->
          Text.of("shell.file.expired", detail(words.getLast()), limits.patience().toMinutes());
      case "file-unreadable" -> Text.of("shell.file.unreadable", detail(words.getLast()));
      case "file-uncopied" -> Text.of("shell.file.uncopied", detail(words.getLast()));
      case "file-large" ->
          Text.of("shell.file.large", detail(words.getLast()), FileReference.MOST_MIB);
      case "secret-large" ->
          Text.of("shell.file.large", detail(words.getLast()), FileReference.MOST_SECRET_MIB);
      case "own-large" -> Text.of("shell.own.large", FileReference.MOST_MIB);
      case "own-unstored" -> Text.of("shell.own.unstored");
      case "secret-outside" -> Text.of("shell.file.outside", detail(words.getLast()));
      default -> Text.of("shell.no-directory", stateDirectory.orElse("/var/tmp, /tmp, /dev/shm"));
    };
  }

  private static List<Reservation> reservations(ShellAnswer answer) {
    return answer.values("folder").stream()
        .map(ShellRequests.FOLDER::matcher)
        .filter(Matcher::matches)
        .map(folder -> new Reservation(folder.group(1), folder.group(2)))
        .toList();
  }

  private static void rethrowUnlessGone(RunbookException e) {
    if (e.error() != RunbookError.TARGET_NOT_FOUND) {
      throw e;
    }
  }

  /** Returns the last lines, since a banner may precede the error. */
  private static String detail(String printed) {
    List<String> lines = Masks.over(printed).strip().lines().toList();
    String last = String.join(" ", lines.subList(Math.max(0, lines.size() - 2), lines.size()));
    return ShortText.of(last.replaceAll("\\p{Cc}", " "), LONGEST_DETAIL);
  }
}
