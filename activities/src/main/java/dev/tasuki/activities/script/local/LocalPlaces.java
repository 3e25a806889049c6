package dev.tasuki.activities.script.local;

import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Opens this machine as a place, for as long as its AWS settings lead to the run's account. */
public final class LocalPlaces {
  private final List<String> awsFiles;
  private final Supplier<AwsCaller> sts;
  private Optional<KnownCaller> known = Optional.empty();

  private record KnownCaller(List<String> fileDigests, AwsCaller caller) {}

  /**
   * Asks nothing yet.
   *
   * @param sts reads the user's AWS settings anew, and asks whose they are
   */
  public LocalPlaces(Map<String, String> environment, Supplier<AwsCaller> sts) {
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    this.awsFiles =
        Stream.of(
                environment.getOrDefault("AWS_CONFIG_FILE", "~/.aws/config"),
                environment.getOrDefault("AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials"))
            .map(name -> name.startsWith("~/") ? home + name.substring(1) : name)
            .toList();
    this.sts = sts;
  }

  /** The place for the scripts of a step on this target. */
  public ScriptPlace open(LocalRunner runner, Target target) {
    return new MachinePlace(
        runner, target, () -> runner.account().ifPresent(account -> check(account, target)));
  }

  /**
   * Scripts share the user's AWS files. With a copy, one that rotates a key would lose the new key.
   */
  private void check(LocalRun.AwsAccount account, Target target) {
    AwsCaller caller = caller();
    // A target's region reaches the script in variables, which count over the files.
    boolean sameRegion = !target.region().isEmpty() || caller.region().equals(account.region());
    if (!caller.account().equals(account.id()) || !sameRegion) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of(
              "execution.other-account",
              caller.account(),
              caller.region(),
              account.id(),
              account.region()));
    }
  }

  private synchronized AwsCaller caller() {
    List<String> digests = awsFiles.stream().map(Path::of).map(LocalPlaces::digest).toList();
    if (known.isEmpty() || !known.get().fileDigests().equals(digests)) {
      try {
        known = Optional.of(new KnownCaller(digests, sts.get()));
      } catch (RunbookException e) {
        throw new RunbookException(e.error(), Text.of("execution.unknown-account", e.text()), e);
      }
    }
    return known.orElseThrow().caller();
  }

  private static String digest(Path file) {
    try {
      return Files.isRegularFile(file) && Files.isReadable(file)
          ? Json.digestOfText(Files.readString(file, StandardCharsets.ISO_8859_1))
          : "";
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("execution.unknown-account", CauseText.of(e)), e);
    }
  }
}
