package dev.tasuki.activities.gitops.render.program;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts a program without the worker's environment and network.
 *
 * @param namespace the words that start a command in an empty network namespace; there are none
 *     where the system allows none, as in a restricted pod or on macOS
 */
record Confinement(Supplier<List<String>> namespace) {
  static final Confinement OF_THIS_SYSTEM = new Confinement(Suppliers.memoize(Confinement::probe));

  private static final String NOWHERE = "/nonexistent";
  private static final Path SHELL = Path.of("/bin/sh");

  /** No connection can be made to this port. */
  private static final String NO_PROXY_SERVER = "http://127.0.0.1:99999";

  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          // The folders of plug-ins, repositories and the kubeconfig lie below it.
          "HOME", NOWHERE,
          "TMPDIR", NOWHERE,
          // Kustomize clones a remote base with the git that it finds here.
          "PATH", NOWHERE,
          "HTTP_PROXY", NO_PROXY_SERVER,
          "HTTPS_PROXY", NO_PROXY_SERVER,
          // Go bypasses a proxy for loopback addresses. But as a CGI program that has a proxy, it
          // sends no plain HTTP at all, and without authorities it accepts no certificate.
          "REQUEST_METHOD", "GET",
          "SSL_CERT_FILE", NOWHERE,
          "SSL_CERT_DIR", NOWHERE,
          "GOMAXPROCS", "2",
          "GOTRACEBACK", "none");

  ProcessBuilder command(Path program, List<String> arguments, RunLimits limits) {
    List<String> words = new ArrayList<>();
    if (Files.isExecutable(SHELL)) {
      // These end a program whose worker has died. An image without a shell ends with its worker.
      String backstop =
          "ulimit -c 0; ulimit -t \"$1\"; ulimit -d \"$2\" 2>/dev/null; shift 2; exec \"$@\"";
      words.addAll(List.of(SHELL.toString(), "-c", backstop, "sh"));
      words.add(String.valueOf(3 * limits.time().toSeconds()));
      words.add(String.valueOf(3 * limits.memoryKibibytes()));
    }
    words.addAll(namespace.get());
    words.add(program.toString());
    words.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().clear();
    builder.environment().putAll(ENVIRONMENT);
    // Go then collects its garbage before the limit is reached.
    builder.environment().put("GOMEMLIMIT", limits.memoryKibibytes() * 3 / 4 + "KiB");
    return builder;
  }

  /** Root needs no user namespace, in which it would lose its access to others' files. */
  private static List<String> probe() {
    return Stream.of(
            List.of("/usr/bin/unshare", "--net"), List.of("/usr/bin/unshare", "--user", "--net"))
        .filter(Confinement::works)
        .findFirst()
        .orElse(List.of());
  }

  private static boolean works(List<String> words) {
    try {
      return new ProcessBuilder(Stream.concat(words.stream(), Stream.of("/bin/true")).toList())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }
}
