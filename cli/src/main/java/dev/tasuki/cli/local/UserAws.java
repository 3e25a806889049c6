package dev.tasuki.cli.local;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The user's AWS settings, and the account to which their credentials belong. */
final class UserAws {
  static final String PROFILE = "AWS_PROFILE";
  static final String REGION = "AWS_REGION";

  private static final String OLDER_REGION = "AWS_DEFAULT_REGION";
  private static final List<String> KEYS =
      List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");

  private static final Pattern SESSION =
      Pattern.compile(
          "AWS_(SECURITY_TOKEN|.*_EXPIRATION|CONTAINER_.*|ROLE_SESSION_NAME|WEB_IDENTITY_TOKEN_FILE)");

  static final List<String> PINNED = List.of(PROFILE, REGION, OLDER_REGION);

  private UserAws() {}

  /** Whether the variable changes with each login. */
  static boolean holdsCredentials(String variable) {
    return KEYS.contains(variable) || SESSION.matcher(variable).matches();
  }

  /**
   * The variables to pin.
   *
   * @param region of the cluster or the declared account; only {@code --region} counts over it
   */
  static SortedMap<String, String> variables(
      TargetOptions options, Optional<String> region, Terminal terminal) {
    SortedMap<String, String> variables = new TreeMap<>();
    options
        .profile
        .or(() -> terminal.variable(PROFILE))
        .ifPresent(it -> variables.put(PROFILE, it));
    options
        .region
        .or(() -> region)
        .or(() -> terminal.variable(REGION))
        .or(() -> terminal.variable(OLDER_REGION))
        .ifPresent(it -> variables.putAll(Map.of(REGION, it, OLDER_REGION, it)));
    return variables;
  }

  /**
   * Gives an environment the pinned variables. A named profile counts over keys, as for the AWS
   * CLI.
   */
  static void apply(
      Map<String, String> pinned, boolean namedProfile, Map<String, String> environment) {
    environment.keySet().removeAll(PINNED);
    if (namedProfile) {
      environment.keySet().removeAll(KEYS);
    }
    environment.putAll(pinned);
  }

  /**
   * Asks AWS whose the credentials are, in a process that has the same variables and libraries as
   * the worker.
   *
   * @throws CliException if there are no credentials or no region, or AWS does not answer
   */
  static AwsCaller caller(
      RunFileCommand command,
      Map<String, String> pinned,
      boolean namedProfile,
      Optional<String> settings)
      throws IOException, InterruptedException {
    Installation installation = new ChildJvm(command.terminal(), command.language()).installation();
    ProcessBuilder builder =
        new ProcessBuilder(
            new ArrayList<>(installation.command(Program.AWS_CALLER, LocalServices.JVM_OPTIONS)));
    settings.ifPresent(builder.command()::add);
    apply(pinned, namedProfile, builder.environment());
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String answer = said.lines().reduce("", (_, later) -> later);
    if (process.waitFor() != 0) {
      throw new CliException(
          ExitCode.CANNOT_REACH,
          command.text("local.aws.unknown", TerminalText.line(answer, 1_000)));
    }
    return Json.read(answer, AwsCaller.class);
  }
}
