package dev.tasuki.configuration.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.local.LauncherVariables;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.values.type.VisibleText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the user's own {@code ssh} what its configuration says, so that {@code Include} and {@code
 * Match} mean what they mean in a terminal. It connects nowhere.
 */
public final class UserSsh {
  private static final int MOST_JUMPS = 4;
  private static final Duration ANSWERING = Duration.ofSeconds(30);
  private static final Pattern DESTINATION =
      Pattern.compile(
          "(?:ssh://)?(?:(\\w[-\\w.@]{0,99})@)?(?:(\\w[-\\w.+]{0,252})|\\[([0-9A-Fa-f:.]{2,45})])(?::([0-9]{1,5}))?");
  private static final Pattern FILE_READ = Pattern.compile("Reading configuration data (.+)");

  /** With these, "ssh HOST" may end elsewhere than the approval shows. */
  private static final List<String> REFUSED = List.of("ProxyCommand", "RemoteCommand");

  private static final Pattern SET_BY_THE_LOGIN =
      Pattern.compile("control.*|proxy.*|.*forward|user|port|identityfile");

  private final Map<String, String> environment;

  private record Answer(String stdout, String stderr) {
    List<String> all(String keyword) {
      return stdout
          .lines()
          .map(line -> line.split(" ", 2))
          .filter(words -> words.length == 2 && words[0].equalsIgnoreCase(keyword))
          .map(words -> words[1])
          .toList();
    }

    Optional<String> find(String keyword) {
      return all(keyword).stream().findFirst().filter(value -> !value.equals("none"));
    }
  }

  public UserSsh(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  /** The beginning of a command line. By itself, ssh would ignore another {@code HOME}. */
  public List<String> program() {
    String home = System.getProperty("user.home");
    Path file = Path.of(environment.getOrDefault("HOME", home), ".ssh", "config");
    return file.equals(Path.of(home, ".ssh", "config")) || !Files.exists(file)
        ? List.of("ssh")
        : List.of("ssh", "-F", file.toString());
  }

  /**
   * A process with the user's variables, except for the secrets that {@code SendEnv} could send.
   */
  public ProcessBuilder process(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().putAll(environment);
    LauncherVariables.restore(builder.environment());
    builder.environment().keySet().removeIf(LocalRunner::holdsSecret);
    return builder;
  }

  /** Where {@code [USER@]HOST[:PORT]} leads now. */
  public SshHop resolve(String destination) {
    return resolve(destination, List.of(), 0);
  }

  private SshHop resolve(String destination, List<String> jumps, int depth) {
    Matcher parts = DESTINATION.matcher(destination);
    if (!parts.matches()) {
      throw refused(
          Text.of(depth == 0 ? "ssh.user.no-host" : "ssh.user.no-jump-host", shown(destination)));
    }
    if (depth > MOST_JUMPS) {
      throw refused(Text.of("ssh.user.many-jumps", destination, MOST_JUMPS));
    }
    String alias = parts.group(parts.group(2) == null ? 3 : 2);
    List<String> options = new ArrayList<>();
    Optional.ofNullable(parts.group(1)).ifPresent(user -> options.add("-l" + user));
    Optional.ofNullable(parts.group(4)).ifPresent(port -> options.add("-p" + port));
    if (!jumps.isEmpty()) {
      options.add("-J" + String.join(",", jumps));
    }
    Answer answer = ask(options, alias);
    // A jump host runs no command.
    for (String keyword : depth == 0 ? REFUSED : REFUSED.subList(0, 1)) {
      if (answer.find(keyword).isPresent()) {
        throw refused(Text.of("ssh.user.unsupported", alias, keyword));
      }
    }
    Optional<SshHop> jump =
        answer
            .find("ProxyJump")
            .map(list -> List.of(list.split(",", -1)))
            .map(all -> resolve(all.getLast(), all.subList(0, all.size() - 1), depth + 1));
    return new SshHop(
        alias,
        answer.all("User").getFirst(),
        answer.all("HostName").getFirst(),
        Integer.parseInt(answer.all("Port").getFirst()),
        answer.find("HostKeyAlias"),
        answer.all("IdentityFile"),
        lostWithTheAddress(options, alias, answer),
        jump);
  }

  /** A login fixes the address, and a {@code Match host} for the alias then no longer applies. */
  private List<String> lostWithTheAddress(List<String> options, String alias, Answer answer) {
    String address = "-oHostName=" + answer.all("HostName").getFirst().replace("%", "%%");
    Set<String> kept =
        ask(Stream.concat(options.stream(), Stream.of(address)).toList(), alias)
            .stdout()
            .lines()
            .collect(Collectors.toSet());
    return answer
        .stdout()
        .lines()
        .filter(line -> !kept.contains(line))
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2 && !SET_BY_THE_LOGIN.matcher(words[0]).matches())
        .map(words -> words[0] + "=" + quoted(words[0], words[1]))
        .toList();
  }

  /** ssh prints paths without their quotes, and several of them in one line. */
  private static String quoted(String keyword, String value) {
    return keyword.matches(".*(file|agent|provider)")
        ? '"' + value.replaceAll(" (?=[/~])", "\" \"") + '"'
        : value;
  }

  /** The digest of all the files that make up the configuration. */
  public String digest() {
    String log = ask(List.of("-v", "-oCanonicalizeHostname=no"), "tasuki.invalid").stderr();
    List<String> texts = new ArrayList<>();
    for (String name : FILE_READ.matcher(log).results().map(found -> found.group(1)).toList()) {
      try {
        texts.add(new String(Files.readAllBytes(Path.of(name)), UTF_8));
      } catch (IOException e) {
        throw refused(Text.of("file.unreadable", name, CauseText.ofFile(e)));
      }
    }
    return Json.digest(texts);
  }

  private Answer ask(List<String> options, String alias) {
    List<String> command =
        Stream.of(program(), List.of("-G", "-T"), options, List.of("--", alias))
            .flatMap(List::stream)
            .toList();
    Process ssh = start(process(command));
    try {
      ssh.getOutputStream().close();
      Future<String> stdout = read(ssh.getInputStream());
      Future<String> stderr = read(ssh.getErrorStream());
      LoadAwareDeadline deadline = LoadAwareDeadline.after(ANSWERING);
      Answer answer = new Answer(deadline.await(stdout), deadline.await(stderr));
      if (deadline.await(ssh.onExit()).exitValue() != 0) {
        String said = answer.stderr().replaceAll("(?m)^(debug1:|OpenSSH_).*", "");
        throw refused(Text.of("ssh.user.unresolved", shown(said)));
      }
      return answer;
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw refused(Text.of("ssh.user.unresolved", CauseText.of(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("ssh.user.unresolved", CauseText.of(e)), e);
    } finally {
      ssh.destroyForcibly();
    }
  }

  /** Starts what {@link #process} has prepared. */
  public static Process start(ProcessBuilder ssh) {
    try {
      return ssh.start();
    } catch (IOException e) {
      throw refused(Text.of("ssh.user.no-program", CauseText.of(e)));
    }
  }

  private static Future<String> read(InputStream stream) {
    FutureTask<String> reading = new FutureTask<>(() -> new String(stream.readAllBytes(), UTF_8));
    Thread.ofPlatform().name("tasuki-ssh").daemon().start(reading);
    return reading;
  }

  private static String shown(String text) {
    return ShortText.of(VisibleText.of(text.strip().replaceAll("\\s+", " ")), 300);
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.CONFIGURATION_INVALID, why);
  }
}
