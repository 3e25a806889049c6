package dev.tasuki.activities.tests.pasted;

import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.activities.tests.shell.LocalShell;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.aws.FakeAws;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A shell of this machine that inherits no variable. Its kubectl and AWS CLI know only the test's
 * cluster and account, and have no other file, pod identity or metadata service to fall back to.
 */
final class SealedShell {
  private final Path home;
  private final List<String> command;

  SealedShell(Path folder, ShopCluster cluster, ShopAccount account) throws IOException {
    home = Files.createDirectory(folder.resolve("home"));
    command =
        List.of(
            "env",
            "-i",
            "PATH=%s:%s:/usr/bin:/bin"
                .formatted(cluster.kubectl.getParent(), account.cli.getParent()),
            "HOME=" + home,
            "KUBECONFIG=" + cluster.kubeconfig,
            "AWS_ENDPOINT_URL=" + account.aws.url(),
            "AWS_REGION=" + ShopAccount.REGION,
            "AWS_DEFAULT_REGION=" + ShopAccount.REGION,
            "AWS_ACCESS_KEY_ID=" + FakeAws.ACCOUNT,
            "AWS_SECRET_ACCESS_KEY=unused",
            "AWS_EC2_METADATA_DISABLED=true",
            "AWS_MAX_ATTEMPTS=1",
            "BOTO_CONFIG=/dev/null",
            "sh");
  }

  /** Runs a line as a responder would, without Tasuki. */
  void run(String line) {
    List<String> typed = new ArrayList<>(command);
    typed.addAll(List.of("-c", line));
    var _ = ProgramOutput.of(typed).ofSuccess();
  }

  /** The same shell as the place of a runner, under Tasuki's supervisor. */
  ScriptPlace asPlace() {
    return new ShellPlace(
        new LocalShell(home, command),
        () -> new PlaceDescription("localhost", "tester", Map.of()),
        Optional.of(home.resolve("scripts").toString()));
  }
}
